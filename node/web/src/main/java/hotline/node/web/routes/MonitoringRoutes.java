package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.query.LineApi;
import hotline.node.store.StoredFiles;
import hotline.node.web.auth.AccessGuard;
import hotline.node.web.auth.ApiToken;
import hotline.node.web.http.Problem;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /healthz} and {@code /readyz} without authentication, and {@code /metrics} to
 * holders of a token.
 */
public final class MonitoringRoutes {
  private static final Logger LOG = LoggerFactory.getLogger(MonitoringRoutes.class);
  private static final String METRICS_MEDIA_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final LineApi line;
  private final AccessGuard accessGuard;
  private final Supplier<String> metrics;

  /**
   * The bearer token for {@code /metrics}, or empty if it could not be loaded. No other route
   * accepts this token.
   */
  private final Optional<ApiToken> metricsToken;

  public MonitoringRoutes(
      Path dataFolder, LineApi line, AccessGuard accessGuard, Supplier<String> metrics) {
    this.line = line;
    this.accessGuard = accessGuard;
    this.metrics = metrics;
    this.metricsToken = loadMetricsToken(dataFolder.resolve("metrics.token"));
  }

  /**
   * Loads the metrics token. A failure does not prevent startup, because urgent messages do not
   * need it.
   */
  private static Optional<ApiToken> loadMetricsToken(Path file) {
    try {
      return Optional.of(ApiToken.loadOrCreate(file));
    } catch (IOException e) {
      LOG.atError()
          .addKeyValue("error", StoredFiles.describeFileError(e))
          .log("the metrics token cannot be used");
      return Optional.empty();
    }
  }

  /**
   * Handles a request for a monitoring endpoint, or returns empty if the request is for another
   * path. The {@code Host} header is not checked, because monitoring systems often connect by IP
   * address.
   */
  public Optional<WebResponse> handle(WebRequest request) {
    boolean isRead = request.method().equals("GET") || request.method().equals("HEAD");
    // HAProxy's health check uses OPTIONS unless it is given a method.
    if (!isRead && !request.method().equals("OPTIONS")) {
      return Optional.empty();
    }
    return switch (request.path()) {
      case "/healthz" -> Optional.of(WebResponse.text(200, "ok\n"));
      case "/readyz" -> Optional.of(readinessResponse());
      case "/metrics" -> isRead ? Optional.of(metricsResponse(request)) : Optional.empty();
      default -> Optional.empty();
    };
  }

  private WebResponse readinessResponse() {
    return line.urgentOnly().isEmpty()
        ? WebResponse.text(200, "ready\n")
        : WebResponse.text(503, "urgent-only\n");
  }

  private WebResponse metricsResponse(WebRequest request) {
    String authorizationHeader = request.header().apply("Authorization").orElse("");
    if (metricsToken.filter(own -> own.matchesAuthorizationHeader(authorizationHeader)).isEmpty()
        && !accessGuard.hasApiToken(request)) {
      throw Problem.newException(
          401,
          RefusalCodes.METRICS_TOKEN,
          "Send the content of metrics.token as Authorization: Bearer.");
    }
    return WebResponse.of(200, METRICS_MEDIA_TYPE, metrics.get().getBytes(StandardCharsets.UTF_8));
  }
}
