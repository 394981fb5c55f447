package hotline.cli.features;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.Cli.CommandResult;
import hotline.testkit.Await;
import hotline.testkit.ProjectRoot;
import hotline.testkit.Released;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * A release of Hotline, given by its {@code hotline.jar}. Each node runs in its own process. The
 * commands run in a separate class loader, which is much faster than a process for each.
 */
final class ReleaseBuild implements Build, Closeable {
  private static final String BUILD_SCRIPT =
      """
      rm -rf sources built && mkdir sources && cd sources
      git -C "$1" archive "$2" >sources.tar ||
        { echo "This test needs a clone with the full history: git fetch --unshallow"; exit 1; }
      tar -xf sources.tar
      mvn -B -Plauncher -pl "$3" -am package -Dmaven.test.skip -Denforcer.skip -Dspotless.check.skip
      mv "$3/target" ../built
      cd .. && rm -rf sources
      """;

  private final Path jar;
  private final URLClassLoader classLoader;

  ReleaseBuild(Path jar) throws IOException {
    this.jar = jar.toAbsolutePath();
    classLoader =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
  }

  /**
   * Builds a release from the Git history unless a system property such as {@code
   * hotline.jar.0.3.0} names its jar. A release never changes, so its build is cached for each JDK.
   */
  static synchronized ReleaseBuild obtain(Released release) throws IOException {
    String builtJar = System.getProperty("hotline.jar." + release);
    if (builtJar != null) {
      return new ReleaseBuild(Path.of(builtJar));
    }
    String cache =
        System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
    Path folder =
        Files.createDirectories(
            Path.of(cache, "hotline-ci", "jars-" + release.commit() + "-" + Runtime.version()));
    Path jar = folder.resolve("built/hotline.jar");
    try (FileChannel lock = FileChannel.open(folder.resolve("lock"), CREATE, WRITE);
        FileLock _ = lock.lock()) {
      if (!Files.exists(jar)) {
        build(release, folder);
      }
    }
    return new ReleaseBuild(jar);
  }

  private static void build(Released release, Path folder) throws IOException {
    String module = release.compareTo(Released.V0_3_0) < 0 ? "cli" : "app";
    Path log = folder.resolve("build.log");
    String root = ProjectRoot.path().toString();
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-ec", BUILD_SCRIPT, "sh", root, release.commit(), module)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (a, b) -> a + " " + b);
    int code = builder.start().onExit().join().exitValue();
    assertThat(code).as("building %s: %s", release, Files.readString(log)).isZero();
  }

  @Override
  public CommandResult run(List<String> arguments) throws IOException {
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    thread.setContextClassLoader(classLoader);
    try {
      Object args = arguments.toArray(String[]::new);
      Method factory =
          classLoader
              .loadClass("hotline.cli.Main")
              .getDeclaredMethod("commandLine", String[].class);
      factory.setAccessible(true);
      Object line = factory.invoke(null, args);
      StringWriter out = new StringWriter();
      StringWriter err = new StringWriter();
      line.getClass().getMethod("setOut", PrintWriter.class).invoke(line, new PrintWriter(out));
      line.getClass().getMethod("setErr", PrintWriter.class).invoke(line, new PrintWriter(err));
      Object code = line.getClass().getMethod("execute", String[].class).invoke(line, args);
      return new CommandResult((Integer) code, out.toString(), err.toString());
    } catch (ReflectiveOperationException e) {
      throw new IOException("cannot run the command line of " + jar, e);
    } finally {
      thread.setContextClassLoader(previous);
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws IOException with the node's output, if the node refuses to start
   */
  @Override
  public Closeable startNode(Path data) throws IOException {
    return startServer(data, "up");
  }

  /** Starts a command that runs a node on a data folder, and returns when it accepts requests. */
  Closeable startServer(Path data, String... arguments) throws IOException {
    Path log = Path.of(data + ".log");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", jar.toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--until-input-ends", "--data", data.toString()));
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Await.atMost(Duration.ofMinutes(3))
        .pollingEvery(Duration.ofMillis(50))
        .until(
            () ->
                !process.isAlive()
                    || Files.readString(log).lines().anyMatch(each -> each.startsWith("ready ")),
            "the start of the node in " + data);
    if (!process.isAlive()) {
      throw new IOException(Files.readString(log));
    }
    return () -> {
      process.getOutputStream().close();
      var _ = process.onExit().join();
    };
  }

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public void close() throws IOException {
    classLoader.close();
  }
}
