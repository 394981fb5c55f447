package hotline.node.wiring;

import hotline.api.access.Rights;
import hotline.api.page.Pages;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The {@link Pages} of a node that serves only its API. */
public final class NoPages implements Pages {
  @Override
  public Response renderPage(Request request) {
    return plainTextResponse(404, "This node serves no pages.");
  }

  @Override
  public Response renderAlarms(Request request, boolean fromMemory) {
    return renderPage(request);
  }

  @Override
  public Optional<Response> findAsset(String path) {
    return Optional.empty();
  }

  @Override
  public Response renderSignedOutPage(CharSequence message) {
    return plainTextResponse(403, message);
  }

  @Override
  public Response renderLinkPage(String address) {
    return plainTextResponse(404, "This node serves no pages.");
  }

  @Override
  public Response renderSignInPage(CharSequence message) {
    return plainTextResponse(403, message);
  }

  @Override
  public Response renderRefusalPage(Request request, String code, CharSequence message) {
    return plainTextResponse(403, message);
  }

  @Override
  public Optional<Rights.Denial> findDenial(Request request) {
    return Optional.empty();
  }

  private static Response plainTextResponse(int status, CharSequence message) {
    return Response.of(
        status, "text/plain; charset=utf-8", (message + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
