package hotline.console.terms;

import hotline.api.page.Pages;
import hotline.api.query.TermsSheetApi;
import hotline.api.request.TermsRequest;
import hotline.console.page.FormResult;
import hotline.console.page.PageContext;
import hotline.console.page.TypedText;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The form for drafting the next terms.
 *
 * @param validation the node's validation of the typed values; null before the form is submitted
 * @param fileNote how the line of an uploaded file was simplified; null without such a file
 */
public record TermsForm(
    Pages.Request request,
    TermsSheetApi.Sheet sheet,
    TermsSheetApi.@Nullable Filled validation,
    @Nullable Sentence fileNote) {
  /** The result of submitting the form for a preview of its changes. */
  public static final FormResult PREVIEW_RESULT =
      FormResult.preview(Sentence.of("terms.draft.check"));

  /** The columns of a line that are typed beside its file. */
  public static final List<String> UPLOAD_COLUMNS = List.of("title", "left", "right", "ahead");

  /** The prefix of the name of a clause's field. */
  static final String CLAUSE_FIELD_PREFIX = "c-";

  /** The clauses that parties most often change, in the order of display. */
  private static final List<String> USUAL_CLAUSES =
      List.of(
          "separation-horizontal",
          "separation-vertical",
          "rvsm-approved",
          "accept-by",
          "reply-by",
          "notice-lead",
          "categories");

  private static final List<String> PLACE_CLAUSES = List.of("zones", "points", "lines");

  /** The number of things that can be added to a list before the next preview. */
  private static final int SPARE_ROWS = 5;

  /** A section of the form, which contains the clauses up to number {@code last}. */
  public enum Section {
    PARTIES(6),
    DISTANCES(9),
    ACTIVITIES(14),
    TIMES(15),
    PLACES(17),
    CONSENT(21),
    OTHERS(24),
    END(Integer.MAX_VALUE);

    private final int lastClauseNumber;

    Section(int lastClauseNumber) {
      this.lastClauseNumber = lastClauseNumber;
    }

    static Section of(TermsSheetApi.Clause clause) {
      int number = Integer.parseInt(clause.number().split("\\.", -1)[0]);
      return Stream.of(values())
          .filter(part -> number <= part.lastClauseNumber)
          .findFirst()
          .orElseThrow();
    }
  }

  public static TermsForm of(PageContext page) {
    Pages.Request request = page.request();
    TermsSheetApi api = page.api().termsSheets();
    TermsSheetApi.Sheet sheet = api.termsSheet();
    Sentence fileNote = null;
    byte[] file = request.upload();
    if (file != null) {
      try {
        TermsSheetApi.LinePoints line = api.readLineFile(file);
        request = withUploadedLine(request, sheet, line.positions());
        fileNote = line.note();
      } catch (BadInput e) {
        var error = new TermsSheetApi.WrongClause(RowClause.LINES.clauseName(), "", e.sentence());
        return new TermsForm(request, sheet, TermsSheetApi.Filled.invalid(List.of(error)), null);
      }
    }
    var filled = request.form().isEmpty() ? null : api.checkTermsSheet(readSheetRequest(request));
    if (filled != null && filled.fromPattern() != null) {
      request = LevelPatternFields.fillIn(request, filled.fromPattern());
    }
    return new TermsForm(request, sheet, filled, fileNote);
  }

  /** Returns the form as if the line had been typed into a new row below the agreed ones. */
  private static Pages.Request withUploadedLine(
      Pages.Request request, TermsSheetApi.Sheet sheet, String positions) {
    RowClause type = RowClause.LINES;
    Map<String, String> added =
        new HashMap<>(Map.of("sort", "line", "positions", positions.replace("; ", "\n")));
    UPLOAD_COLUMNS.forEach(each -> added.put(each, request.formField(each)));
    List<RowClause.Row> rows = new ArrayList<>();
    sheet.clauses().stream()
        .filter(each -> each.name().equals(type.clauseName()))
        .forEach(each -> each.values().forEach(value -> rows.add(type.parse(value))));
    rows.add(new RowClause.Row(added, false));
    Map<String, List<String>> fields = new HashMap<>(request.form());
    type.putRows(rows, fields);
    return request.forPage(request.path(), fields, null);
  }

  /** Returns whether a file can still be read without discarding a submitted draft. */
  public boolean offersUpload() {
    return validation == null || request.upload() != null;
  }

  /** Returns what to check about the new lines before they are proposed. */
  public List<Sentence> notes() {
    List<Sentence> notes = new ArrayList<>();
    Optional.ofNullable(validation).map(TermsSheetApi.Filled::notes).ifPresent(notes::addAll);
    Optional.ofNullable(fileNote).ifPresent(notes::add);
    return notes;
  }

  /** Converts the form to a request. */
  public static TermsRequest.Sheet readSheetRequest(Pages.Request request) {
    List<TermsRequest.SheetClause> clauses = new ArrayList<>();
    for (var field : request.form().entrySet()) {
      if (field.getKey().startsWith(CLAUSE_FIELD_PREFIX)) {
        List<String> lines = TypedText.nonBlankLines(String.join("\n", field.getValue()));
        clauses.add(
            new TermsRequest.SheetClause(
                field.getKey().substring(CLAUSE_FIELD_PREFIX.length()), lines));
      }
    }
    for (RowClause type : RowClause.values()) {
      if (type.isSubmitted(request)) {
        clauses.add(
            new TermsRequest.SheetClause(type.clauseName(), submittedValues(type, request)));
      }
    }
    LevelPatternFields.read(request).ifPresent(clauses::add);
    return new TermsRequest.Sheet(
        TypedText.nullIfBlank(request.formField("after")),
        clauses,
        TypedText.nullIfBlank(request.formField("hash")),
        TypedText.nullIfBlank(request.formField("lapses").strip()));
  }

  /** Returns the hash of the terms in force, or the empty string before the first terms. */
  public String termsInForceHash() {
    return Objects.toString(sheet.after(), "");
  }

  private static List<String> submittedValues(RowClause type, Pages.Request request) {
    return type.readRows(request).stream().filter(row -> !row.removed()).map(type::format).toList();
  }

  public List<TermsSheetApi.Clause> usualClauses() {
    return USUAL_CLAUSES.stream().flatMap(this::clausesNamed).toList();
  }

  public List<TermsSheetApi.Clause> placeClauses() {
    return PLACE_CLAUSES.stream().flatMap(this::clausesNamed).toList();
  }

  public List<TermsSheetApi.Clause> levelClauses() {
    return clausesNamed(RowClause.LEVELS.clauseName()).toList();
  }

  private Stream<TermsSheetApi.Clause> clausesNamed(String name) {
    return sheet.clauses().stream().filter(clause -> clause.name().equals(name));
  }

  /** Returns the clauses of a section that are not shown at the top of the form. */
  public List<TermsSheetApi.Clause> otherClausesIn(Section part) {
    return sheet.clauses().stream()
        .filter(clause -> Section.of(clause) == part)
        .filter(
            each -> !USUAL_CLAUSES.contains(each.name()) && !PLACE_CLAUSES.contains(each.name()))
        .filter(each -> !each.name().equals(RowClause.LEVELS.clauseName()))
        .toList();
  }

  /**
   * Returns how a clause is edited in rows. The result is empty if it is not such a clause, or if
   * rows could not reproduce its current values exactly.
   */
  public Optional<RowClause> rowClauseFor(TermsSheetApi.Clause clause) {
    return RowClause.named(clause.name())
        .filter(type ->
            clause.values().stream().allMatch(each -> type.format(type.parse(each)).equals(each)));
  }

  /** Returns the submitted rows of a clause, or else its current ones, followed by blank rows. */
  public List<RowClause.Row> rowsWithSpares(RowClause type, TermsSheetApi.Clause clause) {
    Stream<RowClause.Row> rows =
        type.isSubmitted(request)
            ? type.readRows(request).stream()
            : clause.values().stream().map(type::parse);
    return Stream.concat(rows, Collections.nCopies(SPARE_ROWS, RowClause.Row.BLANK).stream())
        .toList();
  }

  /** Returns the choices for the party of a row: none, its present one and those of the terms. */
  public List<String> partyChoices(RowClause.Row row) {
    Stream<String> parties =
        sheet.clauses().stream()
            .map(TermsSheetApi.Clause::name)
            .filter(name -> name.startsWith("keys-"))
            .map(name -> name.substring("keys-".length()));
    return Stream.concat(Stream.of("", row.get("party")), parties).distinct().sorted().toList();
  }

  /** Returns whether a row is the same as in the terms in force. */
  public boolean isAgreed(RowClause type, TermsSheetApi.Clause clause, RowClause.Row row) {
    return !row.removed() && clause.values().contains(type.format(row));
  }

  /** Returns whether the submitted value of a clause is invalid or differs from the current one. */
  public boolean isChanged(TermsSheetApi.Clause clause) {
    List<String> values =
        RowClause.named(clause.name())
            .filter(type -> type.isSubmitted(request))
            .map(type -> submittedValues(type, request))
            .orElseGet(() -> TypedText.nonBlankLines(clauseText(clause).replace("\r", "")));
    return !values.equals(clause.values()) || !errorsFor(clause).isEmpty();
  }

  /** Returns the title of the clause that an error concerns. */
  public Sentence titleOf(TermsSheetApi.WrongClause error) {
    return clausesNamed(error.name())
        .map(TermsSheetApi.Clause::what)
        .findFirst()
        .orElse(
            Sentence.of(
                error.name().equals(LevelPatternFields.NAME)
                    ? "levels.pattern.which"
                    : "terms.title"));
  }

  /** Returns an error's message. An error in a row names the row, not its notation on a sheet. */
  public Sentence describe(TermsSheetApi.WrongClause error) {
    Sentence message = error.sentence();
    RowClause type = RowClause.named(error.name()).orElse(null);
    if (type == null || !message.key().equals("clause.error.in")) {
      return message;
    }
    String label = type.parse(message.values().getFirst().toString()).label();
    return Sentence.of("clause.error.in", label, message.values().getLast());
  }

  /** Returns the submitted text of a clause, or else its current values. */
  public String clauseText(TermsSheetApi.Clause clause) {
    List<String> values =
        request.form().getOrDefault(CLAUSE_FIELD_PREFIX + clause.name(), clause.values());
    return String.join(clause.many() ? "\n" : " ", values);
  }

  public List<TermsSheetApi.WrongClause> errorsFor(TermsSheetApi.Clause clause) {
    return validation == null
        ? List.of()
        : validation.wrong().stream().filter(each -> each.name().equals(clause.name())).toList();
  }
}
