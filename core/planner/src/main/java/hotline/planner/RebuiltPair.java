package hotline.planner;

import hotline.airspace.Footprint;
import hotline.airspace.Volume;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The forbidden moves of two own flights, at least one of which has a {@link Rebuilder}. Their
 * conflicts depend on both levels, and not only on the difference, so there is a {@link
 * ConflictTable} for each level of the other flight. The tables are computed on first use.
 *
 * <p>Flights that are clear of each other must stay so. Flights that already conflict, like two
 * sorties that share a base, need only keep their {@linkplain Rebuilder#essentialVolumes essential
 * volumes} apart. Their party separates their climbs and descents by its own means.
 *
 * <p>This class is not thread-safe.
 */
final class RebuiltPair {
  private record Levels(int first, int second) {}

  private record Meeting(FlightVolume first, FlightVolume second) {
    long endUs() {
      return Math.min(first.volume().times().endUs(), second.volume().times().endUs());
    }

    List<Footprint> footprints() {
      return List.of(first.volume().footprint(), second.volume().footprint());
    }
  }

  private final MoveRules first;
  private final MoveRules second;
  private final MoveGrid firstGrid;
  private final MoveGrid secondGrid;
  private final MoveGrid relativeTimes;
  private final boolean alreadyConflict;
  private final Map<Levels, ConflictTable> rowByLevels = new HashMap<>();
  private final Map<Integer, ConflictTable> tablesOfFirst = new HashMap<>();
  private final Map<Integer, ConflictTable> tablesOfSecond = new HashMap<>();

  RebuiltPair(MoveRules first, MoveGrid firstGrid, MoveRules second, MoveGrid secondGrid) {
    this.first = first;
    this.second = second;
    this.firstGrid = firstGrid;
    this.secondGrid = secondGrid;
    relativeTimes = firstGrid.relativeTo(secondGrid).withoutLevels();
    alreadyConflict = alreadyConflict(first.geometry(), second.geometry(), first.nowUs());
  }

  /** Returns the first flight's forbidden relative moves while the second is at a level step. */
  ConflictTable tableOfFirst(int secondLevel) {
    return tablesOfFirst.computeIfAbsent(
        secondLevel,
        _ ->
            ConflictTable.ofRows(
                firstGrid.levelSteps(), secondLevel, level -> rowAt(level, secondLevel)));
  }

  /** Returns the second flight's forbidden relative moves while the first is at a level step. */
  ConflictTable tableOfSecond(int firstLevel) {
    return tablesOfSecond.computeIfAbsent(
        firstLevel,
        _ ->
            ConflictTable.ofRows(
                secondGrid.levelSteps(),
                firstLevel,
                level -> rowAt(firstLevel, level).withFlightsSwapped()));
  }

  private ConflictTable rowAt(int firstLevel, int secondLevel) {
    return rowByLevels.computeIfAbsent(new Levels(firstLevel, secondLevel), this::computeRow);
  }

  private ConflictTable computeRow(Levels levels) {
    long firstFeet = levels.first() * relativeTimes.stepFeet();
    long secondFeet = levels.second() * relativeTimes.stepFeet();
    OwnGeometry one = first.geometryAfterChangeOf(firstFeet).orElse(null);
    OwnGeometry other = second.geometryAfterChangeOf(secondFeet).orElse(null);
    if (one == null
        || other == null
        || !one.flown().mayConflictWith(other.flown(), relativeTimes)) {
      return ConflictTable.EMPTY;
    }
    ConflictTable row =
        alreadyConflict
            ? ConflictTable.of(
                one.essential().flown(), other.essential().flown(), relativeTimes, false)
            : ConflictTable.of(one.flown(), other.flown(), relativeTimes, false);
    if (!row.isConflictAt(0, 0)
        || !keepsConflictAsItIs(
            first.geometry(), firstFeet, second.geometry(), secondFeet, alreadyConflict)) {
      return row;
    }
    BitSet cells = row.conflictingCells(relativeTimes);
    cells.clear(relativeTimes.noMoveCell());
    return ConflictTable.of(cells, relativeTimes);
  }

  /** Returns whether two flights have a conflict that is not over. */
  private static boolean alreadyConflict(OwnGeometry first, OwnGeometry second, long nowUs) {
    return first.flown().conflictsWith(second.flown())
        && meetingsOf(first, second).stream().anyMatch(each -> each.endUs() > nowUs);
  }

  /** Returns whether two flights that conflict after their moves may make them nevertheless. */
  static boolean mayMeetAfter(
      OwnGeometry first,
      Displacement firstMove,
      OwnGeometry second,
      Displacement secondMove,
      long nowUs) {
    boolean alreadyConflict = alreadyConflict(first, second, nowUs);
    return (alreadyConflict
            && !first
                .after(firstMove)
                .essential()
                .flown()
                .conflictsWith(second.after(secondMove).essential().flown()))
        || (firstMove.us() == secondMove.us()
            && keepsConflictAsItIs(
                first, firstMove.feet(), second, secondMove.feet(), alreadyConflict));
  }

  /**
   * Returns whether two flights that make the same change of time still conflict only as they do
   * now. They may meet in no further place, and where they meet, a level may change only if both
   * change alike.
   */
  private static boolean keepsConflictAsItIs(
      OwnGeometry first,
      long firstFeet,
      OwnGeometry second,
      long secondFeet,
      boolean essentialOnly) {
    UnaryOperator<OwnGeometry> compared = each -> essentialOnly ? each.essential() : each;
    Set<List<Footprint>> places =
        meetingsOf(compared.apply(first), compared.apply(second)).stream()
            .map(Meeting::footprints)
            .collect(Collectors.toSet());
    return meetingsOf(
            compared.apply(first.afterChangeOf(firstFeet).orElseThrow()),
            compared.apply(second.afterChangeOf(secondFeet).orElseThrow()))
        .stream()
        .allMatch(each ->
            places.contains(each.footprints())
                && (firstFeet == secondFeet
                    || !(hasLeftItsLevel(each.first(), first, firstFeet)
                        || hasLeftItsLevel(each.second(), second, secondFeet))));
  }

  /** Returns whether a volume is one of the flight's earlier volumes, shifted as a whole. */
  private static boolean hasLeftItsLevel(FlightVolume moved, OwnGeometry before, long feet) {
    Volume volume = moved.volume();
    long change = new Displacement(feet, 0).heightChangeIn(volume.heights().datum());
    return feet != 0
        && before.volumes().stream()
            .map(FlightVolume::volume)
            .anyMatch(each ->
                each.heights().floor() + change == volume.heights().floor()
                    && each.heights().ceiling() + change == volume.heights().ceiling()
                    && each.footprint().equals(volume.footprint()));
  }

  private static List<Meeting> meetingsOf(OwnGeometry first, OwnGeometry second) {
    List<Meeting> meetings = new ArrayList<>();
    for (int i = 0; i < first.volumes().size(); i++) {
      for (int j = 0; j < second.volumes().size(); j++) {
        if (first.flown().volumes().get(i).conflictsWith(second.flown().volumes().get(j))) {
          meetings.add(new Meeting(first.volumes().get(i), second.volumes().get(j)));
        }
      }
    }
    return meetings;
  }
}
