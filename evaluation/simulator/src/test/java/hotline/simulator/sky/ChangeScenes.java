package hotline.simulator.sky;

import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.TakeOffChoice;
import java.util.List;

/** The common parts of the scenes in which North's officer checks and accepts a change of HAWK1. */
abstract class ChangeScenes extends ArrangedScenes {
  static final String CONFLICT = "^CONFLICT ";

  NoticeRequest.Declare sortie(String legs) {
    var route =
        new NoticeRequest.Route(List.of(legs), null, null, null, at(0).toString(), null, null);
    return NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build();
  }

  TakeOffAnswer check(ChangeInFlight change) {
    scene.north.submits(change);
    return answer();
  }

  void accept(TakeOffAnswer answer) {
    var _ =
        scene
            .sky()
            .submit("north", new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, answer.id()));
  }

  void mustSound(int fromS, int toS, String pattern) {
    scene.playUntil(toS);
    scene.mustHaveSounded(fromS, toS, pattern);
  }
}
