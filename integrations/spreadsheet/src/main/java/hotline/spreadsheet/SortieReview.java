package hotline.spreadsheet;

import hotline.api.query.ImportApi.DisplayedImport;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.ImportApi.ImportSetting;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.text.Sentence;
import java.util.List;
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
    this.file = file;
    this.line = line;
    decisions =
        new SortieMatcher(line.flights(), line.input(), file.isBroad()).decide(file.items());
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
        file.format(),
        false,
        List.of(),
        file.settings(),
        file.questions(),
        file.notes(),
        List.of());
  }
}
