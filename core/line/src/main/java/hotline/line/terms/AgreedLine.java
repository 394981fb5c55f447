package hotline.line.terms;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedDuration;
import hotline.airspace.typed.TypedHeight;
import hotline.line.base.Codecs;
import hotline.line.base.Coded;
import hotline.line.base.GeometryCodecs;
import hotline.line.base.QuantityFormat;
import hotline.line.base.Require;
import hotline.line.body.Kind;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A geographical boundary that flights may cross only with advance notice, or a corridor to fly
 * along. It guides officers and is shown on the screens, but the rules never refuse a statement
 * because of it.
 *
 * @param title the display name
 * @param points the vertices, from start to end
 * @param widthMm the total width, at most 200 km; must be positive for a corridor
 * @param band the heights to which it applies, or empty for all
 * @param left the party whose side is on the left when going from the first point to the last
 * @param right the party whose side is on the right
 * @param crossingLeadUs how long in advance a crossing must be declared
 */
public record AgreedLine(
    String name,
    String title,
    Sort sort,
    List<Position> points,
    long widthMm,
    Optional<HeightBand> band,
    Optional<String> left,
    Optional<String> right,
    long crossingLeadUs) {
  /** The maximum number of points that define a boundary or corridor. */
  public static final int POINTS_MAX = 64;

  private static final int POINTS_MIN = 2;
  private static final long WIDTH_MAX_MM = 200_000_000;
  private static final long CROSSING_LEAD_TIME_MAX_US = 7 * 86_400_000_000L;

  private static final String SHEET_SYNTAX =
      "NAME = TITLE = line or corridor = POINT; POINT… = width 5 NM = FL100 to FL200"
          + " = left PARTY = right PARTY = ahead 30 min";

  private static final Codec<AgreedLine> CODEC =
      RecordCodec.of(
              key(0, "name", NAME, AgreedLine::name),
              key(1, "title", Codecs.TITLE, AgreedLine::title),
              key(2, "sort", Codecs.byNumericCode(Sort.values()), AgreedLine::sort),
              key(
                  3,
                  "points",
                  GeometryCodecs.POSITION.documentedAs("position").list(POINTS_MIN, POINTS_MAX),
                  AgreedLine::points),
              key(4, "widthMm", Codecs.NON_NEGATIVE_INTEGER, AgreedLine::widthMm),
              key(5, "band", GeometryCodecs.BAND.nullable(), AgreedLine::band),
              key(
                  6,
                  "sides",
                  NAME.nullable().list(2, 2).documentedAs(" [left?, right?]"),
                  line -> List.of(line.left(), line.right())),
              key(7, "crossingLeadUs", Codecs.NON_NEGATIVE_INTEGER, AgreedLine::crossingLeadUs),
              (name, title, sort, points, widthMm, band, partiesWithSides, leadUs) ->
                  new AgreedLine(
                      name,
                      title,
                      sort,
                      points,
                      widthMm,
                      band,
                      partiesWithSides.getFirst(),
                      partiesWithSides.getLast(),
                      leadUs))
          .inArray();

  public static final Clause<List<AgreedLine>> CLAUSE =
      Clause.ofItems(
              17,
              "lines",
              CODEC,
              32,
              SheetBinding.valueList(
                  Sentence.of("clause.form.lines", SHEET_SYNTAX),
                  AgreedLine::toSheetText,
                  AgreedLine::parse),
              AgreedLine::name,
              AgreedLine::describe)
          .withParagraphs((lines, _) -> lines.stream().map(AgreedLine::toParagraph).toList())
          .withValidator((lines, terms) ->
              lines.stream()
                  .flatMap(AgreedLine::partiesOnEitherSide)
                  .forEach(party -> PartyClauses.requireParty(terms, party)))
          .withAffectedKinds(Kind.NOTICE, Kind.NOTICE_STATE);

  public enum Sort implements Coded {
    LINE(0, "line"),
    CORRIDOR(1, "corridor");

    private final int code;
    private final String keyword;

    Sort(int code, String keyword) {
      this.code = code;
      this.keyword = keyword;
    }

    @Override
    public int code() {
      return code;
    }

    public String keyword() {
      return keyword;
    }
  }

  /** Checks the title, points, width, lead time and sides of the boundary or corridor. */
  public AgreedLine {
    points = List.copyOf(points);
    Require.nonBlankTitle(title);
    Require.sizeBetween(points, POINTS_MIN, POINTS_MAX, Clause.label("line-points"));
    Require.that(hasDistinctConsecutivePoints(points), "clause.error.legs", name);
    Unit.DISTANCE.requireInRange("line-width", widthMm, 0, WIDTH_MAX_MM);
    Require.that(sort == Sort.LINE || widthMm > 0, "clause.error.width", name);
    Unit.DURATION.requireInRange("line-lead", crossingLeadUs, 0, CROSSING_LEAD_TIME_MAX_US);
    Require.that(left.isEmpty() || !left.equals(right), "clause.error.sides", name);
  }

  private static boolean hasDistinctConsecutivePoints(List<Position> points) {
    return IntStream.range(1, points.size())
        .noneMatch(i -> points.get(i).equals(points.get(i - 1)));
  }

  /**
   * Returns the parties to which the left and right sides of the boundary or corridor belong, if
   * any.
   */
  Stream<String> partiesOnEitherSide() {
    return Stream.concat(left.stream(), right.stream());
  }

  private Clause.Paragraph toParagraph() {
    return new Clause.Paragraph(0, Clause.heading(sort.keyword(), name), describe());
  }

  private List<Sentence> describe() {
    List<Sentence> facts = new ArrayList<>();
    facts.add(Sentence.of("clause.text.line", title, QuantityFormat.formatPositions(points)));
    if (widthMm > 0) {
      facts.add(Sentence.of("clause.text.line-width", Unit.DISTANCE.format(widthMm)));
    }
    band.ifPresent(heights ->
        facts.add(Sentence.of("clause.text.line-band", QuantityFormat.formatHeights(heights))));
    left.ifPresent(party -> facts.add(Sentence.of("clause.text.line-left", party)));
    right.ifPresent(party -> facts.add(Sentence.of("clause.text.line-right", party)));
    facts.add(Sentence.of("clause.text.line-lead", Unit.DURATION.format(crossingLeadUs)));
    return facts;
  }

  private String toSheetText() {
    List<String> parts = new ArrayList<>();
    parts.add(name);
    parts.add(title);
    parts.add(sort.keyword());
    parts.add(QuantityFormat.formatPositions(points));
    if (widthMm > 0) {
      parts.add("width " + QuantityFormat.formatDistance(widthMm));
    }
    band.ifPresent(band ->
        parts.add(
            TypedHeight.write(band.datum(), band.floor())
                + " to "
                + TypedHeight.write(band.datum(), band.ceiling())));
    left.ifPresent(party -> parts.add("left " + party));
    right.ifPresent(party -> parts.add("right " + party));
    parts.add("ahead " + QuantityFormat.formatDuration(crossingLeadUs));
    return String.join(" = ", parts);
  }

  private static AgreedLine parse(String text) {
    String[] parts = SheetText.splitAtEqualsSigns(text, 4, SHEET_SYNTAX);
    Sort sort =
        Arrays.stream(Sort.values())
            .filter(each -> each.keyword().equals(parts[2]))
            .findFirst()
            .orElseThrow(() -> new BadInput("clause.error.none-of", parts[2], "line, corridor"));
    long widthMm = 0;
    long leadUs = 0;
    Optional<HeightBand> band = Optional.empty();
    Optional<String> left = Optional.empty();
    Optional<String> right = Optional.empty();
    for (String part : Arrays.asList(parts).subList(4, parts.length)) {
      String[] words = part.split(" ", 2);
      String rest = words.length == 2 ? words[1].strip() : "";
      switch (words[0]) {
        case "width" -> widthMm = TypedDistance.mm(rest);
        case "ahead" -> leadUs = TypedDuration.us(rest);
        case "left" -> left = Optional.of(SheetText.parseName(rest));
        case "right" -> right = Optional.of(SheetText.parseName(rest));
        default -> band = Optional.of(parseHeightBand(part));
      }
    }
    List<Position> points = SheetText.parsePositions(parts[3]);
    return new AgreedLine(
        SheetText.parseName(parts[0]),
        SheetText.parseTitle(parts[1]),
        sort,
        points,
        widthMm,
        band,
        left,
        right,
        leadUs);
  }

  private static HeightBand parseHeightBand(String text) {
    String[] ends = text.split(" to ", -1);
    if (ends.length == 2) {
      return TypedHeight.exactBand(ends[0], ends[1]);
    }
    throw new BadInput(
        "clause.error.none-of",
        text,
        "width 5 NM, FL100 to FL200, 300 m W84 to 900 m W84, left PARTY, right PARTY, ahead 30"
            + " min");
  }
}
