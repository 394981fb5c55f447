package hotline.node.service.common;

import hotline.alarms.TitleNames;
import hotline.api.input.FieldReader;
import hotline.flight.AllocationCheck;
import hotline.flight.FlownRoute;
import hotline.flight.Heights;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.List;

/** Describes the result of a {@link AllocationCheck} for an officer. */
public final class LevelWarnings {
  private static final int INTRUSIONS_NAMED_MAX = 4;

  private LevelWarnings() {}

  /**
   * Checks and describes the whole of a flight of the given party.
   *
   * @return {@link Sentence#EMPTY} if the flight is known to keep out of other parties' levels
   */
  public static Sentence of(FlownRoute route, String party, Terms terms) {
    return describe(AllocationCheck.of(route, party, LevelAllocation.of(terms), Long.MIN_VALUE));
  }

  /** Names the first intrusions with the nearest own level of each, and says what is not known. */
  public static Sentence describe(AllocationCheck check) {
    List<AllocationCheck.Intrusion> intrusions = check.intrusions();
    Sentence words = Sentence.EMPTY;
    for (AllocationCheck.Intrusion each :
        intrusions.stream().limit(INTRUSIONS_NAMED_MAX).toList()) {
      words = words.followedBy(describe(each));
    }
    if (intrusions.size() > INTRUSIONS_NAMED_MAX) {
      words =
          words.followedBy(Sentence.of("own-level.more", intrusions.size() - INTRUSIONS_NAMED_MAX));
    }
    return check.isKnown() ? words : words.followedBy(Sentence.of("own-level.not-known"));
  }

  private static Sentence describe(AllocationCheck.Intrusion intrusion) {
    Sentence finding =
        Sentence.of(
            intrusion.isWhole() ? "own-level.intrudes" : "own-level.band",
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
