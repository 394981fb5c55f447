package hotline.casebook.guide;

import hotline.api.access.Rights;
import hotline.api.page.Pages;
import hotline.api.request.Request;
import hotline.api.view.Content;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * A console that the guide page on one loopback port may frame. It adds the script {@code room.js}
 * to every page, through which the guide page opens pages and forwards keys.
 *
 * <p>Only the demo and the drills create this class. An ordinary node has no setting that would.
 */
public final class FramedPages implements Pages {
  private static final byte[] SCRIPT = GuideFiles.read("room.js");

  private static final byte[] POINTER_MODULE = GuideFiles.read("pointer.js");

  /** The folder changes with the scripts, because browsers cache assets indefinitely. */
  private static final String FOLDER =
      "/assets/%08x/".formatted(Arrays.deepHashCode(new byte[][] {SCRIPT, POINTER_MODULE}));

  private static final String SCRIPT_PATH = FOLDER + "room.js";
  private static final Map<String, byte[]> SCRIPTS_BY_PATH =
      Map.of(SCRIPT_PATH, SCRIPT, FOLDER + "pointer.js", POINTER_MODULE);

  private final Pages console;
  private final int guidePort;

  public FramedPages(Pages console, int guidePort) {
    this.console = console;
    this.guidePort = guidePort;
  }

  @Override
  public OptionalInt framingLoopbackPort() {
    return OptionalInt.of(guidePort);
  }

  @Override
  public Response renderPage(Request request) {
    return withScript(console.renderPage(request));
  }

  @Override
  public Response renderRefusalPage(Request request, String code, CharSequence message) {
    return withScript(console.renderRefusalPage(request, code, message));
  }

  private Response withScript(Response page) {
    if (!page.mediaType().startsWith("text/html")) {
      return page;
    }
    String script =
        "<script src=\"%s\" defer data-guide=\"http://127.0.0.1:%s\"></script>"
            .formatted(SCRIPT_PATH, guidePort);
    String html = new String(page.body(), StandardCharsets.UTF_8);
    byte[] body = html.replace("</head>", script + "</head>").getBytes(StandardCharsets.UTF_8);
    return new Response(
        page.status(),
        page.mediaType(),
        Content.of(body),
        page.location(),
        page.keep(),
        page.afterSent());
  }

  @Override
  public Optional<Response> findAsset(String path) {
    byte[] script = SCRIPTS_BY_PATH.get(path);
    return script != null
        ? Optional.of(Response.of(200, GuideFiles.SCRIPT_MEDIA_TYPE, script))
        : console.findAsset(path);
  }

  @Override
  public Response renderInLanguage(String code, Supplier<Response> page) {
    return console.renderInLanguage(code, page);
  }

  @Override
  public Response renderAlarms(Request request, boolean fromMemory) {
    return console.renderAlarms(request, fromMemory);
  }

  @Override
  public Response renderSignedOutPage(CharSequence message) {
    return console.renderSignedOutPage(message);
  }

  @Override
  public Response renderLinkPage(String address) {
    return console.renderLinkPage(address);
  }

  @Override
  public Response renderSignInPage(CharSequence message) {
    return console.renderSignInPage(message);
  }

  @Override
  public Optional<Rights.Denial> findDenial(Request request) {
    return console.findDenial(request);
  }
}
