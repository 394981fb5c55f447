package hotline.node.service.traffic;

import hotline.node.service.common.AircraftText;
import hotline.safetynet.picture.UnreliableTracks;
import hotline.text.Sentence;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.AvoidingAction;
import hotline.traffic.watch.Manoeuvre;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Surroundings;
import org.jspecify.annotations.Nullable;

/**
 * Words a manoeuvre so that it can be read out on the radio.
 *
 * <p>A track is marked as true, because a pilot would otherwise take it to be magnetic. Where an
 * altimeter may be set to local pressure, a flight level would be flown at the wrong height, so a
 * change of level is given as the feet that remain.
 */
public final class AdviceText {
  private static final int HEIGHT_STEP_FT = 100;
  private static final int TURN_STEP_DEGREES = 5;

  /** The vertical rate below which a call treats an aircraft as level. */
  static final int LEVEL_FPM = 300;

  private AdviceText() {}

  /** Returns what remains of the advised action, or null if there is no action. */
  public static @Nullable Sentence describe(AircraftAdvice advice, Surroundings surroundings) {
    AvoidingAction action = advice.action();
    Advice outcome = advice.outcome();
    return action == null || outcome == null
        ? null
        : markIfBlind(describe(action, advice.remaining()), outcome, surroundings);
  }

  /** Returns a manoeuvre of the uncoordinated list, which begins at the present height. */
  static Sentence describe(Advice advice, Surroundings surroundings) {
    String track = AircraftText.formatDirection(advice.trackDegrees());
    Sentence words =
        switch (advice.manoeuvre()) {
          case TURN_LEFT -> Sentence.of("advice.turn-left", track);
          case TURN_RIGHT -> Sentence.of("advice.turn-right", track);
          case CLIMB, DESCEND, STOP_CLIMB_OR_DESCENT, MAINTAIN ->
              describe(
                  new AvoidingAction(advice.manoeuvre(), advice.levelFt()),
                  Math.abs(advice.levelFt() - advice.way().getFirst().heightFt()));
        };
    return markIfBlind(words, advice, surroundings);
  }

  /** Returns the withdrawn action as it was first advised, or null if there is none. */
  public static @Nullable Sentence describeWithdrawn(AircraftAdvice advice) {
    AvoidingAction withdrawn = advice.withdrawn();
    return withdrawn == null ? null : describe(withdrawn, advice.withdrawnSize());
  }

  /** Returns why the withdrawn action must be cancelled, or null if there is none. */
  public static @Nullable Sentence describeChange(AircraftAdvice advice) {
    if (advice.withdrawn() == null) {
      return null;
    }
    return advice.change() == null
        ? Sentence.of("traffic.advice.change.source")
        : Sentence.displayNameOf("traffic.advice.change", advice.change());
  }

  /**
   * Returns what the officer must know besides the action, or null if nothing. If there is no
   * action, the result takes the place of the usual words for that.
   */
  public static @Nullable Sentence describeCaution(
      AircraftAdvice advice, Scene scene, @Nullable Track track) {
    String name = track == null ? advice.aircraft() : UnreliableTracks.nameOf(track);
    if (scene.hasResolutionAdvisory(advice.aircraft())) {
      return Sentence.of("traffic.advice.advisory", name);
    }
    Sentence text = advice.mayBeCancelled() ? Sentence.of("traffic.advice.call") : null;
    Emergency emergency = track == null ? Emergency.NONE : track.assessment().emergency();
    if (emergency != Emergency.RADIO_FAILURE && emergency != Emergency.LOST_LINK) {
      return text;
    }
    if (advice.action() == null && scene.mayBeAdvised(advice.aircraft())) {
      text = Sentence.of("traffic.advice.nothing-safe", name);
    }
    Sentence unreachable = Sentence.of("traffic.advice.unreachable", name);
    return text == null ? unreachable : text.followedBy(unreachable);
  }

  private static Sentence markIfBlind(Sentence words, Advice advice, Surroundings surroundings) {
    return surroundings.isBlindDescent(advice) ? Sentence.of("advice.blind-descent", words) : words;
  }

  /**
   * The wordings of an action.
   *
   * @param written the released wording of the API
   * @param spoken the action in a radio call
   * @param plain the same without the words of urgency
   */
  record Wording(Sentence written, Sentence spoken, Sentence plain) {
    Wording(Sentence written, String name, int amount) {
      this(
          written,
          Sentence.of("say.now." + name, amount),
          Sentence.of("say.plain." + name, amount));
    }
  }

  private static Sentence describe(AvoidingAction action, int remaining) {
    return wordingOf(action, remaining, 0).written();
  }

  /**
   * Words an action. A call avoids "level off", which is also a resolution advisory of TCAS.
   *
   * @param climbFpm the aircraft's vertical rate, or 0 if that is unknown
   */
  static Wording wordingOf(AvoidingAction action, int remaining, int climbFpm) {
    if (action.isTurn()) {
      int degrees = roundTo(TURN_STEP_DEGREES, remaining);
      String track = AircraftText.formatDirection(action.target());
      if (degrees == 0) {
        return new Wording(Sentence.of("advice.hold-track", track), "hold-track", 0);
      }
      return action.manoeuvre() == Manoeuvre.TURN_LEFT
          ? new Wording(Sentence.of("advice.left-by", degrees, track), "left", degrees)
          : new Wording(Sentence.of("advice.right-by", degrees, track), "right", degrees);
    }
    int feet = roundTo(HEIGHT_STEP_FT, remaining);
    String stop =
        Math.abs(climbFpm) < LEVEL_FPM ? "level-off" : climbFpm > 0 ? "stop-climb" : "stop-descent";
    boolean startsBelow =
        action.manoeuvre() == Manoeuvre.CLIMB
            && action.target() - feet < AvoidingAction.LOCAL_PRESSURE_BELOW_FT - HEIGHT_STEP_FT;
    if (action.manoeuvre() == Manoeuvre.MAINTAIN
        || (action.target() >= AvoidingAction.LOCAL_PRESSURE_BELOW_FT && !startsBelow)) {
      String name =
          switch (action.manoeuvre()) {
            case MAINTAIN -> "hold-level";
            case CLIMB -> "climb";
            case DESCEND -> "descend";
            default -> stop;
          };
      return new Wording(
          AlertText.describeAction(action),
          name,
          roundTo(HEIGHT_STEP_FT, action.target()) / HEIGHT_STEP_FT);
    }
    if (feet == 0) {
      return new Wording(Sentence.of("advice.hold-level"), "hold-level", 0);
    }
    return switch (action.manoeuvre()) {
      case CLIMB -> new Wording(Sentence.of("advice.climb-by", feet), "climb-by", feet);
      case DESCEND -> new Wording(Sentence.of("advice.descend-by", feet), "descend-by", feet);
      default -> new Wording(Sentence.of("advice.level-off-within", feet), stop + "-within", feet);
    };
  }

  private static int roundTo(int step, int value) {
    return (value + step / 2) / step * step;
  }
}
