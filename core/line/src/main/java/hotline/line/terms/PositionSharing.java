package hotline.line.terms;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.line.base.QuantityFormat;
import hotline.line.base.Require;
import hotline.line.base.RulesVersion;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.Sentence;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An agreement that one party sends the positions of its active flights to one other party. The
 * positions travel directly between the two nodes, and never enter the record.
 *
 * @param categories the categories of the flights whose positions are sent
 * @param intervalUs the time between two batches. It is at most 10 s, because a position cannot be
 *     used for a prediction once it is 15 s old.
 * @param near how close to the receiver's flights an aircraft must be; empty if it is always sent
 * @param whileSuspended whether sending continues while either party has suspended the line
 */
public record PositionSharing(
    String from,
    String to,
    List<String> categories,
    long intervalUs,
    Optional<Near> near,
    boolean whileSuspended) {
  /** The oldest rules under which terms may contain this clause. */
  public static final RulesVersion FIRST_RULES = RulesVersion.THREE;

  private static final String CLAUSE_NAME = "shared-positions";
  private static final String SYNTAX = "FROM = TO = CATEGORY, … = 4 s = 15 NM; 3000 ft = pause";
  private static final String ALWAYS = "always";
  private static final String CONTINUE = "continue";
  private static final String PAUSE = "pause";
  private static final int AGREEMENTS_MAX = 90;
  private static final int CATEGORIES_MAX = 32;

  /** The greatest horizontal and vertical distance from the recorded extents of a flight. */
  public record Near(long distanceMm, long heightFt) {
    private static final long NAUTICAL_MILE_MM = 1_852_000;

    private static final Codec<Near> CODEC =
        RecordCodec.of(
                key(0, "distance/mm", Codecs.NON_NEGATIVE_INTEGER, Near::distanceMm),
                key(1, "height/ft", Codecs.NON_NEGATIVE_INTEGER, Near::heightFt),
                Near::new)
            .inArray();

    public Near {
      Unit.DISTANCE.requireInRange(
          CLAUSE_NAME, distanceMm, NAUTICAL_MILE_MM, 200 * NAUTICAL_MILE_MM);
      Unit.FEET.requireInRange(CLAUSE_NAME, heightFt, 100, 100_000);
    }
  }

  private static final Codec<PositionSharing> CODEC =
      RecordCodec.of(
              key(0, "from", NAME, PositionSharing::from),
              key(1, "to", NAME, PositionSharing::to),
              key(2, "categories", NAME.list(1, CATEGORIES_MAX), PositionSharing::categories),
              key(3, "interval/µs", Codecs.NON_NEGATIVE_INTEGER, PositionSharing::intervalUs),
              key(4, "near", Near.CODEC.nullable(), PositionSharing::near),
              key(5, "whileSuspended", Codec.BOOL, PositionSharing::whileSuspended),
              PositionSharing::new)
          .inArray();

  /** The clause that lists the agreements, at most one for each sender and receiver. */
  public static final Clause<List<PositionSharing>> CLAUSE =
      new Clause<>(
              29,
              CLAUSE_NAME,
              CODEC.list(0, AGREEMENTS_MAX),
              SheetBinding.<PositionSharing>valueList(
                  Sentence.of("clause.form.shared-positions", SYNTAX, ALWAYS, PAUSE, CONTINUE),
                  PositionSharing::format,
                  PositionSharing::parse))
          .withInitialValue(List.of())
          .omittedByDefault()
          .withValidator(PositionSharing::validate)
          .withParagraphs((all, _) ->
              all.stream()
                  .map(each ->
                      new Clause.Paragraph(
                          0, Clause.heading(CLAUSE_NAME, each.from, each.to), each.describe()))
                  .toList());

  public PositionSharing {
    categories = List.copyOf(categories);
    Require.that(!from.equals(to), "clause.error.twice", from);
    Require.sizeBetween(categories, 1, CATEGORIES_MAX, Clause.label("categories"));
    Require.distinctNames(categories);
    Unit.DURATION.requireInRange(CLAUSE_NAME, intervalUs, Unit.SECOND_US, 10 * Unit.SECOND_US);
  }

  /** Returns the agreement under which one party sends to another, if the terms contain one. */
  public static Optional<PositionSharing> between(Terms terms, String from, String to) {
    return terms.get(CLAUSE).stream()
        .filter(each -> each.from.equals(from) && each.to.equals(to))
        .findFirst();
  }

  private static void validate(List<PositionSharing> all, Terms terms) {
    Require.sizeBetween(all, 0, AGREEMENTS_MAX, Clause.label(CLAUSE_NAME));
    Set<List<String>> pairs = new HashSet<>();
    for (PositionSharing each : all) {
      PartyClauses.requireParty(terms, each.from);
      PartyClauses.requireParty(terms, each.to);
      Require.that(
          pairs.add(List.of(each.from, each.to)), "clause.error.shared-twice", each.from, each.to);
      for (String category : each.categories) {
        Require.that(
            terms.categories().contains(category),
            "clause.error.none-of",
            category,
            terms.categories());
      }
    }
  }

  /** Describes what is sent, how often and when. */
  public Sentence describe() {
    Sentence interval = Unit.DURATION.format(intervalUs);
    Sentence suspension =
        Sentence.of(whileSuspended ? "clause.text.shared-continues" : "clause.text.shared-pauses");
    return near.map(scope ->
            Sentence.of(
                "clause.text.shared-near",
                categories,
                interval,
                Unit.DISTANCE.format(scope.distanceMm()),
                Unit.FEET.format(scope.heightFt()),
                suspension))
        .orElseGet(
            () -> Sentence.of("clause.text.shared-always", categories, interval, suspension));
  }

  private String format() {
    return String.join(
        " = ",
        from,
        to,
        String.join(", ", categories),
        QuantityFormat.formatDuration(intervalUs),
        near.map(scope ->
                QuantityFormat.formatDistance(scope.distanceMm())
                    + "; "
                    + SheetText.formatFeet(scope.heightFt()))
            .orElse(ALWAYS),
        whileSuspended ? CONTINUE : PAUSE);
  }

  private static PositionSharing parse(String text) {
    String[] parts = SheetText.splitIntoExactPartCount(text, 6, SYNTAX);
    Require.that(
        parts[5].equals(PAUSE) || parts[5].equals(CONTINUE),
        "clause.error.none-of",
        parts[5],
        PAUSE + ", " + CONTINUE);
    return new PositionSharing(
        SheetText.parseName(parts[0]),
        SheetText.parseName(parts[1]),
        Stream.of(parts[2].split(",", -1)).map(String::strip).map(SheetText::parseName).toList(),
        Unit.DURATION.parser().applyAsLong(parts[3]),
        parts[4].equals(ALWAYS) ? Optional.empty() : Optional.of(parseNear(parts[4])),
        parts[5].equals(CONTINUE));
  }

  private static Near parseNear(String text) {
    String[] parts = text.split(";", -1);
    Require.that(parts.length == 2, "clause.error.form", SYNTAX);
    return new Near(
        Unit.DISTANCE.parser().applyAsLong(parts[0].strip()),
        Unit.FEET.parser().applyAsLong(parts[1].strip()));
  }
}
