package hotline.api.view;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of an import's review that only the console receives. */
public final class ImportViews {
  private ImportViews() {}

  /**
   * What the table of a review shows about an item, beyond the item itself.
   *
   * @param route the route or the sortie as it was read; null for an area or an unreadable row
   * @param start the start, which can be known even if the rest of the row is unreadable
   * @param places the places of an unreadable row, in the order of flight
   * @param needsAnswer whether the row waits for an answer about a place or about the whole file
   * @param cautions the item's notes that concern its safety or the terms
   * @param meetings the names of this party's other flights that it meets, whether they are
   *     declared or in the same file; null if they are not known
   * @param gaps the reasons why it may have further conflicts
   */
  public record ItemDetails(
      @Nullable EnteredFlight route,
      @Nullable Instant start,
      List<RowPlace> places,
      boolean needsAnswer,
      List<PlaceQuestion> questions,
      List<Sentence> cautions,
      @Nullable List<String> meetings,
      List<Sentence> gaps) {
    public static final ItemDetails NONE =
        new ItemDetails(null, null, List.of(), false, List.of(), List.of(), null, List.of());

    public ItemDetails withMeetings(@Nullable List<String> found) {
      return new ItemDetails(route, start, places, needsAnswer, questions, cautions, found, gaps);
    }

    public ItemDetails withGaps(List<Sentence> further) {
      return new ItemDetails(
          route,
          start,
          places,
          needsAnswer,
          questions,
          cautions,
          meetings,
          Stream.concat(gaps.stream(), further.stream()).toList());
    }
  }

  /**
   * A place as a row names it.
   *
   * @param latLng its position in nanodegrees, or empty if that is unknown
   * @param level the level on the way to it, or empty if the row gives none there
   */
  public record RowPlace(String name, List<Long> latLng, boolean isOrbit, String level) {}

  /**
   * Asks where a named point is, or where a stretch of airway turns.
   *
   * @param setting the import setting that takes the answer
   * @param choices the known places that have the name
   */
  public record PlaceQuestion(String setting, String name, List<PlaceChoice> choices) {}

  /**
   * One of the places that have a name.
   *
   * @param answer the text that denotes this place alone
   * @param town a town near it that has another name, or else its title
   */
  public record PlaceChoice(String answer, Sentence title, Sentence town, List<Long> latLng) {}
}
