package hotline.planner;

import hotline.airspace.AgreedMinima;
import hotline.airspace.LevelTable;
import java.util.List;

/** The legs of one flight that must end at cruising levels, and the table that applies to them. */
record CruisingLegs(List<CruisingLevel> levels, LevelTable table) {
  /** The legs of a flight that may have any level. */
  static final CruisingLegs NONE = new CruisingLegs(List.of(), LevelTable.WITH_RVSM);

  /**
   * Returns the legs that a flight has yet to fly. If it was planned at high levels both on and off
   * the table, such as FL330 and FL340 without RVSM, no change takes all of them to the table. Only
   * those that are on it then count.
   */
  static CruisingLegs of(OwnFlight<?> flight, long stepFeet, AgreedMinima minima) {
    LevelTable table =
        LevelTable.of(
            minima,
            cells ->
                flight.volumes().stream().anyMatch(each -> cells.meets(each.volume().footprint())));
    List<CruisingLevel> levels = CruisingLevel.of(flight, stepFeet);
    long highFeet = table.wideAboveFeet();
    boolean isPartlyOnTable =
        levels.stream().anyMatch(each -> each.feet() >= highFeet && table.contains(each.feet()));
    return new CruisingLegs(
        levels.stream()
            .filter(
                each -> !isPartlyOnTable || each.feet() < highFeet || table.contains(each.feet()))
            .toList(),
        table);
  }

  /** Returns whether a change of level takes every leg to a cruising level. */
  boolean existAfter(long changeFeet) {
    return levels.stream().allMatch(each -> each.existsAfter(changeFeet, table));
  }

  /** Returns whether a move gives a leg a new level that is meant for the opposite direction. */
  boolean isAnyOpposedAfter(Displacement move) {
    return move.feet() != 0
        && levels.stream().anyMatch(each -> each.isOpposedAfter(move.feet(), table));
  }
}
