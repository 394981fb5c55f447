package hotline.spreadsheet;

import hotline.api.input.SortieSetting;
import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.DisplayedImport;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.ImportApi.ImportSetting;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares the sorties of a planning program's file with the party's declared flights. The review
 * has the same form as that of a spreadsheet. A new instance is created for each request.
 */
public final class SortieReview {
  /**
   * A file under one set of settings. It does not depend on the declared flights.
   *
   * @param isBroad whether new flights are broad, or null to follow the party's setting
   */
  public record SortieList(
      String format,
      List<ListedSortie> items,
      List<ImportSetting> settings,
      List<ImportQuestion> questions,
      List<Sentence> notes,
      @Nullable Boolean isBroad) {}

  private final SortieList file;
  private final SpreadsheetReview.Environment line;
  private final List<RowDecision> decisions;

  public SortieReview(SortieList file, SpreadsheetReview.Environment line) {
    this(
        file,
        line,
        new SortieMatcher(line.flights(), line.input(), file.isBroad()).decide(file.items()));
  }

  private SortieReview(
      SortieList file, SpreadsheetReview.Environment line, List<RowDecision> decisions) {
    this.file = file;
    this.line = line;
    this.decisions = decisions;
  }

  /** Reviews the copies of repeated flights. Their only setting makes them all broad. */
  public static SortieReview ofCopies(
      List<FlightCopy> copies, Map<String, String> settings, SpreadsheetReview.Environment line) {
    String name = ImportApi.DISCLOSURE_SETTING_NAME;
    var file =
        new SortieList(
            SortieSetting.COPIES_FORMAT,
            List.of(),
            List.of(new ImportSetting(name, settings.getOrDefault(name, ""), List.of())),
            List.of(),
            List.of(Sentence.of("repeat.note")),
            ImportQuery.isBroad(settings));
    return new SortieReview(file, line, FlightCopy.decide(copies, line, file.isBroad()));
  }

  /** Returns a decision for each item of the file. */
  public List<RowDecision> decisions() {
    return decisions;
  }

  /** Returns one page of the review. */
  public ImportReview page(ImportQuery query) {
    return new DecisionPages(decisions, line).page(query, describeFile(), _ -> List.of());
  }

  /** Returns one page of the review for an officer's screen. */
  public DisplayedImport display(ImportQuery query) {
    return new DecisionPages(decisions, line).display(query, describeFile(), _ -> List.of());
  }

  private DecisionPages.FileFacts describeFile() {
    return new DecisionPages.FileFacts(
        file.format(), List.of(), file.settings(), file.questions(), file.notes(), List.of());
  }
}
