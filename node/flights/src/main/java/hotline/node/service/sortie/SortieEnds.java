package hotline.node.service.sortie;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a route begins and ends on the ground. An end at an airfield does, unless it says
 * {@link Item#AIRBORNE}. A flight that only stays over one place is no route.
 */
final class SortieEnds {
  private SortieEnds() {}

  /** Returns a typed route with the take-off and the landing that its airfields imply. */
  static SortieText grounded(SortieText typed, List<Position> positions, InputReader input) {
    List<Row> rows = new ArrayList<>(typed.rows());
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      boolean isEnd = i == 0 || i == rows.size() - 1;
      if (row.find(Item.AIRBORNE).isPresent()
          && (!isEnd || isOnGround(row) || !row.find(Item.AIRBORNE).orElseThrow().isEmpty())) {
        throw new BadInput("input.sortie.airborne");
      }
    }
    if (positions.stream().distinct().count() == 1) {
      return typed;
    }
    if (isOpen(rows.getFirst(), positions.getFirst(), input)) {
      rows.set(0, rows.getFirst().with(Item.TAKE_OFF, ""));
    }
    Row last = rows.getLast();
    if (isOpen(last, positions.getLast(), input)) {
      // A stay in the entry of a landing would be a stop on the ground.
      Row landing =
          last.find(Item.STAY).isPresent() ? new Row(last.place(), Map.of()) : rows.removeLast();
      rows.add(landing.with(Item.LAND, ""));
    }
    return new SortieText(rows, typed.options(), typed.usesDct());
  }

  /** Returns the entries of a built sortie so that {@link #grounded} leaves them as they are. */
  static List<Row> marked(List<Row> built, Position origin, Position end, InputReader input) {
    List<Row> rows = new ArrayList<>(built);
    if (rows.size() > 1 && isOpen(rows.getFirst(), origin, input)) {
      rows.set(0, rows.getFirst().with(Item.AIRBORNE, ""));
    }
    if (rows.size() > 1 && isOpen(rows.getLast(), end, input)) {
      rows.add(rows.removeLast().with(Item.AIRBORNE, ""));
    }
    return rows;
  }

  private static boolean isOpen(Row end, Position position, InputReader input) {
    return !isOnGround(end) && end.find(Item.AIRBORNE).isEmpty() && input.isAirfield(position);
  }

  private static boolean isOnGround(Row row) {
    return row.find(Item.TAKE_OFF).isPresent() || row.find(Item.LAND).isPresent();
  }
}
