package hotline.bench.busysky;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A node in its own process, with a client for its API and the measures of its work. */
final class MeasuredNode implements AutoCloseable {
  private static final String READY_PREFIX = "ready ";
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(5);
  private static final int STOP_TIMEOUT_S = 20;

  private final Process process;
  private final Path data;
  private final URI address;
  private final String token;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /**
   * Starts a node, and returns when it is ready. It exits when this process does.
   *
   * @param recording the file to which the node writes a JFR recording when it stops
   */
  MeasuredNode(Path launcher, Path data, Optional<Path> recording) throws IOException {
    this.data = data;
    Path log = data.resolveSibling(data.getFileName() + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(
                launcher.toString(), "up", "--data", data.toString(), "--until-input-ends")
            .redirectError(log.toFile());
    recording.ifPresent(file ->
        builder
            .environment()
            .merge(
                "HOTLINE_JAVA_OPTIONS",
                "-XX:FlightRecorderOptions:stackdepth=192"
                    + " -XX:StartFlightRecording:settings=profile,filename="
                    + file,
                (given, added) -> given + " " + added));
    process = builder.start();
    address = awaitAddress(process.inputReader(StandardCharsets.UTF_8), log);
    token = Files.readString(data.resolve("api.token")).strip();
  }

  private static URI awaitAddress(BufferedReader output, Path log) throws IOException {
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(READY_PREFIX)) {
        Thread _ = Thread.ofPlatform().daemon().start(() -> discard(output));
        return URI.create(line.substring(READY_PREFIX.length()).strip());
      }
    }
    throw new IOException("the node did not start: " + Files.readString(log));
  }

  /** Reads the rest of the output, because a full pipe would block the node. */
  private static void discard(BufferedReader output) {
    try {
      long _ = output.transferTo(Writer.nullWriter());
    } catch (IOException _) {
      // The node has stopped.
    }
  }

  JsonNode get(String path) {
    return parse(send(newRequest(path)));
  }

  JsonNode post(String path, Object body) {
    return post(path, "application/json", JsonMapper.shared().writeValueAsBytes(body));
  }

  JsonNode post(String path, String mediaType, byte[] body) {
    return parse(
        send(
            newRequest(path)
                .header("Content-Type", mediaType)
                .POST(BodyPublishers.ofByteArray(body))));
  }

  private static JsonNode parse(String json) {
    return JsonMapper.shared().readTree(json);
  }

  private HttpRequest.Builder newRequest(String path) {
    return HttpRequest.newBuilder(address.resolve("/line/v1/" + path))
        .timeout(RESPONSE_TIMEOUT)
        .header("Authorization", "Bearer " + token);
  }

  private String send(HttpRequest.Builder request) {
    try {
      HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
      if (response.statusCode() >= 300) {
        throw new IllegalStateException(response.uri() + " was refused: " + response.body());
      }
      return response.body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** The size of a node's record, and the number of its statements that are not recorded yet. */
  record RecordProgress(long entries, long waiting) {}

  RecordProgress recordProgress() {
    JsonNode line = get("line");
    return new RecordProgress(
        line.required("record").required("size").asLong(),
        line.required("outbox").required("waiting").asLong());
  }

  /**
   * Returns how many requests for details this node has sent or answered. The API lists only the
   * latest ones, so the number is read from the node's database.
   */
  long exchangeCount() {
    try (Connection database =
            DriverManager.getConnection(
                "jdbc:sqlite:file:" + data.resolve("private.db") + "?mode=ro");
        Statement query = database.createStatement();
        ResultSet row = query.executeQuery("SELECT max(id) FROM disclosure")) {
      return row.next() ? row.getLong(1) : 0;
    } catch (SQLException e) {
      throw new IllegalStateException("cannot read the disclosure log", e);
    }
  }

  Duration processorTime() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** Returns the largest resident size so far, or 0 on a system other than Linux. */
  long peakResidentMib() {
    try {
      return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
              .filter(line -> line.startsWith("VmHWM:"))
              .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
              .sum()
          / 1024;
    } catch (IOException _) {
      return 0;
    }
  }

  @Override
  public void close() throws IOException {
    http.shutdownNow();
    process.getOutputStream().close();
    try {
      boolean _ = process.waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      process.destroyForcibly();
    }
  }
}
