package hotline.casebook.guide;

import hotline.api.view.Content;
import hotline.node.web.LoopbackServer;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Serves the guide page on a loopback port.
 *
 * <p>Whoever opens the page is signed in to its rooms, so every path begins with a random secret,
 * which only the printed link contains. Requests that control the story must also come from the
 * page's own origin. The page itself cannot be framed.
 *
 * <p>This class is thread-safe.
 */
public final class GuidePage implements AutoCloseable {
  private static final String PAGE_NAME = "rooms";
  private static final String CSS_MEDIA_TYPE = "text/css; charset=utf-8";
  private static final String CONSOLE_RESOURCES = "/hotline/console/page/";
  private static final Duration SIGN_IN_TIMEOUT = Duration.ofSeconds(30);

  private final String title;
  private final List<String> parts;
  private final Playback playback = new Playback();
  private final String secret = generateSecret();
  private final List<FramedRoom> rooms = new CopyOnWriteArrayList<>();
  private final CountDownLatch closingSeen = new CountDownLatch(1);
  private final LoopbackServer server;
  private volatile boolean opened;

  /** A duty room, as the page's script sees it. */
  public record RoomView(String party, String name, String origin) {}

  /** Everything that the page's script displays. */
  public record PageState(
      String title, List<String> parts, List<RoomView> rooms, Playback.Snapshot playback) {}

  private record FramedRoom(RoomView view, Supplier<URI> oneTimeLinks) {}

  private GuidePage(String title, List<String> parts) throws IOException {
    this.title = title;
    this.parts = List.copyOf(parts);
    this.server = LoopbackServer.start(this::handle);
  }

  /**
   * Starts serving a guide page that has no rooms yet.
   *
   * @param parts the names of the story's parts. If there are none, as in a drill, the page has no
   *     buttons to pause or advance the story.
   */
  public static GuidePage start(String title, List<String> parts) throws IOException {
    return new GuidePage(title, parts);
  }

  private static String generateSecret() {
    byte[] bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /**
   * Adds a room, whose node must serve {@link FramedPages} for this page's port.
   *
   * @param oneTimeLinks supplies a new one-time link to the room on each call
   */
  public void addRoom(String party, String name, Supplier<URI> oneTimeLinks) {
    String origin = "http://" + oneTimeLinks.get().getAuthority();
    rooms.add(new FramedRoom(new RoomView(party, name, origin), oneTimeLinks));
  }

  public int port() {
    return server.port();
  }

  /** Returns the link to the page. It can be used repeatedly until the page is closed. */
  public String link() {
    return server.origin() + "/" + secret + "/" + PAGE_NAME;
  }

  public Playback playback() {
    return playback;
  }

  /** Returns whether a browser has opened the page. */
  public boolean wasOpened() {
    return opened;
  }

  /**
   * Shows a last caption in place of the rooms. If the page was opened, waits up to {@code timeout}
   * until a browser has fetched that caption.
   */
  public void showLastCaption(Caption last, Duration timeout) {
    playback.close(last);
    try {
      boolean _ = opened && closingSeen.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private WebResponse handle(WebRequest request) {
    List<String> path = request.segments();
    if (path.size() != 2
        || !MessageDigest.isEqual(
            path.getFirst().getBytes(StandardCharsets.UTF_8),
            secret.getBytes(StandardCharsets.UTF_8))) {
      return WebResponse.text(404, "Open the whole link that the terminal shows.");
    }
    return switch (request.method()) {
      case "GET" -> read(path.getLast());
      case "POST" -> control(request, path.getLast());
      default -> WebResponse.text(405, "Use GET or POST.").withHeader("Allow", "GET, POST");
    };
  }

  private WebResponse read(String name) {
    return switch (name) {
      case PAGE_NAME -> page();
      case "state" -> state();
      case "guide.js", "panel.js", "stage.js" ->
          WebResponse.of(200, GuideFiles.SCRIPT_MEDIA_TYPE, GuideFiles.read(name));
      case "guide.css" -> WebResponse.of(200, CSS_MEDIA_TYPE, GuideFiles.read(name));
      case "tokens.css" ->
          WebResponse.of(200, CSS_MEDIA_TYPE, GuideFiles.read(CONSOLE_RESOURCES + name));
      case "icon.svg" ->
          WebResponse.of(200, "image/svg+xml", GuideFiles.read(CONSOLE_RESOURCES + name));
      default -> WebResponse.text(404, "There is no such file.");
    };
  }

  private WebResponse control(WebRequest request, String action) {
    if (!request.header().apply("Origin").orElse("").equals(server.origin())) {
      return WebResponse.text(403, "Only the page itself may make this request.");
    }
    switch (action) {
      case "start" -> playback.start();
      case "pause" -> playback.setPaused(true);
      case "resume" -> playback.setPaused(false);
      case "next" -> findNumber(request, "from").ifPresent(playback::next);
      case "choose" -> findNumber(request, "chapter").ifPresent(playback::choose);
      default -> {
        return WebResponse.text(404, "There is no such action.");
      }
    }
    return state();
  }

  private static Optional<Integer> findNumber(WebRequest request, String parameter) {
    return request
        .queryParameter(parameter)
        .filter(text -> text.matches("[0-9]{1,9}"))
        .map(Integer::valueOf);
  }

  private WebResponse state() {
    Playback.Snapshot now = playback.snapshot();
    List<RoomView> views = rooms.stream().map(FramedRoom::view).toList();
    WebResponse json = WebResponse.json(200, new PageState(title, parts, views, now));
    return now.stage() == Playback.Stage.CLOSED
        ? new WebResponse(200, json.mediaType(), json.content(), Map.of(), closingSeen::countDown)
        : json;
  }

  private WebResponse page() {
    String policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none';"
            + " frame-src "
            + rooms.stream().map(room -> room.view().origin()).collect(Collectors.joining(" "));
    Map<String, List<String>> headers = new HashMap<>();
    headers.put("Content-Security-Policy", List.of(policy));
    headers.put("X-Frame-Options", List.of("DENY"));
    if (!rooms.isEmpty()) {
      headers.put("Set-Cookie", openSessions());
    }
    opened = true;
    return new WebResponse(
        200,
        "text/html; charset=utf-8",
        Content.of(GuideFiles.read("guide.html")),
        headers,
        () -> {});
  }

  /**
   * Redeems a one-time link of each room, and returns the session cookies. A browser shares cookies
   * between the ports of a host, and each node's cookie has its own name, so this page can set them
   * for the rooms.
   */
  private List<String> openSessions() {
    List<String> cookies = new ArrayList<>();
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (FramedRoom room : rooms) {
        HttpRequest open =
            HttpRequest.newBuilder(room.oneTimeLinks().get())
                .header("Sec-Fetch-Site", "none")
                .timeout(SIGN_IN_TIMEOUT)
                .build();
        cookies.addAll(
            http.send(open, HttpResponse.BodyHandlers.discarding())
                .headers()
                .allValues("Set-Cookie"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return cookies;
  }

  @Override
  public void close() {
    server.close();
  }
}
