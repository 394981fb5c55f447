package hotline.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls a node's API and pages with large bodies, which it never holds in memory. */
final class HeavyClient implements AutoCloseable {
  private static final Pattern CSRF_PATTERN = Pattern.compile("name=\"csrf\" value=\"([^\"]+)\"");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI address;
  private final String authorization;
  private final String cookie;
  private final String csrfToken;

  /** A response, with the length of its body and the beginning of it. */
  record Answer(int status, long bytes, String start) {}

  /** Opens a session on the pages of a data folder's node. */
  HeavyClient(Path data) throws IOException, InterruptedException {
    address = URI.create(TwoPartyLine.apiAddress(data));
    authorization = "Bearer " + Files.readString(data.resolve("api.token")).strip();
    String ticket = post("tickets", BodyPublishers.noBody()).start();
    URI link = URI.create(JsonMapper.shared().readTree(ticket).get("url").asString());
    cookie =
        http.send(
                HttpRequest.newBuilder(link).header("Sec-Fetch-Site", "none").build(),
                BodyHandlers.discarding())
            .headers()
            .firstValue("Set-Cookie")
            .orElseThrow()
            .split(";", 2)[0];
    Matcher csrf =
        CSRF_PATTERN.matcher(
            http.send(request("/incidents").build(), BodyHandlers.ofString()).body());
    csrfToken = csrf.find() ? csrf.group(1) : "";
  }

  /** Begins a request for a page, or for a path of the API if it has no leading slash. */
  private HttpRequest.Builder request(String path) {
    return path.startsWith("/")
        ? HttpRequest.newBuilder(address.resolve(path))
            .header("Sec-Fetch-Site", "same-origin")
            .header("Cookie", cookie)
        : HttpRequest.newBuilder(address.resolve("/line/v1/" + path))
            .header("Authorization", authorization);
  }

  Answer get(String path) throws IOException, InterruptedException {
    return send(request(path));
  }

  JsonNode getJson(String path) throws IOException, InterruptedException {
    return JsonMapper.shared()
        .readTree(http.send(request(path).build(), BodyHandlers.ofString()).body());
  }

  Answer post(String path, BodyPublisher file) throws IOException, InterruptedException {
    return send(request(path).header("Content-Type", "application/octet-stream").POST(file));
  }

  Answer postJson(String path, String json) throws IOException, InterruptedException {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json)));
  }

  int postToPeerApi(String call, byte[] body) throws IOException, InterruptedException {
    return post("/peer/v1/" + call, BodyPublishers.ofByteArray(body)).status();
  }

  /** Submits a form with a file. The fields alternate between names and values. */
  Answer postForm(String path, Path file, String... fields)
      throws IOException, InterruptedException {
    String part = "--limit\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n";
    StringBuilder head = new StringBuilder(part.formatted("csrf", "") + csrfToken + "\r\n");
    for (int i = 0; i < fields.length; i += 2) {
      head.append(part.formatted(fields[i], "")).append(fields[i + 1]).append("\r\n");
    }
    return send(
        request(path)
            .header("Origin", address.toString().replaceFirst("/$", ""))
            .header("Content-Type", "multipart/form-data; boundary=limit")
            .POST(
                BodyPublishers.concat(
                    BodyPublishers.ofString(head + part.formatted("file", "; filename=\"f\"")),
                    BodyPublishers.ofFile(file),
                    BodyPublishers.ofString("\r\n--limit--\r\n"))));
  }

  /**
   * Requests a path of the API, and stops reading once the response has begun. Returns empty if the
   * request is refused.
   */
  Optional<Socket> stall(String path) {
    String head =
        "GET /line/v1/%s HTTP/1.1\r\nHost: %s\r\nAuthorization: %s\r\n\r\n"
            .formatted(path, address.getAuthority(), authorization);
    try {
      Socket socket = new Socket();
      socket.setReceiveBufferSize(4_096);
      socket.connect(new InetSocketAddress(address.getHost(), address.getPort()));
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      if (new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII)
          .endsWith("200")) {
        return Optional.of(socket);
      }
      socket.close();
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends a request. It fails if the body is shorter than its announced length. */
  private Answer send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<InputStream> response = http.send(request.build(), BodyHandlers.ofInputStream());
    try (InputStream body = response.body()) {
      byte[] start = body.readNBytes(1_000);
      long bytes = start.length + body.transferTo(OutputStream.nullOutputStream());
      return new Answer(response.statusCode(), bytes, new String(start, StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
