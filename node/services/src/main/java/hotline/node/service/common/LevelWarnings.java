package hotline.node.service.common;

import hotline.airspace.Datum;
import hotline.alarms.TitleNames;
import hotline.api.input.FieldReader;
import hotline.flight.AllocationCheck;
import hotline.flight.FlownRoute;
import hotline.flight.Heights;
import hotline.flight.TerrainCheck;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.Terms;
import hotline.node.message.PlaceText;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Describes the results of an {@link AllocationCheck} and a {@link TerrainCheck} for an officer.
 */
public final class LevelWarnings {
  private static final int NAMED_MAX = 4;

  private LevelWarnings() {}

  /**
   * Checks and describes the whole of a flight of this node's party.
   *
   * @return {@link Sentence#EMPTY} if the flight is known to keep out of other parties' levels, and
   *     no terrain is known to be above it
   */
  public static Sentence of(FlownRoute route, ViewContext context, Terms terms) {
    TerrainCheck terrain =
        TerrainCheck.of(route, context.surface(), terms.separation().datumMarginFt());
    AllocationCheck check =
        AllocationCheck.of(route, context.party(), LevelAllocation.of(terms), Long.MIN_VALUE);
    return describe(terrain, terms).followedBy(describe(check, terrain));
  }

  /** Names the first obstructions of a route, or returns {@link Sentence#EMPTY} if it has none. */
  public static Sentence describe(TerrainCheck terrain, Terms terms) {
    return describeFirst(terrain.obstructions(), each -> describe(each, terms));
  }

  private static Sentence describe(TerrainCheck.Obstruction obstruction, Terms terms) {
    Sentence place = PlaceText.describePosition(obstruction.place(), Optional.of(terms)).text();
    Heights heights = obstruction.heights();
    return heights.datum() == Datum.STANDARD_PRESSURE
        ? Sentence.of("terrain.above.level", obstruction.groundFeet(), place, format(heights, 0))
        : Sentence.of("terrain.above.altitude", obstruction.groundFeet(), place);
  }

  /** Names the first intrusions with the nearest own level of each, and says what is not known. */
  public static Sentence describe(AllocationCheck check, TerrainCheck terrain) {
    Sentence words = describeFirst(check.intrusions(terrain), LevelWarnings::describe);
    return check.isKnown() ? words : words.followedBy(Sentence.of("own-level.not-known"));
  }

  private static <T> Sentence describeFirst(List<T> findings, Function<T, Sentence> describer) {
    Sentence words =
        findings.stream()
            .limit(NAMED_MAX)
            .map(describer)
            .reduce(Sentence.EMPTY, Sentence::followedBy);
    return findings.size() > NAMED_MAX
        ? words.followedBy(Sentence.of("own-level.more", findings.size() - NAMED_MAX))
        : words;
  }

  private static Sentence describe(AllocationCheck.Intrusion intrusion) {
    String partlyKey = intrusion.isStay() ? "own-level.stay" : "own-level.band";
    Sentence finding =
        Sentence.of(
            intrusion.isWhole() ? "own-level.intrudes" : partlyKey,
            format(intrusion.heights(), 0),
            TitleNames.party(intrusion.owner()));
    if (intrusion.ownLevelChangeFeet().isEmpty()) {
      return finding;
    }
    String nearest = format(intrusion.heights(), intrusion.ownLevelChangeFeet().getAsLong());
    return finding.followedBy(
        switch (intrusion.direction()) {
          case EAST -> Sentence.of("own-level.nearest.east", nearest);
          case WEST -> Sentence.of("own-level.nearest.west", nearest);
          case NONE -> Sentence.of("own-level.nearest", nearest);
        });
  }

  /** Formats a level or a band of pressure altitudes after a change of level. */
  public static String format(Heights heights, long changeFeet) {
    String floor = FieldReader.formatLevel(heights.datum(), heights.floor() + changeFeet);
    return heights.floor() == heights.ceiling()
        ? floor
        : floor + "–" + FieldReader.formatLevel(heights.datum(), heights.ceiling() + changeFeet);
  }
}
