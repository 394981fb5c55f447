package hotline.spreadsheet;

import hotline.api.view.EnteredFlight;
import hotline.api.view.ImportViews.PlaceQuestion;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One message or path of a file from a planning program, as the node has read it.
 *
 * @param cell the name of the item in the review, such as {@code DLA 2}
 * @param subject the flight that the item concerns; it may be null if the item has faults
 * @param plan the sortie; null unless the action is to declare it, and the item has no faults
 * @param concerns the call signs that an item may contradict, if it cannot be read at all
 * @param needsAnswer whether the item waits for any answer, about the file or about a place
 * @param questions the questions about its places
 */
public record ListedSortie(
    int line,
    String cell,
    Action action,
    String label,
    @Nullable Subject subject,
    @Nullable Plan plan,
    List<Sentence> faults,
    Set<String> concerns,
    boolean needsAnswer,
    List<PlaceQuestion> questions) {
  /** The departure of a GPX path, whose destination is a digest of its points. */
  public static final String GPX_DEPARTURE = "GPX";

  /** What the item asks for. */
  public enum Action {
    DECLARE,
    DELAY,
    CANCEL
  }

  /**
   * Identifies a flight, together with its call sign. Only a delay or a cancellation may omit the
   * day, and only a cancellation the time.
   *
   * @param time the off-block time since midnight UTC, which for a delay is the new one
   */
  public record Subject(
      String departure, String destination, @Nullable LocalDate day, @Nullable Duration time) {}

  /**
   * A sortie to declare.
   *
   * @param members the further aircraft of its formation, or null if none are named
   * @param mentionsBroad whether a remark in the file may ask for a broad flight
   */
  public record Plan(
      EnteredFlight sortie,
      String category,
      @Nullable List<String> members,
      boolean mentionsBroad,
      List<Sentence> warnings,
      List<Sentence> notes) {}
}
