package hotline.simulator.sky;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import java.util.List;

/** A scene in which HAWK1 has a route that leads north from the origin at FL150 and 300 kt. */
abstract class LateRouteScenes extends OwnAircraftScenes {
  static final SceneArea AHEAD =
      SceneArea.circle(2).around(0, 35).between(14_300, 15_700).from(360).until(600);

  void activate(String flight) {
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
  }

  void southDeclares(SceneArea block) {
    scene.south.submits(
        NoticeRequest.Declare.builder("transit")
            .volumes(List.of(block.toVolume(scene.zero())))
            .build());
  }

  String declare(int startS, int lengthNm, boolean isBroad) {
    var route =
        new NoticeRequest.Route(
            List.of(SceneArea.place(0, 0).typedPlace(), SceneArea.place(0, lengthNm).typedPlace()),
            "FL150",
            null,
            null,
            scene.zero().plusSeconds(startS).toString(),
            scene.zero().plusSeconds(startS + 12L * lengthNm).toString(),
            null);
    scene.north.submits(
        NoticeRequest.Declare.builder("transit")
            .label("HAWK1")
            .route(route)
            .broad(isBroad)
            .build());
    return scene.north.api().notices().notices(false).stream()
        .filter(FlightViews.Notice::own)
        .findFirst()
        .orElseThrow()
        .entity();
  }

  List<LateFlight> lateFlights() {
    return scene.north.api().flightAttention().lateFlights();
  }

  FlightViews.Notice own(String flight) {
    return scene.north.api().notices().notice(flight).orElseThrow();
  }
}
