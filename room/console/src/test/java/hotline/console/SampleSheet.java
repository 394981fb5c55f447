package hotline.console;

import hotline.api.query.TermsSheetApi;
import hotline.api.request.TermsRequest;
import hotline.api.view.TermsViews;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;

/** A sample sheet of terms with each kind of clause, and its validation. */
final class SampleSheet {
  private SampleSheet() {}

  static TermsSheetApi.Sheet termsSheet() {
    return new TermsSheetApi.Sheet(
        9,
        "af00",
        List.of(
            clause("host", "4", "The host", false, "north"),
            clause("reply-by", "15.1", "A question has its answer within", false, "1 min"),
            clause("zones", "11", "Zones", true, "east = East = 46 N 8 E; 46 N 9 E; 47 N 9 E"),
            clause("observers", "23", "Observers", true),
            clause("effective", "26", "In force from", false)));
  }

  private static TermsSheetApi.Clause clause(
      String name, String number, String what, boolean many, String... values) {
    String form = many ? "one a line" : "";
    return new TermsSheetApi.Clause(
        name, number, Sentence.from(what), Sentence.from(form), many, List.of(values));
  }

  /** Validates a sheet: the value "soon" is an error, and any other change is valid. */
  static TermsSheetApi.Filled validateSheet(TermsRequest.Sheet submitted) {
    List<TermsViews.ClauseChange> changes = new ArrayList<>();
    List<TermsSheetApi.WrongClause> wrong = new ArrayList<>();
    for (TermsSheetApi.Clause clause : termsSheet().clauses()) {
      for (TermsRequest.SheetClause given : submitted.clauses()) {
        if (given.name().equals(clause.name()) && !given.values().equals(clause.values())) {
          if (given.values().contains("soon")) {
            wrong.add(
                new TermsSheetApi.WrongClause(
                    clause.name(), clause.number(), Sentence.from("Give a time: 30 s.")));
          }
          changes.add(
              new TermsViews.ClauseChange(
                  clause.number(),
                  clause.what(),
                  Sentence.join(" ", clause.values()),
                  Sentence.join(" ", given.values())));
        }
      }
    }
    return wrong.isEmpty()
        ? new TermsSheetApi.Filled("bead01", changes, wrong, null, null, null)
        : TermsSheetApi.Filled.invalid(wrong);
  }
}
