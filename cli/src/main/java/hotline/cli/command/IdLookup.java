package hotline.cli.command;

import hotline.node.api.RefusedException;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds an item by the beginning of its id, so that people need not type 64 digits. A very short
 * beginning is refused: a typing error could name another item, and some commands cannot be undone.
 */
public final class IdLookup {
  /** Characters of an id that have to be typed: 24 bits. */
  private static final int BEGINNING_MIN = 6;

  private IdLookup() {}

  /** The item with this id, reference or beginning of an id; {@code what} names its kind. */
  public static <T> T one(
      Iterable<T> items, Function<T, Map.Entry<String, String>> names, String typed, String what) {
    T found = null;
    boolean longEnough = typed.length() >= BEGINNING_MIN;
    for (T item : items) {
      Map.Entry<String, String> name = names.apply(item);
      if (name.getKey().equals(typed) || name.getValue().equalsIgnoreCase(typed)) {
        return item;
      }
      if (longEnough && name.getKey().startsWith(typed)) {
        if (found != null) {
          throw new RefusedException(
              "ambiguous", "More than one " + what + " begins with " + typed + ".");
        }
        found = item;
      }
    }
    if (found == null) {
      throw new RefusedException(
          "not-found",
          "There is no %s %s: list them first%s."
              .formatted(
                  what,
                  typed,
                  longEnough
                      ? ""
                      : ", and type at least " + BEGINNING_MIN + " characters of its id"));
    }
    return found;
  }
}
