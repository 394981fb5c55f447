package hotline.traffic.watch;

import java.util.List;

/** Predicts what a node of an early release advises the other aircraft of a pair. */
final class ReleasedAdvice {
  private ReleasedAdvice() {}

  /** Returns what a node of release 0.3.0 or earlier shows for the other aircraft, if anything. */
  static List<AvoidingAction> forOther(Scene scene, PairGeometry geometry) {
    return scene.advice(geometry.self.id, geometry.other.id).stream()
        .filter(each ->
            each.aircraft().equals(geometry.other.id)
                && each.effect() != Advice.Effect.NONE
                && each.manoeuvre() != Manoeuvre.MAINTAIN)
        .limit(1)
        .map(each -> {
          AvoidingAction turn = new AvoidingAction(each.manoeuvre(), each.trackDegrees());
          return turn.isTurn() ? turn : new AvoidingAction(each.manoeuvre(), each.levelFt());
        })
        .toList();
  }

  /**
   * Returns whether the other node, if it runs release 0.4.0, could advise its aircraft to make the
   * same climb as ours. Without both transponder addresses, that release cannot tell which aircraft
   * has priority. It then accepts two equal climbs if they do not reduce the least distance, for
   * example when the aircraft fly side by side.
   */
  static boolean couldShareLevel(AvoidingAction action, List<PairGeometry> picturesOfOtherNode) {
    return action.manoeuvre() == Manoeuvre.CLIMB
        && picturesOfOtherNode.stream()
            .anyMatch(picture ->
                picture.conventionalActionsInAnyOrder().contains(action)
                    && picture.areCompatible(action, action, /* isLastResort= */ true));
  }
}
