package hotline.api.view;

import hotline.api.view.traffic.TrackEmergency;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The strips, of which each of this party's aircraft has one. They never leave the node. */
public final class StripViews {
  private StripViews() {}

  /** Where an aircraft is between take-off and landing. */
  public enum StripState {
    /** It has not been seen to fly. */
    EXPECTED,
    AIRBORNE,
    /** Its track has ended in flight. */
    NOT_SEEN,
    LANDED
  }

  /** Why the end of a track raises no alarm. */
  public enum ExpectedLoss {
    PRESUMED_LANDED,
    END_OF_ROUTE
  }

  /**
   * The strip of one aircraft.
   *
   * @param name its call sign, or else another identifier or the name of its flight
   * @param since when the state began
   * @param flight its present flight, or else its latest; null if it has had none
   * @param standing whether it is on the standing list
   * @param track the id of its latest track; null if it has never been seen
   * @param released whether it has been released, and is listed only because something names it
   * @param offer the state of the flight that its take-off or landing calls for; otherwise null
   */
  public record AircraftStrip(
      long number,
      String name,
      StripState state,
      Instant since,
      @Nullable StripFlight flight,
      boolean standing,
      @Nullable String track,
      @Nullable Instant lastHeard,
      @Nullable ExpectedLoss expectedLoss,
      boolean released,
      @Nullable NoticeStatus offer,
      Sentence words) {
    /** Returns whether an officer can end the watch over the aircraft. */
    public boolean canBeReleased() {
      return state != StripState.EXPECTED && !released;
    }
  }

  /**
   * The flight of a strip.
   *
   * @param name its label, or else its reference
   * @param version its version; null once it has ended
   */
  public record StripFlight(
      String entity, String name, NoticeStatus state, @Nullable Integer version) {}

  /**
   * An entry in the log of releases.
   *
   * @param officer who released the aircraft; null if the node did so to make room
   * @param state the state that the strip had
   */
  public record StripRelease(
      Instant at,
      @Nullable String officer,
      long strip,
      String name,
      StripState state,
      @Nullable String flight) {}

  /** What can endanger one aircraft on its own. */
  public enum Concern {
    LOSS,
    DEVIATION,
    EMERGENCY,
    ADVISORY,
    OTHER_LEVELS,
    ARRANGEMENT_BREACH
  }

  /**
   * A danger of one aircraft.
   *
   * @param key the key of its item, which changes whenever the danger must sound again
   * @param cause the same for all dangers that share one sound; otherwise null
   * @param isSilent whether an alert has already sounded for the same encounter
   * @param proposal the report that the other parties need about {@code flight}; otherwise null
   */
  public record AircraftDanger(
      Concern concern,
      String key,
      @Nullable String cause,
      boolean isSilent,
      AircraftStrip aircraft,
      @Nullable TrackEmergency emergency,
      @Nullable String flight,
      @Nullable NoticeStatus proposal,
      Sentence words) {}

  /** The aircraft whose losses are expected, and which have not been released. */
  public record ExpectedLosses(List<AircraftStrip> aircraft) {}

  /**
   * What the to-do list shows of the strips.
   *
   * @param party this party
   * @param offers one strip for each flight whose state should follow a take-off or landing
   * @param unlocated the aircraft of active flights that have only a ground flag, and no position
   */
  public record Attention(
      String party,
      List<AircraftDanger> dangers,
      List<AircraftStrip> expectedLosses,
      List<AircraftStrip> offers,
      List<AircraftStrip> unlocated) {
    public static final Attention NONE =
        new Attention("", List.of(), List.of(), List.of(), List.of());
  }
}
