package hotline.airspace.table;

import hotline.airspace.Position;
import hotline.text.Sentence;
import org.jspecify.annotations.Nullable;

/**
 * An entry in a file of named points.
 *
 * @param name the name as the file gives it; empty if it gives none
 * @param position the position of a point; null for a stretch of airway, and if there is a fault
 * @param via the bends of a stretch; otherwise empty
 * @param fault why the entry cannot be used, or null
 */
public record PointRow(
    int line, String name, @Nullable Position position, String via, @Nullable Sentence fault) {
  public static PointRow at(int line, String name, Position position) {
    return new PointRow(line, name, position, "", null);
  }

  public static PointRow unusable(int line, String name, Sentence fault) {
    return new PointRow(line, name, null, "", fault);
  }
}
