package hotline.api.view;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Query results about agreed lines, and about aircraft whose party is unknown. */
public final class BoundaryViews {
  private BoundaryViews() {}

  /**
   * The crossings of one line by aircraft that are not known as this party's, in the last 24 hours.
   *
   * @param left the party whose side is on the left, if the terms name one
   * @param alarm the latest crossing towards this party's side that is due to sound, if that sound
   *     is on
   * @param announced the aircraft of the crossings that share that sound, the latest first
   */
  public record CrossingCount(
      String line,
      String title,
      @Nullable String left,
      @Nullable String right,
      int toLeft,
      int toRight,
      int doubtful,
      boolean sounds,
      @Nullable TrackCrossing latest,
      @Nullable TrackCrossing alarm,
      List<String> announced) {}

  /** One crossing that this node's feeds have shown. */
  public record TrackCrossing(
      long number,
      String line,
      String track,
      String name,
      boolean own,
      Instant at,
      FlightViews.Place place,
      @Nullable Integer pressureFt,
      boolean toLeft,
      boolean doubtful,
      Sentence words) {}

  /** Another party's flight that was declared later than a line requires. */
  public record LateCrossing(String entity, String reference, String party, Crossing crossing) {}

  /** What an officer can switch. Each applies to a flight, a keep-out and a line respectively. */
  public enum BoundaryWatch {
    LINE_WARNING,
    KEEP_OUT_WATCH,
    CROSSING_SOUND
  }

  /** A warning that has been switched off. */
  public record BoundarySwitch(
      BoundaryWatch watch, String subject, Instant since, String by, Sentence words) {}

  /** The message that asks one party whether an aircraft is its own. */
  public record QuestionDraft(String to, MessageKind kind, String text, String position) {}

  /**
   * What this node knows that helps to answer such a question.
   *
   * @param recorded whether it has the traffic of that time
   * @param near the aircraft of this party's present flights that were within 10 NM, the nearest
   *     first
   * @param unseen the names of this party's active flights that no feed shows
   */
  public record QuestionContext(boolean recorded, List<Sentence> near, List<String> unseen) {}

  /**
   * The incident that would be opened from a crossing or an intrusion.
   *
   * @param version identifies this text, so that no other is signed
   * @param incident the reference of the incident if it is open already
   */
  public record EventDraft(
      String title,
      String words,
      Instant from,
      Instant to,
      FlightViews.@Nullable Place place,
      List<FlightChoice> choices,
      String version,
      @Nullable String incident) {}

  /** Another party's flight, with the sentence that choosing it adds to the incident. */
  public record FlightChoice(String entity, String words) {}
}
