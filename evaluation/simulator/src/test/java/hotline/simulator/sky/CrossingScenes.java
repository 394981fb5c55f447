package hotline.simulator.sky;

import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.FlightMoves.SuggestedMove;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** A scene with flights of 50 NM at 300 kt, each of which passes its place after five minutes. */
abstract class CrossingScenes extends LateRouteScenes {
  /** Returns a flight that passes a place 75 NM north of the origin in the given direction. */
  NoticeRequest.Declare flight(String label, String level, int startS, int degrees) {
    double x = 25 * Math.sin(Math.toRadians(degrees));
    double y = 25 * Math.cos(Math.toRadians(degrees));
    List<String> points =
        List.of(SceneArea.place(-x, 75 - y).typedPlace(), SceneArea.place(x, 75 + y).typedPlace());
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(
            new NoticeRequest.Route(
                points, level, null, null, at(startS).toString(), null, "300 kt"))
        .build();
  }

  Instant at(int second) {
    return scene.zero().plusSeconds(second);
  }

  String declare(NoticeRequest.Declare flight) {
    return declare(scene.north, flight);
  }

  String declare(SceneOfficer officer, NoticeRequest.Declare flight) {
    officer.submits(flight);
    return officer.api().notices().notices(false).stream()
        .filter(each -> each.own() && Objects.equals(flight.label(), each.label()))
        .findFirst()
        .orElseThrow()
        .entity();
  }

  Finding onTheBoard(String flight, SuggestedMove move) {
    return scene.north.api().outlooks().outlook(flight, move).orElseThrow().chosen().finding();
  }

  boolean isAccepted(Request request) {
    return scene.north.api().submit(request).done();
  }

  TakeOffAnswer ready(SceneOfficer officer, String flight) {
    officer.submits(new NoticeRequest.Ready(flight));
    return Objects.requireNonNull(
        officer.api().departures().takeOff(flight).orElseThrow().answer());
  }
}
