package hotline.spreadsheet;

import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedHeight;
import hotline.spreadsheet.Answers.Source;
import hotline.spreadsheet.Answers.Statement;
import hotline.spreadsheet.Answers.Statements;
import hotline.spreadsheet.Titles.Subject;
import hotline.spreadsheet.layout.Heading;
import hotline.spreadsheet.layout.Term;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the heights and the radius of one row, and completes their units. */
final class RowHeights {
  /** The floor and the ceiling. They are equal if the row gives only a level. */
  record Band(String floor, String ceiling, boolean isSingleLevel) {}

  /** Something that a number needs in order to be a height or a radius. */
  private enum Qualifier {
    HEIGHT_UNIT("height-unit", Subject.HEIGHT_UNIT, "ft m FL"),
    REFERENCE("height-reference", Subject.HEIGHT_REFERENCE, "AMSL AGL STD"),
    RADIUS_UNIT("radius-unit", Subject.RADIUS_UNIT, "NM km m");

    private final String setting;
    private final Subject subject;
    private final String choices;

    Qualifier(String setting, Subject subject, String choices) {
      this.setting = setting;
      this.subject = subject;
      this.choices = choices;
    }

    Set<String> namedBy(Set<Term> terms) {
      Map<Term, String> names =
          switch (this) {
            case HEIGHT_UNIT -> Titles.HEIGHT_UNITS;
            case REFERENCE -> Titles.REFERENCES;
            case RADIUS_UNIT -> Titles.RADIUS_UNITS;
          };
      return terms.stream()
          .filter(names::containsKey)
          .map(names::get)
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  private static final Pattern AMBIGUOUS_NUMBER_PATTERN =
      Pattern.compile("(?<![\\d.,])(?!0\\.)(\\d{1,3})([.,])(\\d{3})(?![\\d.,])");
  private static final Pattern QUANTITY_PATTERN =
      Pattern.compile(
          "(?iuU)(?<number>[-+]?[\\d.,' ]*\\d) ?(?<unit>ft|feet|m|met(?:re|er)s?|м|фт|م|متر|قدم|nm|km|км|كم)?"
              + "(?: ?\\(?(?<reference>(?<=[ (t])msl|amsl|asl|agl|std)\\)?)?");
  private static final Pattern RANGE_PATTERN =
      Pattern.compile("(?iu)(.*?[\\p{L}\\d)]) ?(?:[-–—/]|\\.\\.\\.?| to | до ) ?([\\p{L}\\d].*)");
  private static final Pattern SURFACE_PATTERN =
      Pattern.compile("земля|поверхность|yer|zemin|(?:سطح )?الارض");

  private final RowCells cells;

  /** The units that were applied to the heights of this row. */
  private final List<Statement> units = new ArrayList<>();

  RowHeights(RowCells cells) {
    this.cells = cells;
  }

  /** Reads the band, or records the errors and returns empty. */
  Optional<Band> readBand() {
    List<String> filled = List.of("floor", "ceiling", "level").stream().filter(cells::has).toList();
    Optional<Band> band;
    if (filled.size() == 1 && (filled.contains("level") || isRange(filled.getFirst()))) {
      band = cells.attempt(filled.getFirst(), () -> readCell(filled.getFirst()));
    } else if (Stream.of("floor", "ceiling", "level").noneMatch(cells.columns::has)) {
      band = cells.attempt("floor", this::answeredBand);
    } else {
      Optional<String> floor = cells.attempt("floor", () -> readLimit("floor", Band::floor));
      Optional<String> ceiling =
          cells.attempt("ceiling", () -> readLimit("ceiling", Band::ceiling));
      band = floor.flatMap(low -> ceiling.map(high -> new Band(low, high, false)));
      if (band.isPresent() && cells.has("level")) {
        Band limits = band.get();
        cells.attempt("level", () -> readCell("level")).ifPresent(at -> checkWithin(at, limits));
      }
    }
    return band;
  }

  /** Reads the floor or the ceiling. If the table has only the other one, the officer gives it. */
  private String readLimit(String field, Function<Band, String> limit) {
    boolean isMissing =
        !cells.columns.has(field) && cells.has(field.equals("floor") ? "ceiling" : "floor");
    return isMissing ? limit.apply(answeredBand()) : height(field, cells.required(field));
  }

  private Band answeredBand() {
    String text = MissingValues.of(cells.answers).heights();
    if (text.isEmpty()) {
      throw MissingValues.ask(cells.answers);
    }
    try {
      return parse("", text);
    } catch (BadInput e) {
      throw MissingValues.askAgain(cells.answers, e);
    }
  }

  /**
   * Returns the radius that the officer gives to the rows of a table without a column for it, or
   * the empty string. Only a centre needs one; a route without one is flown along its line.
   */
  String answeredRadius(RowPlaces.Place place) {
    boolean isCentre =
        !place.isRoute()
            && place.points().size() == 1
            && Typed.of(() -> cells.input.position(place.points().getFirst()))
                .asOptional()
                .isPresent();
    String radius = MissingValues.of(cells.answers).radius();
    if (isCentre && radius.isEmpty()) {
      throw MissingValues.ask(cells.answers);
    }
    if (radius.isEmpty() || !(isCentre || place.isRoute())) {
      return "";
    }
    try {
      long _ = TypedDistance.mm(radius);
      return radius;
    } catch (BadInput e) {
      throw MissingValues.askAgain(cells.answers, e);
    }
  }

  private boolean isRange(String field) {
    var cell = cells.cell(field);
    return cell != null && RANGE_PATTERN.matcher(RowCells.shorten(cell.text())).matches();
  }

  /** Reads a cell with a single level, or with a range such as {@code FL050-FL080}. */
  private Band readCell(String field) {
    return parse(field, cells.text(field));
  }

  private Band parse(String field, String text) {
    Matcher range = RANGE_PATTERN.matcher(text);
    if (!RANGE_PATTERN.matcher(RowCells.shorten(text)).matches() || !range.matches()) {
      String level = height(field, text);
      return new Band(level, level, true);
    }
    String low = range.group(1);
    String high = range.group(2);
    Matcher lower = QUANTITY_PATTERN.matcher(low);
    Matcher upper = QUANTITY_PATTERN.matcher(high);
    if (lower.matches() && upper.matches() && lower.group("reference") == null) {
      // In "500-1500 ft AGL", the unit and the reference apply to both numbers.
      int shared = lower.group("unit") == null ? upper.end("number") : upper.start("reference");
      low += shared < 0 ? "" : " " + high.substring(shared).strip();
    } else if (low.matches("(?i)FL ?\\d+") && high.matches("\\d{1,3}")) {
      high = "FL" + high;
    }
    return new Band(height(field, low.strip()), height(field, high), false);
  }

  private String height(String field, String written) {
    String text = resolveDecimalMark(written).replaceFirst("(?iu)^ЭШ", "FL");
    Matcher quantity = QUANTITY_PATTERN.matcher(text);
    String height = SURFACE_PATTERN.matcher(Words.fold(text)).matches() ? "GND" : text;
    if (quantity.matches()) {
      String number = quantity.group("number");
      String unit = qualify(field, Qualifier.HEIGHT_UNIT, quantity.group("unit"));
      height =
          unit.equals("FL") && quantity.group("reference") == null
              ? unit + number
              : number
                  + " "
                  + unit
                  + " "
                  + qualify(field, Qualifier.REFERENCE, quantity.group("reference"));
    }
    var _ = cells.input.height(height);
    return height;
  }

  /** Returns the radius with its unit, or the empty string if the row has none. */
  String readRadius() {
    if (!cells.has("radius")) {
      return "";
    }
    String radius = resolveDecimalMark(cells.text("radius"));
    Matcher quantity = QUANTITY_PATTERN.matcher(radius);
    if (quantity.matches() && quantity.group("reference") == null) {
      radius =
          quantity.group("number")
              + " "
              + qualify("radius", Qualifier.RADIUS_UNIT, quantity.group("unit"));
    }
    long _ = TypedDistance.mm(radius);
    return radius;
  }

  private String resolveDecimalMark(String text) {
    return AMBIGUOUS_NUMBER_PATTERN
        .matcher(text)
        .replaceAll(found -> {
          String mark = cells.answers.require("decimal-mark", List.of(".", ","));
          return found.group(2).equals(mark) ? "$1.$30" : "$1$3";
        });
  }

  /** Returns the unit or reference of a number, on which all sources must agree. */
  private String qualify(String field, Qualifier qualifier, @Nullable String written) {
    Set<String> ofCell =
        written == null ? Set.of() : qualifier.namedBy(Heading.of(written).terms());
    if (written != null && ofCell.isEmpty()) {
      return written;
    }
    String suffix = cells.text(field + "-unit") + " " + cells.text(field + "-reference");
    Set<Term> suffixTerms = suffix.isBlank() ? Set.of() : Heading.of(suffix).terms();
    if (suffixTerms.contains(Term.UNKNOWN) || suffixTerms.contains(Term.NUMBER)) {
      throw new BadInput("spreadsheet.unknown-unit");
    }
    Set<Term> heading = cells.columns.meaningOf(cells.columns.column(field)).terms();
    // A number in a heading may scale the unit, as in "x100 ft".
    Set<String> ofHeading = qualifier.namedBy(heading.contains(Term.NUMBER) ? Set.of() : heading);
    Set<String> ofTitle = cells.titles.on(qualifier.subject);
    // A column of flight levels may also contain altitudes, which then have their own unit.
    Set<String> levels = written == null ? Set.of() : Set.of("FL");
    Statements stated =
        new Statements()
            .add(Source.CELL, ofCell)
            .add(Source.COLUMN, qualifier.namedBy(suffixTerms))
            .add(Source.HEADING, ofHeading.equals(levels) ? Set.of() : ofHeading)
            .add(Source.TITLE, ofTitle.equals(levels) ? Set.of() : ofTitle);
    Statement chosen =
        cells.answers.resolve(
            qualifier.setting,
            List.of(qualifier.choices.split(" ", -1)),
            stated,
            cells.table.sheetTitles.on(qualifier.subject),
            UnaryOperator.identity());
    if (qualifier == Qualifier.HEIGHT_UNIT) {
      warnIfSavedUnitDiffers(field, chosen, qualifier.setting);
    }
    return chosen.source() == Source.CELL && written != null ? written : chosen.value();
  }

  /** Warns if one height is in metres by a saved answer, and the other in feet by the sheet. */
  private void warnIfSavedUnitDiffers(String field, Statement unit, String setting) {
    units.add(unit);
    List<String> values = units.stream().map(Statement::value).toList();
    if (values.containsAll(List.of("ft", "m"))
        && cells.answers.isSaved(setting)
        && units.stream().anyMatch(each -> each.source() == Source.ANSWER)) {
      cells.warn(field, Sentence.of("spreadsheet.units-differ"));
    }
  }

  /** Adds a warning if the row's cruising level may lie outside its floor and ceiling. */
  private void checkWithin(Band level, Band limits) {
    TypedHeight.Height low = cells.input.height(limits.floor());
    TypedHeight.Height high = cells.input.height(limits.ceiling());
    for (String each : new TreeSet<>(List.of(level.floor(), level.ceiling()))) {
      TypedHeight.Height at = cells.input.height(each);
      boolean isComparable =
          at.datum() == low.datum()
              && at.datum() == high.datum()
              && isAboveGround(each) == isAboveGround(limits.ceiling());
      if (!isComparable || at.value() < low.value() || at.value() > high.value()) {
        cells.warn("level", Sentence.of("spreadsheet.level-outside"));
        return;
      }
    }
  }

  private static boolean isAboveGround(String height) {
    return height.matches("(?is).*(AGL|HEI|GND|SFC|SURFACE|GROUND).*");
  }
}
