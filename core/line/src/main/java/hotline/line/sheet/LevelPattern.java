package hotline.line.sheet;

import hotline.airspace.Cells;
import hotline.airspace.LevelTable;
import hotline.line.terms.Area;
import hotline.line.terms.LevelBand;
import hotline.line.terms.Planning;
import hotline.line.terms.SheetText;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.line.terms.ZoneFields;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A usual division of the levels, from which a draft can begin. A pattern is not a clause: it only
 * proposes values for the fields of a {@link Sheet}, which the parties can then edit.
 */
public enum LevelPattern {
  /** The parties take pairs of levels in turn, so that each has both directions at every height. */
  ALTERNATE,
  /** Each party has one band, and the first party has the lowest. */
  STACKED;

  /** The name under which a draft asks for a pattern. */
  public static final String FIELD = "levels-pattern";

  private static final String SYNTAX = "alternate = FL200-410 = ZONE, stacked = FL200-410 = ZONE";
  private static final String HEIGHT_LIMIT_FIELD = "planning-height-limit";
  private static final LevelBand DEFAULT_RANGE = new LevelBand(200, 410);

  /** Broad flights, and aircraft without RVSM approval, need this distance between the parties. */
  private static final long GAP_MIN_FT = 2_000;

  /**
   * Returns the values that a pattern proposes, by the names of their fields.
   *
   * @param text the pattern, optionally followed by its range of levels and its zone
   * @param terms the draft without the pattern
   * @param rows the draft's rows of levels, of which those in other regions are retained
   */
  static Map<String, List<String>> propose(String text, Terms terms, List<String> rows) {
    String[] parts = SheetText.splitAtEqualsSigns(text, 1, SYNTAX);
    LevelPattern pattern =
        Stream.of(values())
            .filter(each -> each.name().equals(parts[0].toUpperCase(Locale.ROOT)))
            .filter(_ -> parts.length <= 3)
            .findFirst()
            .orElseThrow(() -> new BadInput("clause.error.form", SYNTAX));
    List<LevelBand> range =
        parts.length < 2 || parts[1].isEmpty()
            ? List.of(DEFAULT_RANGE)
            : LevelBand.parseAll(parts[1]);
    if (range.size() != 1) {
      throw new BadInput("clause.error.form", SYNTAX);
    }
    List<String> parties = terms.partyNames();
    long gapFt = Math.max(GAP_MIN_FT, terms.minima().largest().verticalFeet());

    String region = ZoneFields.regionOf(text);
    String name =
        terms.zones().stream()
            .filter(zone -> zone.title().equals(region) && terms.zone(region).isEmpty())
            .map(zone -> zone.zone())
            .findFirst()
            .orElse(region);
    List<Integer> levels = cruisingLevels(range.getFirst(), tableIn(name, terms));
    List<LevelBand> bands = pattern.divide(levels, parties.size(), gapFt);
    if (bands.size() < parties.size()) {
      throw new BadInput("levels.error.range", range.getFirst().toString());
    }
    List<String> proposedRows = new ArrayList<>(rows);
    proposedRows.removeIf(row -> List.of(region, name).contains(ZoneFields.regionOf(row)));
    for (int i = 0; i < parties.size(); i++) {
      int turn = i;
      List<LevelBand> own =
          IntStream.range(0, bands.size())
              .filter(index -> index % parties.size() == turn)
              .mapToObj(bands::get)
              .toList();
      proposedRows.add(ZoneFields.formatRow(parties.get(i), own, name));
    }
    Map<String, List<String>> proposed = new LinkedHashMap<>();
    proposed.put(ZoneFields.LEVELS, proposedRows);
    long limitFt = heightLimitFt(bands, parties.size(), terms.planning());
    if (limitFt > terms.planning().verticalLimitFt()) {
      proposed.put(HEIGHT_LIMIT_FIELD, List.of(SheetText.formatFeet(limitFt)));
    }
    return proposed;
  }

  /** Returns the table of cruising levels in a zone, or else in the area of the terms. */
  private static LevelTable tableIn(String zone, Terms terms) {
    Cells region =
        terms
            .zone(zone)
            .map(Zone::cells)
            .or(() -> terms.area().map(Area::cells))
            .orElse(Cells.WORLD);
    return LevelTable.of(terms.minima(), region::meets);
  }

  /** Returns the levels for instrument flights, whose directions alternate. */
  private static List<Integer> cruisingLevels(LevelBand range, LevelTable table) {
    return IntStream.rangeClosed(range.lowest(), range.highest())
        .filter(level -> table.contains(100L * level))
        .boxed()
        .toList();
  }

  /** Returns ascending bands, which the parties take in turn. */
  private List<LevelBand> divide(List<Integer> levels, int partyCount, long gapFt) {
    if (this == ALTERNATE) {
      return inGroupsOf(2, levels, gapFt);
    }
    for (int size = levels.size(); size >= 2; size--) {
      List<LevelBand> bands = inGroupsOf(size, levels, gapFt);
      if (bands.size() >= partyCount) {
        LevelBand top = new LevelBand(bands.get(partyCount - 1).lowest(), levels.getLast());
        if (levels.size() - levels.indexOf(top.lowest()) >= size) {
          return Stream.concat(bands.stream().limit(partyCount - 1L), Stream.of(top)).toList();
        }
      }
    }
    return List.of();
  }

  private static List<LevelBand> inGroupsOf(int size, List<Integer> levels, long gapFt) {
    List<LevelBand> bands = new ArrayList<>();
    for (int i = 0; i < levels.size(); i++) {
      if (bands.isEmpty() || levels.get(i) * 100L - bands.getLast().ceilingFt() >= gapFt) {
        bands.add(new LevelBand(levels.get(i), levels.get(Math.min(i + size, levels.size()) - 1)));
      }
    }
    return bands;
  }

  /** Returns the move, in whole steps, that takes a flight to its party's next band. */
  private static long heightLimitFt(List<LevelBand> bands, int partyCount, Planning planning) {
    long moveFt = 0;
    for (int i = partyCount; i < bands.size(); i++) {
      LevelBand below = bands.get(i - partyCount);
      LevelBand above = bands.get(i);
      moveFt = Math.max(moveFt, above.floorFt() - below.floorFt());
      moveFt = Math.max(moveFt, above.ceilingFt() - below.ceilingFt());
    }
    return Math.ceilDiv(moveFt, planning.verticalStepFt()) * planning.verticalStepFt();
  }
}
