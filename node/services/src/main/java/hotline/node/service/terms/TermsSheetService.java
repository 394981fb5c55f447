package hotline.node.service.terms;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.TermsSheetApi;
import hotline.api.request.TermsRequest;
import hotline.formats.SimplifiedLine;
import hotline.line.agreement.Agreement;
import hotline.line.base.RulesVersion;
import hotline.line.rule.Refusals;
import hotline.line.sheet.SheetResult;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.base.Micros;
import hotline.node.service.common.StatementService;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Presents the next version of the terms as a sheet, which is an editable list of clauses.
 * Validates the user's edits, and proposes the resulting terms.
 */
public final class TermsSheetService implements TermsSheetApi {
  /**
   * The flight category with which a draft of the first terms is prefilled. The parties are
   * expected to replace it.
   */
  private static final String PLACEHOLDER_CATEGORY = "transit";

  private final ViewContext context;

  public TermsSheetService(ViewContext context) {
    this.context = context;
  }

  @Override
  public TermsSheetApi.Sheet termsSheet() {
    Optional<Terms> termsInForce = context.terms();
    var sheet = sheetFor(termsInForce);
    return new TermsSheetApi.Sheet(
        sheet.initialTerms().number(),
        termsInForce.map(now -> now.hash().hex()).orElse(null),
        sheet.fields().stream()
            .map(each ->
                new TermsSheetApi.Clause(
                    each.name(),
                    each.number(),
                    each.what(),
                    each.form(),
                    each.many(),
                    each.values()))
            .toList());
  }

  private hotline.line.sheet.Sheet sheetFor(Optional<Terms> termsInForce) {
    return termsInForce
        .map(hotline.line.sheet.Sheet::forNextTerms)
        .orElseGet(() ->
            hotline.line.sheet.Sheet.forFirstTerms(
                TermsDefaults.firstTerms(
                        context.keyring().host(),
                        context.parties().stream()
                            .flatMap(party -> context.keyring().party(party).stream())
                            .toList(),
                        List.of(PLACEHOLDER_CATEGORY),
                        List.of(),
                        List.of())
                    .toDraft()
                    .set(Clauses.RULES, newerCommonRules())
                    .build()));
  }

  /** Returns the newest rules that every party has announced, unless they are already in force. */
  private Optional<RulesVersion> newerCommonRules() {
    return context.read(state -> {
      Agreement agreement = state.agreement();
      return Optional.of(agreement.newestRulesSupportedBy(agreement.parties()))
          .filter(rules -> agreement.genesis().isPresent() && rules != agreement.rules());
    });
  }

  @Override
  public TermsSheetApi.Filled checkTermsSheet(TermsRequest.Sheet request) {
    Optional<Terms> termsInForce = context.terms();
    Sentence outdatedError = errorIfBaseTermsOutdated(request, termsInForce);
    if (outdatedError != null) {
      return TermsSheetApi.Filled.invalid(
          List.of(new TermsSheetApi.WrongClause("after", "", outdatedError)));
    }
    var lines = new DraftedLines(_ -> Optional.empty());
    return switch (buildTermsFromSheet(request, termsInForce, lines)) {
      case SheetResult.Valid(Terms drafted) ->
          new TermsSheetApi.Filled(
              drafted.hash().hex(),
              TermsService.clauseChanges(termsInForce, drafted),
              List.of(),
              lines.notes().isEmpty() ? null : lines.notes(),
              AllocationViews.of(drafted),
              lines.valuesOfPattern().isEmpty() ? null : lines.valuesOfPattern());
      case SheetResult.Invalid(List<SheetResult.FieldError> errors) ->
          TermsSheetApi.Filled.invalid(
              errors.stream()
                  .map(each ->
                      new TermsSheetApi.WrongClause(each.name(), each.number(), each.sentence()))
                  .toList());
    };
  }

  @Override
  public LinePoints readLineFile(byte[] file) {
    return DraftedLines.simplify(SimplifiedLine.readFile(file));
  }

  private SheetResult buildTermsFromSheet(
      TermsRequest.Sheet request, Optional<Terms> termsInForce, DraftedLines lines) {
    Map<String, List<String>> valuesByClause = new LinkedHashMap<>();
    request.clauses().forEach(clause -> valuesByClause.put(clause.name(), clause.values()));
    return lines.buildTerms(
        sheetFor(termsInForce), valuesByClause, Micros.fromInstant(context.clock().instant()));
  }

  /**
   * Returns an error if the sheet was based on terms that are no longer in force, because proposing
   * it would silently undo later agreements.
   */
  private static @Nullable Sentence errorIfBaseTermsOutdated(
      TermsRequest.Sheet request, Optional<Terms> termsInForce) {
    String after = request.after();
    String now = termsInForce.map(each -> each.hash().hex()).orElse("");
    return after == null || after.equals(now) ? null : Sentence.of("terms.draft.stale");
  }

  Reply proposeTermsFromSheet(TermsRequest.Sheet request, Function<Terms, Reply> proposer) {
    Optional<Terms> termsInForce = context.terms();
    Sentence outdatedError = errorIfBaseTermsOutdated(request, termsInForce);
    if (outdatedError != null) {
      return Reply.refused(RefusalCodes.SHEET_STALE, outdatedError);
    }
    var lines = new DraftedLines(_ -> Optional.empty());
    return switch (buildTermsFromSheet(request, termsInForce, lines)) {
      case SheetResult.Invalid(List<SheetResult.FieldError> errors) ->
          StatementService.refused(Refusals.TERMS_INVALID, describeErrors(errors));
      case SheetResult.Valid(Terms drafted) -> {
        String reviewedHash = request.hash();
        if (reviewedHash == null && lines.hasSimplified()) {
          yield StatementService.refused(
              Refusals.TERMS_INVALID, Sentence.of("terms.line.unreviewed"));
        }
        yield reviewedHash == null || reviewedHash.equals(drafted.hash().hex())
            ? proposer.apply(drafted)
            : Reply.refused(RefusalCodes.SHEET_CHANGED, Sentence.of("reply.sheet-changed"));
      }
    };
  }

  private static Sentence describeErrors(List<SheetResult.FieldError> errors) {
    SheetResult.FieldError first = errors.getFirst();
    Sentence fault =
        Sentence.join(": ", List.of(first.number() + " " + first.name(), first.sentence()));
    return errors.size() == 1 ? fault : Sentence.of("reply.and-more", fault, errors.size() - 1);
  }
}
