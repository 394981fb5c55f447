package hotline.node.scenario;

import hotline.testkit.ChildJvmLauncher;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A handle on a running {@link DumpableNode}, with access to its API, memory and files. */
public final class DumpableNodeHandle implements AutoCloseable {
  private static final JsonMapper JSON = JsonMapper.shared();

  public final Path dataFolder;
  public final Path errorLogFile;
  private final Process process;
  private final BufferedReader processOutput;
  private final BufferedWriter processInput;
  private final int httpPort;
  private final HttpClient httpClient = HttpClient.newHttpClient();

  public DumpableNodeHandle(ChildJvmLauncher jvmLauncher, Path data, URI northAddress, Path output)
      throws IOException {
    this.dataFolder = data;
    this.errorLogFile = output;
    process =
        jvmLauncher
            .newProcessBuilder(DumpableNode.class, data.toString(), northAddress.toString())
            .redirectError(output.toFile())
            .start();
    processOutput = process.inputReader(StandardCharsets.UTF_8);
    processInput = process.outputWriter(StandardCharsets.UTF_8);
    httpPort = Integer.parseInt(awaitOutputLine("PORT ").substring(5));
  }

  private String awaitOutputLine(String prefix) throws IOException {
    String line = processOutput.readLine();
    while (line != null && !line.startsWith(prefix)) {
      line = processOutput.readLine();
    }
    if (line == null) {
      throw new AssertionError("South's process exited: " + Files.readString(errorLogFile));
    }
    return line;
  }

  public URI address() {
    return URI.create("http://127.0.0.1:" + httpPort);
  }

  /** Makes the node write its heap and memory dumps into the folder. */
  public void dumpMemoryTo(Path folder) throws IOException {
    processInput.write(folder + "\n");
    processInput.flush();
    String _ = awaitOutputLine("DUMPED");
  }

  private HttpRequest.Builder authorisedRequest(String path) throws IOException {
    return HttpRequest.newBuilder(address().resolve(path))
        .header(
            "Authorization", "Bearer " + Files.readString(dataFolder.resolve("api.token")).strip());
  }

  /** Returns the response body, or only the first event of an event stream. */
  public byte[] get(String path) throws IOException, InterruptedException {
    HttpResponse<InputStream> response =
        httpClient.send(authorisedRequest(path).build(), HttpResponse.BodyHandlers.ofInputStream());
    boolean isStream =
        response
            .headers()
            .firstValue("Content-Type")
            .filter(type -> type.startsWith("text/event-stream"))
            .isPresent();
    try (InputStream body = response.body()) {
      return isStream ? readFirstEvent(body) : body.readAllBytes();
    }
  }

  private static byte[] readFirstEvent(InputStream body) throws IOException {
    ByteArrayOutputStream event = new ByteArrayOutputStream();
    int next = body.read();
    while (next >= 0 && !event.toString(StandardCharsets.UTF_8).endsWith("\n\n")) {
      event.write(next);
      next = body.read();
    }
    return event.toByteArray();
  }

  public JsonNode getJson(String path) throws IOException, InterruptedException {
    return JSON.readTree(get(path));
  }

  /** Returns whether the response body contains the text. */
  public boolean responseContains(String path, String text) {
    try {
      return new String(get(path), StandardCharsets.UTF_8).contains(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  public JsonNode post(String path, Object body) throws IOException, InterruptedException {
    HttpResponse<String> response =
        httpClient.send(
            authorisedRequest(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() >= 300) {
      throw new AssertionError(path + ": " + response.body());
    }
    return JSON.readTree(response.body());
  }

  @Override
  public void close() throws IOException {
    httpClient.shutdownNow();
    processInput.close();
    process.onExit().join();
  }
}
