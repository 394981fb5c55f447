package hotline.api.view.traffic;

import hotline.api.view.traffic.TrafficViews.Track;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Detailed views of a traffic alert. */
public final class AlertViews {
  private AlertViews() {}

  /**
   * A traffic alert with all available details.
   *
   * @param at the instant to which these details refer, by the clock of the traffic data
   * @param approach the closest approach if both aircraft hold their course; null if none is
   *     predicted
   * @param first the current track of the first aircraft; null if the track has been dropped
   * @param firstPlace the first aircraft's position relative to the nearest reference point
   * @param advice the possible manoeuvres of each aircraft, best first, each on the assumption that
   *     the other does nothing. They are suggestions that the officer may request by message or
   *     voice, never orders to a pilot.
   * @param warning a draft of the WARNING message about this alert; null if there is no position to
   *     report
   * @param frequencies the frequencies in the terms on which the pilots can be called, such as
   *     {@code guard 121.5 MHz}
   * @param life the alert's history, oldest event first
   * @param coordinated the advice that both aircraft can follow at once; empty if the alert has
   *     ended or a track is too poor
   * @param minima the minima where the two aircraft are now; null if a position is unknown
   * @param adviceOff whether advice is switched off. {@code coordinated} then has only cautions.
   */
  public record Detail(
      TrafficViews.Alert alert,
      Instant at,
      @Nullable Approach approach,
      @Nullable Track first,
      @Nullable Sentence firstPlace,
      @Nullable Track second,
      @Nullable Sentence secondPlace,
      List<Advice> advice,
      @Nullable Draft warning,
      List<String> frequencies,
      List<Event> life,
      List<Coordinated> coordinated,
      @Nullable SeparationMinima minima,
      Boolean adviceOff) {}

  /**
   * The advice for one aircraft that is safe whether or not the other aircraft follows its own.
   *
   * @param aircraft the track of the aircraft
   * @param advice the manoeuvre; null if none is both helpful and safe
   * @param since when this advice was first given, by the clock of the traffic data
   * @param withdrawn the wording of earlier advice that must be cancelled; null if there was none
   * @param caution what the officer must do besides passing on the advice or, without advice,
   *     instead of it; null if nothing
   * @param reason why that earlier advice must be cancelled; null if there was none
   * @param call the manoeuvre as a radio call; null without a manoeuvre
   */
  public record Coordinated(
      String aircraft,
      @Nullable Advice advice,
      Instant since,
      @Nullable Sentence withdrawn,
      @Nullable Sentence caution,
      @Nullable Sentence reason,
      @Nullable PilotCall call) {}

  /** The closest point of approach, predicted from the current velocities. */
  public record Approach(Instant at, long horizontalMm, int verticalFt) {}

  /**
   * An avoiding manoeuvre that an officer could request, and its effect.
   *
   * @param aircraft the track of the aircraft that would manoeuvre
   * @param words the wording of the request, such as {@code TURN LEFT 30°, TRACK 330 TRUE}
   * @param effect whether the manoeuvre prevents or shortens the loss of separation
   * @param aircraftMet the other aircraft with which the manoeuvre would cause a loss of separation
   * @param notices the notices whose volumes the aircraft would enter
   * @param possibleNotices other parties' notices whose approximate extents the aircraft would
   *     enter, and whose exact volumes this node does not know
   * @param lines the titles of the agreed lines that the aircraft would cross
   */
  public record Advice(
      String aircraft,
      Sentence words,
      AdviceEffect effect,
      List<String> aircraftMet,
      List<String> notices,
      List<String> possibleNotices,
      List<String> lines) {

    /** Creates a manoeuvre that crosses no line. */
    public Advice(
        String aircraft,
        Sentence words,
        AdviceEffect effect,
        List<String> aircraftMet,
        List<String> notices,
        List<String> possibleNotices) {
      this(aircraft, words, effect, aircraftMet, notices, possibleNotices, List.of());
    }

    /** Returns whether the manoeuvre solves the conflict without causing another one. */
    public boolean solvesWithoutSideEffects() {
      return effect == AdviceEffect.SOLVES
          && aircraftMet.isEmpty()
          && notices.isEmpty()
          && possibleNotices.isEmpty()
          && lines.isEmpty();
    }
  }

  /**
   * The draft of a WARNING message about a traffic alert, exactly as it would be sent to the other
   * parties.
   */
  public record Draft(String text, String position, String place, String floor, String ceiling) {}

  /** An event in an alert's history. */
  public record Event(Instant at, Sentence words) {}

  /**
   * Alert counts, which persist across restarts.
   *
   * @param since when the oldest counted alert was raised
   * @param lost the number of alerts in which separation was lost
   * @param unaccepted the number of alerts that are not yet acknowledged
   */
  public record Counts(
      @Nullable Instant since,
      long raised,
      long lost,
      long nuisance,
      long lastHour,
      long lastTenMinutes,
      long unaccepted) {}
}
