package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Await;
import hotline.testkit.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A real Keycloak on loopback, with the realm {@code operations} and its users {@code anna} and
 * {@code boris}. Maven fetches the distribution, and caches it in its local repository.
 */
final class KeycloakServer implements AutoCloseable {
  static final String PASSWORD = "a password for tests";

  private static final String VERSION = "26.7.3";
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String QUICK_JVM = "-XX:TieredStopAtLevel=1";
  private static final String USER_JSON =
      """
      {"username": "NAME", "enabled": true, "firstName": "NAME", "lastName": "Test",
       "email": "NAME@id.example", "credentials": [{"type": "password", "value": "PASSWORD"}]}
      """
          .replace("PASSWORD", PASSWORD);

  private final Path home;
  private final int port = FreePort.next();
  private final Process process;

  /** Unpacks and starts the server. It accepts requests only after {@link #awaitReady}. */
  KeycloakServer(Path folder) throws IOException, InterruptedException {
    home = Files.createDirectories(folder);
    runScript(
        home,
        """
        mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy -DoutputDirectory=. \
          -Dartifact=org.keycloak:keycloak-quarkus-dist:%s:tar.gz
        tar -xzf keycloak-*.tar.gz --strip-components=1
        """
            .formatted(VERSION));
    Files.writeString(
        Files.createDirectories(home.resolve("data/import")).resolve("operations-realm.json"),
        "{\"realm\": \"operations\", \"enabled\": true, \"users\": [%s, %s]}"
            .formatted(USER_JSON.replace("NAME", "anna"), USER_JSON.replace("NAME", "boris")));
    process =
        prepare(
                "server.log",
                home.resolve("bin/kc.sh").toString(),
                "start-dev",
                "--import-realm",
                "--http-host=127.0.0.1",
                "--http-port=" + port)
            .start();
  }

  /** Returns the server's URL. Browsers treat its host as another site than 127.0.0.1. */
  String url() {
    return "http://localhost:" + port;
  }

  void awaitReady() throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      Await.atMost(TIMEOUT)
          .pollingEvery(Duration.ofMillis(500))
          .until(() -> !process.isAlive() || answers(client), "Keycloak starts");
    }
    assertThat(process.isAlive()).as(Files.readString(home.resolve("server.log"))).isTrue();
  }

  private boolean answers(HttpClient client) throws InterruptedException {
    var request = HttpRequest.newBuilder(URI.create(url() + "/realms/operations")).timeout(TIMEOUT);
    try {
      return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode()
          == 200;
    } catch (IOException e) {
      return false;
    }
  }

  /** Runs a shell script that must succeed, with Keycloak's tools on the path. */
  void runScript(Path directory, String script) throws IOException, InterruptedException {
    Process shell =
        prepare("script.log", "sh", "-ec", script).directory(directory.toFile()).start();
    boolean ended = shell.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    kill(shell);
    assertThat(ended && shell.exitValue() == 0)
        .as(Files.readString(home.resolve("script.log")))
        .isTrue();
  }

  private ProcessBuilder prepare(String log, String... command) {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(home.resolve(log).toFile());
    Map<String, String> environment = builder.environment();
    environment.put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("JAVA_OPTS_APPEND", QUICK_JVM);
    environment.put("KC_OPTS", QUICK_JVM + " -Duser.home=" + home);
    environment.put("KC_BOOTSTRAP_ADMIN_USERNAME", "admin");
    environment.put("KC_BOOTSTRAP_ADMIN_PASSWORD", PASSWORD);
    environment.put("KC_CLI_PASSWORD", PASSWORD);
    return builder;
  }

  private static void kill(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    var _ = process.onExit().join();
  }

  /** Ends the server abruptly, as an outage would. */
  void stop() {
    kill(process);
  }

  @Override
  public void close() {
    stop();
  }
}
