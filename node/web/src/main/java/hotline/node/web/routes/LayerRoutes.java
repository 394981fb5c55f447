package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.page.LayerSource;
import hotline.node.account.RestoreMark;
import hotline.node.web.auth.ApiAuthenticator;
import hotline.node.web.http.HostNames;
import hotline.node.web.http.Problem;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Serves the map layers at {@code /layers/SECRET/FILE}. The secret in the path is the only
 * credential, and no other route accepts it. A wrong secret does not count as a failed sign-in,
 * because a map goes on polling a revoked layer, and must not lock anybody out.
 */
public final class LayerRoutes {
  private final LayerSource layers;
  private final HostNames hostNames;
  private final RestoreMark restoreMark;

  public LayerRoutes(LayerSource layers, HostNames hostNames, RestoreMark restoreMark) {
    this.restoreMark = restoreMark;
    this.layers = layers;
    this.hostNames = hostNames;
  }

  /**
   * Answers a request for a layer, or returns empty if the path is not that of a layer. The caller
   * must have checked the {@code Host} header.
   */
  public Optional<WebResponse> handle(WebRequest request) {
    List<String> path = request.segments();
    if (path.size() != 3 || !path.getFirst().equals(LayerSource.PATH_SEGMENT)) {
      return Optional.empty();
    }
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      throw Problem.newException(405, RefusalCodes.METHOD, "This address supports only GET.");
    }
    String origin =
        Objects.toString(
            hostNames.publicUrl(),
            hostNames.scheme() + "://" + request.header().apply("Host").orElse(""));
    LayerSource.LayerFile file =
        layers
            .read(path.get(1), path.get(2), origin)
            .orElseThrow(() ->
                Problem.newException(
                    404,
                    RefusalCodes.LAYER_UNKNOWN,
                    "There is no such layer, or it was revoked. Ask for a new address."));
    if (restoreMark.isPresent()) {
      throw ApiAuthenticator.unconfirmedException();
    }
    return Optional.of(
        WebResponse.of(200, file.mediaType(), file.bytes())
            .withHeader("Content-Security-Policy", "default-src 'none'; sandbox"));
  }
}
