package hotline.casebook.guide;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One step on the guide page.
 *
 * @param title a sentence that states what happens
 * @param text an explanation for the visitor
 * @param table rows to show below the text, of which the first is the heading; may be empty
 * @param paths the page that each party's room opens, by party; the other rooms stay as they are
 * @param typed the values that appear in the form around the pointer's element, by field name
 * @param pointer the element that shows what the caption claims. Its room becomes the large one.
 */
public record Caption(
    String title,
    String text,
    List<List<String>> table,
    Map<String, String> paths,
    Map<String, String> typed,
    @Nullable Pointer pointer) {
  private static final Duration TIME_TO_LOOK_AT_ROOMS = Duration.ofMillis(1_500);
  private static final Duration TIME_PER_WORD = Duration.ofMillis(220);

  /**
   * An element in a party's room.
   *
   * @param selector a CSS selector
   * @param words words that both the caption and the element contain, in any letter case. They are
   *     empty for an element without text, such as the map.
   * @param press whether the element is a button that the party's officer is about to press. The
   *     words are then its label, which the page shows below the caption.
   */
  public record Pointer(String party, String selector, String words, boolean press) {}

  /** Copies the collections. */
  public Caption {
    table = List.copyOf(table);
    paths = Map.copyOf(paths);
    typed = Map.copyOf(typed);
  }

  /** Returns a caption that leaves the rooms as they are. */
  public static Caption of(String title, String text) {
    return new Caption(title, text, List.of(), Map.of(), Map.of(), null);
  }

  /** Returns a copy that opens {@code path} in the room of {@code party}. */
  public Caption showing(String party, String path) {
    Map<String, String> extended = new HashMap<>(paths);
    extended.put(party, path);
    return new Caption(title, text, table, extended, typed, pointer);
  }

  /** Returns a copy that opens the watch page of {@code party} with the given selection key. */
  public Caption selecting(String party, String key) {
    return showing(party, "/?select=" + key);
  }

  /** Returns a copy with a table, of which the first row is the heading. */
  public Caption withTable(List<List<String>> rows) {
    return new Caption(title, text, rows, paths, typed, pointer);
  }

  /** Returns a copy that points at the first element that matches and contains {@code words}. */
  public Caption pointingAt(String party, String selector, String words) {
    return new Caption(
        title, text, table, paths, typed, new Pointer(party, selector, words, false));
  }

  /** Returns a copy that fills in the form at which it points. The form is not submitted. */
  public Caption typing(Map<String, String> valuesByField) {
    return new Caption(title, text, table, paths, valuesByField, pointer);
  }

  /** Returns a copy that shows a button being pressed, and leaves both rooms on their pages. */
  public Caption pressing(String party, String selector, String label) {
    return new Caption(
        title, text, table, Map.of(), typed, new Pointer(party, selector, label, true));
  }

  /** Returns the time that a visitor needs to read this caption and to look at the rooms. */
  public Duration readingTime() {
    int words = (title + " " + text).split(" ", -1).length;
    return TIME_TO_LOOK_AT_ROOMS.plus(TIME_PER_WORD.multipliedBy(words));
  }
}
