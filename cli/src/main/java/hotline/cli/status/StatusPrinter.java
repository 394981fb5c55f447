package hotline.cli.status;

import hotline.api.query.TodoApi;
import hotline.api.query.UnrecordedStatementApi;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.cli.record.RecordCommand;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Prints each party's channel status, side by side. */
final class StatusPrinter {
  private StatusPrinter() {}

  static void printCurrentStatus(Output output, StatusCommand.StatusView shown) {
    Views.Line line = shown.line();
    output.printLine(
        "%s, seen by %s (%s) at %s"
            .formatted(
                line.name(),
                line.party(),
                line.mode().name().toLowerCase(Locale.ROOT),
                QuantityText.formatTime(line.now())),
        Tone.HEADING);
    printParties(output, line.parties(), line.now());
    if (line.urgentProfile() != null) {
      output.printLine(line.urgentProfile().sentence().toString());
    }
    Views.RecordState record = line.record();
    output.printLine(
        "record %s entries, %s confirmed; sequencer %s; root %s"
            .formatted(
                QuantityText.formatCount(record.size()),
                QuantityText.formatCount(record.confirmedSize()),
                QuantityText.toLowerCaseWords(record.sequencer()),
                QuantityText.shortId(record.root())));
    output.printLine(
        "outbox " + QuantityText.formatCount(line.outbox().waiting(), "statement") + " waiting");
    output.printLine("alarms " + line.unacceptedAlarms() + " not acknowledged");
    for (Views.Trouble warning : line.troubles()) {
      output.printLine(
          "warning since "
              + QuantityText.formatTime(warning.since(), line.now())
              + ": "
              + warning.sentence(),
          Tone.BAD);
    }
    printOffers(output, shown.offers(), line.now());
    int contradictions = shown.contradictions().size();
    if (contradictions > 0) {
      output.printLine(
          QuantityText.formatCount(contradictions, "contradiction")
              + " of a party's own earlier status: see \"hotline status contradictions\"");
    }
  }

  static void printPastStatus(Output output, StatusCommand.PastStatusView shown) {
    output.printLine(
        "As this node knew it at %s, with %s"
            .formatted(shown.at(), QuantityText.formatCount(shown.entries(), "entries", "entry")),
        Tone.HEADING);
    printParties(output, shown.parties(), shown.at());
    printOffers(output, shown.offers(), shown.at());
  }

  static void printTodoList(Output output, List<TodoApi.ListedItem> items) {
    Instant now = Instant.now();
    Table.of(items)
        .column("SEVERITY", each -> QuantityText.toLowerCaseWords(each.severity()))
        .column("ALARM", each -> each.sounding() ? "sounding" : "-")
        .column("SINCE", each -> QuantityText.formatTime(each.raised(), now))
        .column("KIND", each -> QuantityText.toLowerCaseWords(each.kind()))
        .column("ITEM", each -> each.title().toString())
        .print(output, "Nothing to do.");
  }

  static void printUnrecorded(Output output, List<UnrecordedStatementApi.Unrecorded> statements) {
    Instant now = Instant.now();
    Table.of(statements)
        .column("ID", each -> QuantityText.shortId(each.id()))
        .column("PARTY", each -> each.party())
        .column("KIND", each -> each.kind())
        .column("SIGNED", each -> QuantityText.formatTime(each.signed(), now))
        .column("STATE", StatusPrinter::formatState)
        .column("CONTENT", each -> formatContent(each, now))
        .print(output, "There are no unrecorded statements from other parties.");
  }

  private static String formatState(UnrecordedStatementApi.Unrecorded statement) {
    return switch (statement.state()) {
      case PENDING -> "not yet recorded";
      case OVERDUE -> "not yet recorded, overdue";
      case WITHDRAWN -> "withdrawn";
      case REFUSED -> "refused: " + statement.code();
      case ABANDONED -> "cannot be recorded: " + statement.code();
    };
  }

  private static String formatContent(UnrecordedStatementApi.Unrecorded statement, Instant now) {
    TermsViews.ChannelWord status = statement.status();
    if (status != null) {
      return QuantityText.toLowerCaseWords(status.state())
          + scopeSuffix(status.scope())
          + " from "
          + QuantityText.formatTime(status.effective(), now)
          + ": "
          + QuantityText.textOrDash(status.words())
          + (status.condition() == null ? "" : " [" + describe(status.condition()) + "]");
    }
    String text = statement.text() == null ? "" : QuantityText.textOrDash(statement.text());
    String question = statement.message();
    return question == null
        ? text
        : (statement.word() + " to " + QuantityText.shortId(question) + " " + text).strip();
  }

  private static void printParties(Output output, List<Views.PartyStatus> statuses, Instant now) {
    Table.of(statuses)
        .column("PARTY", party -> party.party() + (party.own() ? " (own)" : ""))
        .column(
            "STATUS",
            party ->
                QuantityText.toLowerCaseWords(party.state()) + formatPartialStatuses(party.parts()))
        .column("SINCE", party -> QuantityText.formatTime(party.effective(), now))
        .column(
            "CONDITION", party -> party.condition() == null ? "none" : describe(party.condition()))
        .column("TEXT", party -> QuantityText.textOrDash(party.words()))
        .column("RECEIPT", party -> party.confirmed() ? "confirmed" : "not confirmed")
        .column(
            "LAST CONTACT",
            party ->
                party.own()
                    ? QuantityText.MISSING_VALUE
                    : QuantityText.formatTime(party.heard(), now))
        .print(output, "No party has a status: no terms are in force.");
  }

  private static String formatPartialStatuses(List<TermsViews.PartStatus> statuses) {
    return statuses.stream()
        .map(each ->
            "; " + QuantityText.toLowerCaseWords(each.state()) + ": " + describe(each.scope()))
        .collect(Collectors.joining());
  }

  private static void printOffers(Output output, List<Views.Offer> allOffers, Instant now) {
    for (Views.Offer offer : allOffers) {
      output.printLine(
          "offer "
              + QuantityText.shortId(offer.id())
              + " by "
              + offer.party()
              + " at "
              + QuantityText.formatTime(offer.said(), now)
              + scopeSuffix(offer.scope())
              + (offer.counters() == null
                  ? ""
                  : ", counters " + QuantityText.shortId(offer.counters()))
              + ": "
              + QuantityText.toLowerCaseWords(offer.state())
              + ", lapses "
              + QuantityText.formatTime(offer.lapses(), now)
              + ": "
              + QuantityText.textOrDash(offer.words())
              + (offer.condition() == null ? "" : " [" + describe(offer.condition()) + "]"));
    }
  }

  private static String scopeSuffix(Views.Scope scope) {
    return scope.zone() == null && scope.category() == null ? "" : ", of " + describe(scope);
  }

  private static String describe(Views.Scope scope) {
    if (scope.zone() == null) {
      return scope.category() == null ? "the whole line" : scope.category();
    }
    return (scope.category() == null ? "everything" : scope.category()) + " in " + scope.zone();
  }

  /** Describes a condition by listing its rules. */
  static String describe(Views.Condition condition) {
    return "only "
        + String.join("; ", condition.rules().stream().map(StatusPrinter::describe).toList());
  }

  private static String describe(Views.Condition.Rule rule) {
    StringBuilder text =
        new StringBuilder(rule.category() == null ? "any category" : rule.category())
            .append(" in ")
            .append(rule.zone() == null ? "any zone" : rule.zone());
    if (rule.times() != null) {
      text.append(", ").append(rule.times()).append(" UTC");
    }
    if (rule.floor() != null) {
      text.append(", ").append(rule.floor()).append(" to ").append(rule.ceiling());
    }
    return text.toString();
  }

  static void printStatuses(Output output, List<TermsViews.ChannelWord> statuses) {
    Instant now = Instant.now();
    Table.of(statuses)
        .column("PARTY", each -> each.party() + (each.own() ? " (own)" : ""))
        .column("SCOPE", each -> describe(each.scope()))
        .column(
            "STATUS",
            each -> QuantityText.toLowerCaseWords(each.state()) + (each.counts() ? "" : ", later"))
        .column("FROM", each -> QuantityText.formatTime(each.effective(), now))
        .column("SIGNED", each -> QuantityText.formatTime(each.said(), now))
        .column("CONDITION", each -> each.condition() == null ? "none" : describe(each.condition()))
        .column("TEXT", each -> QuantityText.textOrDash(each.words()))
        .print(output, "No party has declared a status.");
  }

  static void printContradictions(Output output, List<TermsViews.Contradiction> all) {
    if (all.isEmpty()) {
      output.printLine("No party contradicts itself.");
    }
    Instant now = Instant.now();
    for (TermsViews.Contradiction each : all) {
      output.printLine(
          each.party()
              + ", for the period from "
              + QuantityText.formatTime(each.from(), now)
              + (each.to() == null ? " onwards" : " to " + QuantityText.formatTime(each.to(), now)),
          Tone.HEADING);
      printStatus(output, "first stated", each.earlier(), now);
      printStatus(output, "later stated", each.later(), now);
    }
  }

  private static void printStatus(
      Output output, String label, TermsViews.ChannelWord status, Instant now) {
    output.printLine(
        "  %s, %s: %s %s from %s%s: %s"
            .formatted(
                label,
                QuantityText.formatTime(status.said(), now),
                describe(status.scope()),
                QuantityText.toLowerCaseWords(status.state()),
                QuantityText.formatTime(status.effective(), now),
                status.condition() == null ? "" : ", " + describe(status.condition()),
                QuantityText.textOrDash(status.words())));
  }

  static void printUncoveredNotices(Output output, TermsViews.Outside report) {
    Instant now = Instant.now();
    if (report.outside().isEmpty()) {
      output.printLine("Every active or imminent notice is covered by what is agreed.");
    }
    report.outside().forEach(each -> printUncoveredNotice(output, each, now));
    if (report.more() > 0) {
      output.printLine("and " + QuantityText.formatCount(report.more()) + " more");
    }
    if (!report.again().isEmpty()) {
      output.printLine(
          "Covered again since " + QuantityText.formatTime(report.since(), now), Tone.HEADING);
      report.again().forEach(each -> printUncoveredNotice(output, each, now));
    }
  }

  private static void printUncoveredNotice(
      Output output, TermsViews.OutsideNotice notice, Instant now) {
    output.printLine(
        "%s v%s of %s%s, to %s"
            .formatted(
                notice.reference(),
                notice.version(),
                notice.party(),
                notice.running()
                    ? ", running"
                    : ", from " + QuantityText.formatTime(notice.start(), now),
                QuantityText.formatTime(notice.end(), now)));
    for (TermsViews.OutsideReason reason : notice.reasons()) {
      output.printLine(
          "  for %s since %s: %s"
              .formatted(
                  reason.party(), QuantityText.formatTime(reason.effective(), now), reason.why()));
    }
  }

  static void printReconciliation(Output output, TermsViews.Reconciliation report) {
    output.printLine(
        "Suspended by "
            + report.suspendedBy()
            + scopeSuffix(report.scope())
            + " in entry "
            + report.suspendedAt()
            + (report.restoredAt() == null
                ? "; not restored yet"
                : "; restored in entry " + report.restoredAt()),
        Tone.HEADING);
    Instant now = Instant.now();
    Table.of(report.entries())
        .column("ENTRY", entry -> Long.toString(entry.index()))
        .column("SIGNED", entry -> QuantityText.formatTime(entry.signed(), now))
        .column("PARTY", entry -> entry.party())
        .column("KIND", entry -> entry.kind())
        .column("VERDICT", entry -> RecordCommand.formatVerdict(entry))
        .column("CONFIRMED", entry -> entry.confirmed() ? "yes" : "no")
        .column("ID", entry -> QuantityText.shortId(entry.id()))
        .print(output, "Nothing was recorded during the suspension.");
    if (report.more() > 0) {
      output.printLine(
          "and " + QuantityText.formatCount(report.more()) + " more: see \"hotline record show\"");
    }
  }
}
