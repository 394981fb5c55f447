package hotline.cli.terms;

import hotline.api.query.TermsSheetApi;
import hotline.api.view.AllocatedLevels;
import hotline.api.view.TermsViews;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.SheetFile;
import hotline.line.terms.ClauseText;
import hotline.line.terms.Membership;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsText;
import hotline.text.Sentence;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prints terms in human-readable form, clause by clause. */
final class TermsPrinter {
  private TermsPrinter() {}

  /**
   * Terms that have been drafted but not yet proposed.
   *
   * @param clauses all clauses, or only those that differ from the previous terms
   */
  record DraftSummary(String hash, long number, List<String> clauses) {
    /**
     * Summarises drafted terms. {@code before} contains the previous terms, or is empty if there
     * are none.
     */
    static DraftSummary of(Terms terms, List<Terms> before) {
      return new DraftSummary(
          terms.hash().hex(),
          terms.number(),
          before.isEmpty()
              ? TermsText.paragraphs(terms).stream().map(ClauseText::toString).toList()
              : Membership.diff(before.getFirst(), terms).stream()
                  .map(TermsText.Change::toString)
                  .toList());
    }
  }

  /** Prints a sheet in its file format, so that the output can be saved and edited. */
  static void printSheet(Output output, TermsSheetApi.Sheet editable) {
    SheetFile.formatToml(editable).lines().forEach(output::printLine);
  }

  static void printSheetCheck(Output output, TermsSheetApi.Filled result) {
    for (TermsSheetApi.WrongClause problem : result.wrong()) {
      String clause = (problem.number() + " " + problem.name()).strip();
      output.printLine(clause + ": " + problem.sentence(), Tone.BAD);
    }
    if (result.hash() != null) {
      output.printLine("terms " + result.hash() + ", not proposed", Tone.HEADING);
      printChanges(output, result.changes());
      printLevels(output, result.levels());
      for (var clause : Optional.ofNullable(result.fromPattern()).orElse(List.of())) {
        clause
            .values()
            .forEach(each -> output.printLine("the pattern sets " + clause.name() + ": " + each));
      }
      Optional.ofNullable(result.notes())
          .orElse(List.of())
          .forEach(each -> output.printLine(each.toString()));
    }
  }

  static void printDraft(Output output, Path out, DraftSummary draft) {
    output.printLine("wrote " + out + ", terms " + draft.hash(), Tone.HEADING);
    draft.clauses().forEach(clause -> output.printLine("  " + clause));
  }

  static void printAllTerms(Output output, List<TermsViews.Terms> allTerms) {
    if (allTerms.isEmpty()) {
      output.printLine("No terms are in force or proposed.");
    }
    Instant now = Instant.now();
    for (TermsViews.Terms terms : allTerms) {
      printHeading(output, terms, now);
      terms.clauses().forEach(clause -> output.printLine("  " + clause));
      printLevels(output, terms.levels());
    }
  }

  private static void printLevels(Output output, @Nullable AllocatedLevels levels) {
    if (levels == null) {
      return;
    }
    for (AllocatedLevels.LevelRegion region : levels.regions()) {
      output.printLine("  " + region.title());
      region
          .bands()
          .forEach(band -> output.printLine("    %-9s  %s".formatted(band.text(), band.party())));
    }
    levels
        .problems()
        .forEach(each -> output.printLine("  " + Sentence.of("levels.not-used", each), Tone.BAD));
    levels
        .cautions()
        .forEach(each -> output.printLine("  " + Sentence.of("levels.caution", each), Tone.BAD));
  }

  private static void printHeading(Output output, TermsViews.Terms terms, Instant now) {
    output.printLine(
        "terms "
            + terms.number()
            + ", "
            + QuantityText.toLowerCaseWords(terms.state())
            + ", "
            + terms.hash(),
        Tone.HEADING);
    List<String> missing =
        terms.signers().stream().filter(each -> !terms.signedBy().contains(each)).toList();
    output.printLine(
        (terms.proposedBy() == null ? "" : "proposed by " + terms.proposedBy() + ", ")
            + "signed by "
            + QuantityText.formatList(terms.signedBy())
            + (missing.isEmpty() ? "" : ", not by " + QuantityText.formatList(missing))
            + (terms.effective() == null
                ? ""
                : ", from " + QuantityText.formatTime(terms.effective(), now))
            + (terms.lapses() == null
                ? ""
                : ", lapses " + QuantityText.formatTime(terms.lapses(), now)));
  }

  static void printEndedProposals(Output output, List<TermsViews.Terms> proposals) {
    if (proposals.isEmpty()) {
      output.printLine("Every proposal of terms came into force, or is open.");
    }
    Instant now = Instant.now();
    for (TermsViews.Terms terms : proposals) {
      printHeading(output, terms, now);
      TermsViews.Terms.End end = terms.end();
      if (end != null) {
        output.printLine(
            "  by "
                + end.by()
                + " at "
                + QuantityText.formatTime(end.said(), now)
                + (end.scope().isEmpty() ? "" : ", of " + end.scope())
                + (end.reason().isEmpty() ? "" : ": " + end.reason()));
      }
    }
  }

  static void printDiff(Output output, TermsViews.TermsDiff comparison) {
    output.printLine(
        "terms "
            + comparison.hash()
            + (comparison.against() == null ? ": the first" : ", against " + comparison.against()),
        Tone.HEADING);
    printChanges(output, comparison.changes());
  }

  private static void printChanges(Output output, List<TermsViews.ClauseChange> differences) {
    for (TermsViews.ClauseChange change : differences) {
      output.printLine(change.number() + " " + change.what());
      output.printLine("  now   " + (change.before() == null ? "(nothing)" : change.before()));
      output.printLine("  then  " + (change.after() == null ? "(left out)" : change.after()));
    }
    if (differences.isEmpty()) {
      output.printLine("No clause differs.");
    }
  }
}
