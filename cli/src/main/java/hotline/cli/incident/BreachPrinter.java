package hotline.cli.incident;

import hotline.api.view.casefile.BreachClaimViews;
import hotline.api.view.casefile.StatisticViews;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Prints breach claims and statistics in human-readable form. */
final class BreachPrinter {
  private static final int AGAINST_COLUMN_WIDTH_MAX = 32;

  private BreachPrinter() {}

  static void printList(Output output, List<BreachClaimViews.Breach> breaches) {
    Instant now = Instant.now();
    Table.of(breaches)
        .column("BREACH", each -> Long.toString(each.by().index()))
        .column("BY", each -> each.by().party())
        .column("OF", each -> each.accused())
        .column("FROM", each -> QuantityText.formatTime(each.from(), now))
        .column("STATE", each -> QuantityText.toLowerCaseWords(each.state()))
        .column("ANSWER", each -> formatLatestAnswer(each))
        .column(
            "AGAINST",
            each -> QuantityText.truncate(each.against().toString(), AGAINST_COLUMN_WIDTH_MAX))
        .print(output, "Nobody has claimed a breach.");
  }

  private static String formatLatestAnswer(BreachClaimViews.Breach breach) {
    return breach.answers().isEmpty()
        ? QuantityText.MISSING_VALUE
        : QuantityText.toLowerCaseWords(breach.answers().getLast().word())
            + (breach.overdue() ? ", overdue" : "");
  }

  static void printDetails(Output output, BreachClaimViews.Breach breach) {
    Instant now = Instant.now();
    ItemPrinter printer = new ItemPrinter(output, now);
    output.printLine(
        "breach %s: %s of %s, %s"
            .formatted(
                breach.by().index(),
                breach.by().party(),
                breach.accused(),
                QuantityText.toLowerCaseWords(breach.state())),
        Tone.HEADING);
    printer.printLabelledLine("against", breach.against().toString());
    printer.printLabelledLine("when", printer.formatTimeSpan(breach.from(), breach.to()));
    String where = formatLocation(breach);
    if (!where.isEmpty()) {
      printer.printLabelledLine("where", where);
    }
    printer.printLabelledLine(
        "claimed",
        printer.formatAttribution(breach.by()) + ": " + QuantityText.textOrDash(breach.words()));
    for (BreachClaimViews.BreachAnswer answer : breach.answers()) {
      printer.printLabelledLine(
          "answer",
          printer.formatAttribution(answer.by())
              + ": "
              + QuantityText.toLowerCaseWords(answer.word())
              + (answer.until() == null
                  ? ""
                  : " until " + QuantityText.formatTime(answer.until(), now))
              + (answer.text() == null ? "" : ": " + QuantityText.textOrDash(answer.text())));
    }
    if (breach.overdue()) {
      printer.printLabelledLine(
          "overdue", "the time that " + breach.accused() + " asked for has passed");
    }
    for (BreachClaimViews.FollowUp step : breach.followUps()) {
      printer.printLabelledLine(
          "then",
          printer.formatAttribution(step.by())
              + ": "
              + QuantityText.toLowerCaseWords(step.step())
              + ": "
              + QuantityText.textOrDash(step.words()));
    }
    output.printLine("id       " + breach.by().id(), Tone.ASIDE);
  }

  private static String formatLocation(BreachClaimViews.Breach breach) {
    List<String> parts = new ArrayList<>();
    if (breach.place() != null) {
      parts.add(breach.place().text().toString());
    }
    if (breach.band() != null) {
      parts.add(breach.band().text());
    }
    if (breach.zone() != null) {
      parts.add("zone " + breach.zone());
    }
    return String.join(", ", parts);
  }

  static void printStatistics(Output output, StatisticViews.Statistics figures) {
    output.printLine(
        "over " + QuantityText.formatCount(figures.entries(), "entries", "entry"), Tone.HEADING);
    Table.of(figures.answers())
        .column("ASKED", each -> each.party())
        .column("KIND", each -> each.kind())
        .column("ANSWERED", each -> QuantityText.formatCount(each.count()))
        .column("UNANSWERED", each -> QuantityText.formatCount(each.unanswered()))
        .column("MEDIAN", each -> QuantityText.formatSeconds(each.medianMs()))
        .column("9 OF 10 WITHIN", each -> QuantityText.formatSeconds(each.p90Ms()))
        .print(output, "No questions have been asked.");
    output.printLine("");
    Table.of(figures.weeks())
        .column("WEEK", each -> each.week())
        .column("PARTY", each -> each.party())
        .column("NOTICES", each -> QuantityText.formatCount(each.notices()))
        .column("LATE", each -> QuantityText.formatCount(each.lateNotices()))
        .column("CROSSINGS", each -> QuantityText.formatCount(each.crossings()))
        .column("LATE", each -> QuantityText.formatCount(each.lateCrossings()))
        .column("MISSED CHECKS", each -> QuantityText.formatCount(each.missedChecks()))
        .column("BREACHES", each -> QuantityText.formatCount(each.breachesClaimed()))
        .column("ACCEPTED", each -> QuantityText.formatCount(each.breachesAccepted()))
        .column("DISPUTED", each -> QuantityText.formatCount(each.breachesDisputed()))
        .column("WITHDRAWN", each -> QuantityText.formatCount(each.breachesWithdrawn()))
        .print(output, "No weeks.");
    output.printLine("");
    printOutcomes(output, figures.weeks());
    Table.of(figures.places())
        .column("PLACE", each -> each.place())
        .column("PARTY", each -> each.party())
        .column("NOTICES", each -> QuantityText.formatCount(each.notices()))
        .column("BREACHES", each -> QuantityText.formatCount(each.breachesClaimed()))
        .print(output, "No places.");
  }

  private static void printOutcomes(Output output, List<StatisticViews.WeekCount> weeks) {
    Table table =
        new Table(
            "WEEK", "PARTY", "ACTIVATED", "WILCO", "UNABLE", "ARRANGED", "OVERTAKEN", "DISPUTES");
    for (StatisticViews.WeekCount week : weeks) {
      StatisticViews.FlightOutcomes flown = week.flown();
      table.addRow(
          week.week(),
          week.party(),
          QuantityText.formatCount(flown.activated()),
          QuantityText.formatCount(flown.wilco()),
          QuantityText.formatCount(flown.unable()),
          QuantityText.formatCount(flown.arranged()),
          QuantityText.formatCount(flown.overtaken()),
          QuantityText.formatCount(flown.disputes()));
    }
    output.printTable(table, "No figures for conflicts.");
    output.printLine("");
  }
}
