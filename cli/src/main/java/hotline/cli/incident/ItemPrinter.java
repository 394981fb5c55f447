package hotline.cli.incident;

import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.ClosingStep;
import hotline.api.view.casefile.ExhibitState;
import hotline.api.view.casefile.MotionState;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Prints the items of incidents and cases, each with its entry number and party. */
final class ItemPrinter {
  private static final int ENTRY_NUMBER_WIDTH = 6;

  private final Output output;
  private final Instant now;

  ItemPrinter(Output output, Instant now) {
    this.output = output;
    this.now = now;
  }

  /** Prints a heading, preceded by an empty line. */
  void printHeading(String text) {
    output.printLine("");
    output.printLine(text, Tone.HEADING);
  }

  /** Prints an item, prefixed with its entry number. */
  void printItem(CaseViews.By by, String text) {
    output.printLine(by.index() + paddingAfterIndex(by.index()) + text);
  }

  private static String paddingAfterIndex(long index) {
    return " ".repeat(Math.max(1, ENTRY_NUMBER_WIDTH - Long.toString(index).length()));
  }

  /** Prints an indented, labelled detail of the previous item. */
  void printDetail(String label, String text) {
    output.printLine(" ".repeat(ENTRY_NUMBER_WIDTH) + padRight(label, 9) + text);
  }

  private static String padRight(String text, int columns) {
    return String.format(Locale.ROOT, "%-" + columns + "s", text)
        + (text.length() < columns ? "" : " ");
  }

  /** Prints a labelled line. */
  void printLabelledLine(String label, String text) {
    output.printLine(padRight(label, 9) + text);
  }

  /** Prints every closing and reopening. */
  void printClosings(CaseViews.Closings history) {
    if (history.said().isEmpty()) {
      return;
    }
    printHeading(history.closed() ? "Closed by all" : "Closing");
    if (!history.closed() && !history.by().isEmpty()) {
      printLabelledLine(
          "closed",
          "for " + String.join(", ", history.by()) + "; open until every party closes it");
    }
    for (CaseViews.Closing each : history.said()) {
      String word = each.step() == ClosingStep.REOPEN ? "reopened by " : "closed by ";
      printItem(
          each.by(),
          word + formatAttribution(each.by()) + ": " + QuantityText.textOrDash(each.words()));
    }
  }

  /** Returns the state of an incident or case, as shown in lists. */
  static String formatState(boolean closed, int overdue) {
    return closed ? "closed" : overdue > 0 ? "open, " + overdue + " overdue" : "open";
  }

  String formatAttribution(CaseViews.By by) {
    return by.party()
        + " at "
        + QuantityText.formatTime(by.said(), now)
        + (by.confirmed() ? "" : ", not confirmed");
  }

  void printExhibit(CaseViews.Exhibit each) {
    printItem(
        each.by(),
        QuantityText.toLowerCaseWords(each.sort())
            + " by "
            + formatAttribution(each.by())
            + (each.state() == ExhibitState.STANDS
                ? ""
                : ", " + QuantityText.toLowerCaseWords(each.state()))
            + ": "
            + QuantityText.textOrDash(each.what().toString()));
    if (each.from() != null) {
      printDetail("when", formatTimeSpan(each.from(), each.to()));
    }
    if (each.digest() != null) {
      printDetail(
          "sealed", QuantityText.formatTime(each.sealedAt(), now) + formatSealDetails(each));
    }
    if (each.holds() != null) {
      printDetail(
          "check",
          QuantityText.toLowerCaseWords(each.holds())
              + (each.why() == null ? "" : ": " + each.why()));
    }
    for (CaseViews.View view : each.views()) {
      printDetail(
          view.party(),
          (view.word() == AssessmentWord.NONE
                  ? "not assessed"
                  : QuantityText.toLowerCaseWords(view.word()))
              + (view.reason().isEmpty() ? "" : ": " + view.reason()));
    }
  }

  private static String formatSealDetails(CaseViews.Exhibit each) {
    return (each.bytes() == null ? "" : ", " + QuantityText.formatCount(each.bytes(), "byte"))
        + ", SHA-256 "
        + each.digest();
  }

  String formatTimeSpan(Instant from, @Nullable Instant to) {
    return QuantityText.formatTime(from, now) + " to " + QuantityText.formatTime(to, now);
  }

  void printMotions(String heading, List<CaseViews.Motion> items) {
    if (items.isEmpty()) {
      return;
    }
    printHeading(heading);
    for (CaseViews.Motion each : items) {
      printItem(
          each.by(),
          "%s by %s, %s: %s"
              .formatted(
                  QuantityText.toLowerCaseWords(each.sort()),
                  formatAttribution(each.by()),
                  each.state() == MotionState.AGREED && !each.dissents().isEmpty()
                      ? "signed with a dissent"
                      : QuantityText.toLowerCaseWords(each.state()),
                  QuantityText.textOrDash(each.words())));
      printDetail("signed", formatSignatures(each));
      List<String> missing = partiesYetToSign(each);
      if (!missing.isEmpty()) {
        printDetail("to sign", QuantityText.formatList(missing));
      }
      for (String party : each.needed()) {
        each.standingDeclineBy(party)
            .ifPresent(decline ->
                printDetail(
                    "declined", "by " + formatAttribution(decline.by()) + ": " + decline.reason()));
      }
      for (CaseViews.Veto veto : each.vetoes()) {
        printDetail(
            "vetoed",
            "by %s%s, %s: %s"
                .formatted(
                    formatAttribution(veto.by()),
                    formatSeatSuffix(veto.seat()),
                    veto.scope(),
                    veto.reason()));
      }
      if (each.narrows() != null) {
        printDetail("narrows", "the proposal with the id " + QuantityText.shortId(each.narrows()));
      }
      if (each.next() != null) {
        printDetail("next", QuantityText.formatTime(each.next(), now));
      }
    }
  }

  private static String formatSignatures(CaseViews.Motion motion) {
    List<String> all = new ArrayList<>();
    for (CaseViews.Signature each : motion.signatures()) {
      all.add(
          each.by().party()
              + formatSeatSuffix(each.seat())
              + (each.dissent() == null ? "" : " with dissent: " + each.dissent()));
    }
    return String.join("; ", all);
  }

  private static String formatSeatSuffix(@Nullable String name) {
    return name == null ? "" : " (" + name + ")";
  }

  /** Returns the parties that have yet to sign an open motion. */
  private static List<String> partiesYetToSign(CaseViews.Motion motion) {
    if (motion.state() != MotionState.OPEN) {
      return List.of();
    }
    List<String> signed = motion.signatures().stream().map(each -> each.by().party()).toList();
    return motion.needed().stream()
        .filter(each -> !signed.contains(each) && motion.standingDeclineBy(each).isEmpty())
        .toList();
  }

  void printDueActions(List<CaseViews.Due> actions) {
    if (actions.isEmpty()) {
      return;
    }
    printHeading("Due");
    for (CaseViews.Due each : actions) {
      printItem(
          each.by(),
          each.party()
              + " by "
              + QuantityText.formatTime(each.due(), now)
              + (each.overdue() ? ", overdue" : "")
              + ": "
              + QuantityText.textOrDash(each.words()));
      if (each.done() != null) {
        printDetail(
            "done",
            formatAttribution(each.done()) + ": " + QuantityText.textOrDash(each.doneWords()));
      }
    }
  }
}
