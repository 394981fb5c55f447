package hotline.console.terms;

import hotline.api.page.Pages;
import hotline.api.request.TermsRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fields of the draft of the terms that choose a pattern for the allocation of levels. */
public final class LevelPatternFields {
  public static final String NAME = "levels-pattern";
  public static final String RANGE = "levels-range";
  public static final String REGION = "levels-region";
  public static final List<String> PATTERNS = List.of("alternate", "stacked");

  private LevelPatternFields() {}

  /** Returns the chosen pattern in the notation of a sheet. */
  static Optional<TermsRequest.SheetClause> read(Pages.Request request) {
    String text =
        String.join(
            " = ", request.formField(NAME), request.formField(RANGE), request.formField(REGION));
    return request.formField(NAME).isEmpty()
        ? Optional.empty()
        : Optional.of(new TermsRequest.SheetClause(NAME, List.of(text)));
  }

  /** Returns the form as if the pattern's values had been typed, so that they can be edited. */
  static Pages.Request fillIn(Pages.Request request, List<TermsRequest.SheetClause> proposed) {
    Map<String, List<String>> fields = new HashMap<>(request.form());
    fields.remove(NAME);
    for (TermsRequest.SheetClause clause : proposed) {
      RowClause type = RowClause.named(clause.name()).orElse(null);
      if (type == null) {
        fields.put(TermsForm.CLAUSE_FIELD_PREFIX + clause.name(), clause.values());
      } else {
        fields.remove(type.fieldName("remove"));
        type.putRows(clause.values().stream().map(type::parse).toList(), fields);
      }
    }
    return request.forPage(request.path(), fields, null);
  }
}
