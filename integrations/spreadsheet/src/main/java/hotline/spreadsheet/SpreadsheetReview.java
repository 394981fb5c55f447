package hotline.spreadsheet;

import hotline.airspace.Footprint;
import hotline.airspace.typed.InputReader;
import hotline.api.input.SortieSetting;
import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.ImportApi.ImportSetting;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.api.view.SpreadsheetViews;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.text.Sentence;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares a spreadsheet with the party's declared flights, and reports what importing it would
 * change. A new instance is created for each request.
 */
public final class SpreadsheetReview {
  /**
   * The data and functions of the node that a review needs.
   *
   * @param origin says where a place came from, if it is named by one of the party's own points
   */
  public record Environment(
      InputReader input,
      List<String> categories,
      List<DeclaredFlight> flights,
      List<FlightViews.Conflict> conflicts,
      Function<NoticeRequest.Declare, NoticePreview> preview,
      Function<Footprint, Optional<Sentence>> distanceWarning,
      Function<NoticeRequest.Route, EnteredFlight> sorties,
      Function<String, Optional<Sentence>> origin) {}

  /** The number of answers about places that fit into the form of the settings. */
  private static final int LISTED_PLACES_MAX = 100;

  private final SheetReading sheet;
  private final Environment line;
  private final List<RowReader> rows;
  private final List<ImportQuestion> questions;
  private final List<RowDecision> decisions;

  public SpreadsheetReview(SheetReading sheet, Environment line) {
    this.sheet = sheet;
    this.line = line;
    Rotations.Result joined = sheet.rotations.join(line);
    rows = joined.rows();
    questions = Stream.concat(sheet.questions().stream(), joined.question().stream()).toList();
    decisions =
        new FlightMatcher(line, ImportApi.ImportQuery.isBroad(sheet.settings))
            .decide(rows, joined.declared());
  }

  /** Returns whether the sheet has flights, and the row of each says that it is broad. */
  public boolean saysOnlyBroad() {
    List<RowReader> flights = sheet.rows.stream().filter(row -> row.flight != null).toList();
    return !flights.isEmpty() && flights.stream().allMatch(row -> row.disclosure.saysBroad());
  }

  /** Returns the questions that the settings leave open. */
  public List<ImportQuestion> questions() {
    return questions;
  }

  /**
   * Returns a page of the review for an officer's screen, with the cells and remarks of its rows.
   * Here a row is preselected only if the officer has dismissed every unread column in which it has
   * a value, even one that plainly describes something else.
   */
  public ImportApi.DisplayedImport display(ImportQuery query) {

    for (int i = 0; i < rows.size(); i++) {
      RowDecision decision = decisions.get(i);
      if (decision.isPreselected()
          && rows.get(i).legs.stream().anyMatch(leg -> SheetPicture.awaitsDismissal(leg.cells))) {
        decision.warnings.add(Sentence.of("spreadsheet.awaits-dismissal"));
      }
    }
    ImportApi.DisplayedImport page =
        new DecisionPages(decisions, line)
            .display(query, describeFile(), index -> remarksAt(index, /* mayQuote= */ true));
    List<RowCells> shown =
        page.review().items().stream()
            .map(ImportApi.ImportItem::number)
            .filter(number -> number <= rows.size())
            .flatMap(number -> rows.get(number - 1).legs.stream())
            .map(leg -> leg.cells)
            .sorted(Comparator.comparingInt(cells -> cells.row.number()))
            .toList();
    return new ImportApi.DisplayedImport(
        page.review(), page.details(), SheetPicture.draw(sheet.tables, shown, rows.isEmpty()));
  }

  /**
   * Returns a decision for each row, followed by one for each previously imported flight that is
   * missing from the sheet.
   */
  public List<RowDecision> decisions() {
    return decisions;
  }

  /**
   * Returns one page of the review. The node validates only the rows on this page, and checks only
   * these for conflicts.
   */
  public ImportReview page(ImportQuery query) {
    return new DecisionPages(decisions, line)
        .page(query, describeFile(), index -> remarksAt(index, /* mayQuote= */ false));
  }

  private List<Sentence> remarksAt(int index, boolean mayQuote) {
    return index < rows.size()
        ? rows.get(index).legs.stream()
            .flatMap(leg -> leg.cells.describeRemarks(mayQuote).stream())
            .toList()
        : List.of();
  }

  private DecisionPages.FileFacts describeFile() {
    Stream<String> places =
        sheet.settings.keySet().stream()
            .filter(SortieSetting.POINT::isNamed)
            .sorted()
            .limit(LISTED_PLACES_MAX);
    List<ImportSetting> settings =
        Stream.concat(SpreadsheetViews.SETTING_NAMES.stream(), places)
            .map(name ->
                new ImportSetting(
                    name, sheet.settings.getOrDefault(name, ""), sheet.usualHeadings(name)))
            .toList();
    return new DecisionPages.FileFacts(
        sheet.file.format,
        sheet.headings(),
        settings,
        questions,
        sheet.notes,
        sheet.unreadColumns());
  }
}
