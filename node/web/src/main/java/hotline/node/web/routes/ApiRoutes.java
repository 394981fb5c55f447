package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.Past;
import hotline.api.request.NoticeRequest;
import hotline.api.view.BundleFile;
import hotline.api.view.FlightMoves;
import hotline.api.view.Views;
import hotline.node.web.http.Problem;
import hotline.node.web.http.Route;
import hotline.node.web.http.Route.Body;
import hotline.node.web.http.Route.Handler;
import hotline.node.web.http.Route.Parameter;
import hotline.node.web.http.Route.ResponseType;
import hotline.node.web.http.WebResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the routes of {@code /line/v1}, and defines those that are not generated from requests
 * or queries.
 */
public final class ApiRoutes {
  private static final String ZIP_MEDIA_TYPE = "application/zip";

  private static final List<Parameter> AS_OF_QUERY_PARAMETERS =
      List.of(new Parameter("at", "instant", "an instant, such as 2026-11-22T19:04:05Z"));

  private static final int BATCH_FLIGHTS_MAX = 1_000;

  private final LineApi line;

  private ApiRoutes(LineApi line) {
    this.line = line;
  }

  public static List<Route> of(LineApi line) {
    List<Route> routes = new ArrayList<>(new ApiRoutes(line).customRoutes());
    routes.replaceAll(each -> each.requiringRecord(line, false));
    routes.addAll(RecordingRoutes.of(line));
    routes.addAll(RequestRoutes.generateRoutes(line));
    routes.addAll(QueryRoutes.generateRoutes(line));
    return routes;
  }

  /**
   * The result of searching for a change of time or level that frees a notice from its conflicts.
   * The {@code shift} is null if no such change exists.
   */
  record FoundShift(NoticeRequest.@Nullable Shift shift) {}

  /** Declarations that are executed together. */
  record FlightBatch(List<NoticeRequest.Declare> flights) {}

  private List<Route> customRoutes() {
    return List.of(
        newAsOfGetRoute(
            "/status",
            "The latest channel status of each party",
            new ResponseType.ObjectArray(Views.PartyStatus.class),
            call ->
                WebResponse.json(
                    200,
                    call.instantParameter("at")
                        .map(at -> line.viewAsOf(at).parties())
                        .orElseGet(() -> line.line().parties()))),
        newAsOfGetRoute(
            "/past",
            "The state of the line as this node knew it at an instant",
            new ResponseType.SingleObject(Views.PastLine.class),
            call -> WebResponse.json(200, toPastLineView(pastViewFor(call)))),
        newAsOfGetRoute(
            "/past/replay",
            "The tracks and alerts of an instant, and the events before and after it",
            new ResponseType.SingleObject(Past.Replay.class),
            call -> WebResponse.json(200, pastViewFor(call).replay())),
        new Route(
            "GET",
            "/incidents/{id}/bundle",
            "An incident as one archive that a third party can verify",
            List.of(
                new Parameter(
                    "includeWithheld",
                    "boolean",
                    "Also include the files that this party has not handed over")),
            new Body.NoBody(),
            new ResponseType.Bytes(ZIP_MEDIA_TYPE),
            call ->
                exportBundle(call.pathParameter("id"), call.booleanParameter("includeWithheld"))),
        new Route(
            "POST",
            "/notices/batch",
            "Declare or amend many notices, with one reply for each",
            List.of(),
            new Body.Json(FlightBatch.class, false),
            new ResponseType.ObjectArray(Reply.class),
            this::declareAll),
        new Route(
            "POST",
            "/notices/{id}/find-shift",
            "The smallest allowed shift that clears the notice, or null if there is none",
            List.of(),
            new Body.NoBody(),
            new ResponseType.SingleObject(FoundShift.class),
            call -> findShift(call.pathParameter("id"))),
        new Route(
            "POST",
            "/notices/{id}/find-moves",
            "Up to three alternative moves that clear the notice",
            List.of(),
            new Body.NoBody(),
            new ResponseType.SingleObject(FlightMoves.class),
            call -> respondWithSearch(() -> line.planner().findMoves(call.pathParameter("id")))));
  }

  private static Route newAsOfGetRoute(
      String path, String summary, ResponseType responseType, Handler handler) {
    return new Route(
        "GET", path, summary, AS_OF_QUERY_PARAMETERS, new Body.NoBody(), responseType, handler);
  }

  private Past pastViewFor(Route.Call call) {
    return line.viewAsOf(
        call.instantParameter("at")
            .orElseThrow(() ->
                Problem.newException(
                    400,
                    RefusalCodes.QUERY_MALFORMED,
                    "Specify the instant, for example ?at=2026-11-22T19:04:05Z")));
  }

  private static Views.PastLine toPastLineView(Past past) {
    return new Views.PastLine(past.at(), past.entries(), past.parties());
  }

  private WebResponse exportBundle(String incidentId, boolean includeWithheld) {
    try {
      BundleFile bundle = line.bundles().exportIncident(incidentId, includeWithheld);
      String name = bundle.name().replaceAll("[^A-Za-z0-9._-]", "_");
      return WebResponse.of(200, ZIP_MEDIA_TYPE, bundle.content())
          .withHeader("Content-Disposition", "attachment; filename=\"" + name + "\"");
    } catch (IOException e) {
      throw Problem.newException(
          503, RefusalCodes.DISK, "The record cannot be read: " + e.getMessage());
    }
  }

  private WebResponse declareAll(Route.Call call) {
    FlightBatch batch =
        call.parseJsonBody(
            FlightBatch.class, body -> requireAllowedBatchSize(body.path("flights").size()));
    return IdempotentRequests.declareAll(line, call, batch.flights());
  }

  private static void requireAllowedBatchSize(int flights) {
    if (flights > BATCH_FLIGHTS_MAX) {
      throw Problem.newException(
          413,
          RefusalCodes.TOO_MANY_FLIGHTS,
          "Send at most " + BATCH_FLIGHTS_MAX + " flights in one batch. Nothing was declared.");
    }
  }

  private WebResponse findShift(String noticeId) {
    return respondWithSearch(() -> new FoundShift(line.planner().findShift(noticeId).orElse(null)));
  }

  private static WebResponse respondWithSearch(Supplier<Object> search) {
    try {
      return WebResponse.json(200, search.get());
    } catch (RefusedException e) {
      int status =
          switch (e.code()) {
            case "notice-unknown" -> 404;
            case "locked" -> 409;
            default -> 503;
          };
      throw Problem.newException(status, e.code(), e.reply().sentence());
    }
  }
}
