package hotline.node.service.terms;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.FieldReader;
import hotline.api.input.PlaceReader;
import hotline.api.query.TermsSheetApi;
import hotline.api.request.TermsRequest;
import hotline.atlas.WorldGazetteer;
import hotline.formats.SimplifiedLine;
import hotline.line.base.QuantityFormat;
import hotline.line.sheet.Sheet;
import hotline.line.sheet.SheetResult;
import hotline.line.terms.AgreedLine;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Terms;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prepares the agreed lines of one draft of the terms, for the console and the command line alike.
 * It simplifies a line that has too many points, and describes where each new line and its sides
 * lie. It also reports what a pattern of levels has changed. This class is not thread-safe.
 */
public final class DraftedLines {
  private static final String CLAUSE = "lines";
  private static final int POSITIONS_PART = 3;
  private static final List<String> DIRECTIONS =
      List.of("n", "ne", "e", "se", "s", "sw", "w", "nw");

  /** A line that is at least this far from all other places of the terms may be misplaced. */
  private static final long REMOTE_MM = 100 * TypedDistance.NAUTICAL_MILE_MM;

  private final PlaceReader places =
      new FieldReader(
              new InputReader(0, List.of(), 1_000).withGazetteer(WorldGazetteer.INSTANCE), _ -> {})
          .placeReader();
  private final Function<String, Optional<byte[]>> files;
  private final List<Sentence> notes = new ArrayList<>();
  private final List<TermsRequest.SheetClause> valuesOfPattern = new ArrayList<>();
  private final Map<String, Sentence> simplificationByName = new HashMap<>();
  private final Set<String> namesWithoutHemispheres = new HashSet<>();

  /** Creates a draft in which {@code files} reads a file that is named in place of positions. */
  public DraftedLines(Function<String, Optional<byte[]>> files) {
    this.files = files;
  }

  /** Works like {@link Sheet#buildTerms}, and collects the {@link #notes}. */
  public SheetResult buildTerms(Sheet sheet, Map<String, List<String>> entered, long nowUs) {
    try {
      Map<String, List<String>> values = new LinkedHashMap<>(entered);
      values.computeIfPresent(CLAUSE, (_, rows) -> rows.stream().map(this::prepare).toList());
      SheetResult result = sheet.buildTerms(values, nowUs);
      if (result instanceof SheetResult.Valid(Terms terms)) {
        terms.agreedLines().stream()
            .filter(each -> !sheet.initialTerms().agreedLines().contains(each))
            .forEach(each -> review(each, terms));
        sheet
            .valuesOfPattern(values, nowUs)
            .forEach((name, rows) -> valuesOfPattern.add(new TermsRequest.SheetClause(name, rows)));
        reviewLevels(sheet.initialTerms(), terms);
      }
      return result;
    } catch (BadInput e) {
      return new SheetResult.Invalid(
          List.of(
              new SheetResult.FieldError(
                  CLAUSE, sheet.clause(CLAUSE).orElseThrow().number(), e.sentence())));
    }
  }

  /** Returns what the user should check about the new and changed lines and levels. */
  public List<Sentence> notes() {
    return List.copyOf(notes);
  }

  /** Returns the values that a pattern of levels has given to the clauses. */
  List<TermsRequest.SheetClause> valuesOfPattern() {
    return List.copyOf(valuesOfPattern);
  }

  private void reviewLevels(Terms before, Terms terms) {
    long limitFt = terms.planning().verticalLimitFt();
    if (limitFt > before.planning().verticalLimitFt() && !LevelAllocation.of(terms).isEmpty()) {
      notes.add(Sentence.of("levels.enquiries-widen", limitFt));
    }
  }

  boolean hasSimplified() {
    return !simplificationByName.isEmpty();
  }

  static TermsSheetApi.LinePoints simplify(List<Position> points) {
    SimplifiedLine line = SimplifiedLine.of(points, AgreedLine.POINTS_MAX);
    return new TermsSheetApi.LinePoints(
        QuantityFormat.formatPositions(line.points()),
        Sentence.of(
            "terms.line.simplified",
            line.points().size(),
            points.size(),
            Math.ceilDiv(line.deviationMm(), 1_000)));
  }

  private String prepare(String row) {
    String[] parts = row.split("=", -1);
    if (parts.length <= POSITIONS_PART) {
      return row;
    }
    String positions = parts[POSITIONS_PART].strip();
    if (positions.chars().noneMatch(Character::isLetter)) {
      namesWithoutHemispheres.add(parts[0].strip());
    }
    List<String> typed = List.of(positions.split(";", -1));
    Optional<List<Position>> points =
        typed.size() > AgreedLine.POINTS_MAX
            ? Optional.of(typed.stream().map(TypedPosition::position).toList())
            : files.apply(positions).map(SimplifiedLine::readFile);
    points
        .map(DraftedLines::simplify)
        .ifPresent(line -> {
          parts[POSITIONS_PART] = " " + line.positions() + " ";
          simplificationByName.put(parts[0].strip(), line.note());
        });
    return String.join("=", parts);
  }

  private void review(AgreedLine line, Terms terms) {
    notes.add(
        Sentence.of(
            "terms.line.course",
            line.title(),
            describe(line.points().getFirst()),
            describe(line.points().getLast())));
    notes.add(describeSides(line));
    Optional.ofNullable(simplificationByName.get(line.name())).ifPresent(notes::add);
    if (namesWithoutHemispheres.contains(line.name())
        && line.points().stream()
            .allMatch(each -> Math.abs(each.lngNanodegrees()) <= Position.LAT_MAX_NANODEGREES)) {
      List<Position> swapped =
          line.points().stream()
              .map(each -> new Position(each.lngNanodegrees(), each.latNanodegrees()))
              .toList();
      Sentence doubt =
          Sentence.of(
              "terms.line.order", describe(line.points().getFirst()), describe(swapped.getFirst()));
      if (!isNearOtherPlaces(line.points(), terms) && isNearOtherPlaces(swapped, terms)) {
        throw new BadInput("clause.error.in", line.title(), doubt);
      }
      notes.add(doubt);
    }
  }

  private static boolean isNearOtherPlaces(List<Position> points, Terms terms) {
    return Stream.of(
            terms.referencePoints().stream().map(ReferencePoint::position),
            terms.regions().stream().flatMap(each -> each.outline().stream()),
            terms.area().stream().flatMap(each -> each.outline().stream()))
        .flatMap(Function.identity())
        .anyMatch(place -> points.stream().anyMatch(each -> each.distanceMm(place) < REMOTE_MM));
  }

  /** Describes the sides at the leg that best follows the whole line, which may meander. */
  private Sentence describeSides(AgreedLine line) {
    List<Position> points = line.points();
    long course = points.getFirst().initialBearingMillidegrees(points.getLast());
    IntToLongFunction bearing = i -> points.get(i).initialBearingMillidegrees(points.get(i + 1));
    int leg =
        IntStream.range(0, points.size() - 1)
            .boxed()
            .max(
                Comparator.comparingDouble(
                    i -> Math.cos(Math.toRadians((bearing.applyAsLong(i) - course) / 1e3))))
            .orElseThrow();
    long ahead = bearing.applyAsLong(leg);
    Position middle =
        points.get(leg).toward(ahead, points.get(leg).distanceMm(points.get(leg + 1)) / 2);
    return Sentence.of(
        "terms.line.sides",
        line.left().orElse("–"),
        direction(ahead - 90_000),
        line.right().orElse("–"),
        direction(ahead + 90_000),
        describe(middle));
  }

  private static Sentence direction(long millidegrees) {
    return Sentence.displayNameOf(
        "terms.line.towards",
        DIRECTIONS.get(Math.floorMod(Math.round(millidegrees / 45e3), DIRECTIONS.size())));
  }

  private Sentence describe(Position at) {
    return places.describePosition(at.latNanodegrees(), at.lngNanodegrees());
  }
}
