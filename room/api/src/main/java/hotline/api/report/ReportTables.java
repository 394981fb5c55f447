package hotline.api.report;

import hotline.api.input.Distances;
import hotline.api.view.DayReportViews.ConflictOutcome;
import hotline.api.view.DayReportViews.DayReport;
import hotline.api.view.DayReportViews.ReportedConflict;
import hotline.api.view.DayReportViews.ReportedFlight;
import hotline.api.view.DayReportViews.ReportedFlightState;
import hotline.api.view.DayReportViews.ReportedPlan;
import hotline.api.view.DayReportViews.ReportedRestriction;
import hotline.api.view.traffic.EncounterViews.EncounterAircraft;
import hotline.api.view.traffic.EncounterViews.EncounterFinding;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.text.Language;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Puts a report into words, which the page, the workbook and the command all show. */
public record ReportTables(DayReport report) {
  private static final Sentence NOTHING = Sentence.verbatim("–");

  /** A table, with the keys of its title and of its headings. */
  public record ReportTable(String key, String columnsKey, List<List<Sentence>> rows) {
    public Sentence title() {
      return Sentence.of(key);
    }

    public List<String> columns(Language language) {
      return language.textAsList(columnsKey);
    }
  }

  /** Says whose report this is, and when it was made. */
  public Sentence describeOrigin() {
    return Sentence.of("report.origin", nameOfParty(report.party()), time(report.made()));
  }

  /** Returns one line of totals for each table. */
  public List<Sentence> summary() {
    Sentence watched = Sentence.of("report.watched", Duration.ofSeconds(report.watchedS()));
    return List.of(
        totals("report.flights", report.flights(), it -> word("report.state", it.state())),
        totals("report.conflicts", report.conflicts(), it -> word("report.outcome", it.outcome())),
        totals("report.alerts", report.alerts(), it -> word("encounters.kind", it.kind()))
            .followedBy(report.watchedS() == 0 ? Sentence.of("report.unwatched") : watched),
        totals("report.restrictions", report.restrictions(), it -> word("report.kind", it.kind())));
  }

  private static <T> Sentence totals(String key, List<T> items, Function<T, Sentence> kindOf) {
    Map<Sentence, Integer> counts = new LinkedHashMap<>();
    items.forEach(each -> counts.merge(kindOf.apply(each), 1, Integer::sum));
    List<Sentence> kinds =
        counts.entrySet().stream()
            .sorted(Map.Entry.<Sentence, Integer>comparingByValue().reversed())
            .map(each -> join(": ", each.getKey(), each.getValue()))
            .toList();
    Sentence total = join(": ", Sentence.of(key), items.size());
    return Sentence.of(
        "report.total", items.isEmpty() ? total : remark(total, Sentence.join(" · ", kinds)));
  }

  public List<ReportTable> tables() {
    return List.of(
        table(
            "report.restrictions",
            "report.restrictions.columns",
            report.restrictions(),
            this::cellsOf),
        table("report.flights", "report.flights.columns", report.flights(), this::cellsOf),
        table("report.conflicts", "report.conflicts.columns", report.conflicts(), this::cellsOf),
        table("report.alerts", "report.alerts.columns", report.alerts(), this::cellsOf));
  }

  private static <T> ReportTable table(
      String key, String columnsKey, List<T> items, Function<T, List<Sentence>> cells) {
    return new ReportTable(key, columnsKey, items.stream().map(cells).toList());
  }

  private List<Sentence> cellsOf(ReportedFlight flight) {
    ReportedPlan planned = flight.planned();
    ReportedPlan declared = flight.declared();
    long delay =
        planned == null ? 0 : Duration.between(planned.start(), declared.start()).toMinutes();
    boolean isKept = flight.state() != ReportedFlightState.CANCELLED;
    return List.of(
        Sentence.verbatim(flight.name()),
        planned == null ? NOTHING : period(planned.start(), planned.end()),
        period(declared.start(), declared.end()),
        time(flight.activated()),
        time(flight.ended()),
        planned == null ? Sentence.of("report.route-gone") : compare(planned, declared),
        join(
            " · ",
            word("report.state", flight.state()),
            delay == 0 || !isKept
                ? null
                : Sentence.of(
                    delay > 0 ? "report.later" : "report.earlier", Duration.ofMinutes(delay)),
            flight.offPlan() == null
                ? null
                : Sentence.of("report.off-plan", time(flight.offPlan())),
            flight.broad() ? Sentence.of("broad.choice.broad") : null));
  }

  /** Describes the first route and levels, and those that have replaced them. */
  private static Sentence compare(ReportedPlan first, ReportedPlan last) {
    Sentence planned = join(" · ", first.route(), first.levels());
    Sentence changed =
        join(
            " · ",
            last.route().equals(first.route()) ? null : last.route(),
            last.levels().equals(first.levels()) ? null : last.levels());
    return changed.isEmpty() ? planned : Sentence.of("report.changed", planned, changed);
  }

  private List<Sentence> cellsOf(ReportedConflict conflict) {
    Sentence outcome = word("report.outcome", conflict.outcome());
    return List.of(
        Sentence.verbatim(conflict.name()),
        Sentence.verbatim(conflict.flight()),
        Sentence.verbatim(conflict.otherFlight()),
        conflict.start() == null ? NOTHING : period(conflict.start(), conflict.end()),
        Objects.requireNonNullElse(conflict.place(), NOTHING),
        join(
            " · ",
            conflict.resolved() == null ? outcome : remark(outcome, time(conflict.resolved())),
            conflict.arrangement() == null || conflict.outcome() == ConflictOutcome.ARRANGED
                ? conflict.arrangement()
                : Sentence.of("report.was-arranged", conflict.arrangement())));
  }

  private List<Sentence> cellsOf(LoggedEncounter alert) {
    Long acknowledgedS = alert.acknowledgedS();
    return List.of(
        time(alert.at()),
        join(" ", word("encounters.kind", alert.kind()), alert.number()),
        join(" · ", alert.aircraft().stream().map(EncounterAircraft::name).toList(), alert.area()),
        alert.closestMm() == null ? NOTHING : closest(alert.closestMm(), alert.closestFt()),
        acknowledgedS == null
            ? Sentence.of("traffic.unaccepted")
            : Sentence.of("format.seconds", acknowledgedS),
        join(
            " · ",
            Sentence.join(" · ", alert.findings().stream().map(ReportTables::describe).toList()),
            alert.nuisance() ? Sentence.of("traffic.nuisance") : null));
  }

  private static Sentence describe(EncounterFinding finding) {
    return word("encounters.finding", finding);
  }

  private static Sentence closest(long mm, @Nullable Integer feet) {
    return feet == null
        ? Sentence.of("encounters.height-unknown", Distances.formatSeparation(mm))
        : Sentence.of("format.closest", Distances.formatSeparation(mm), feet);
  }

  private List<Sentence> cellsOf(ReportedRestriction restriction) {
    return List.of(
        word("report.kind", restriction.kind()),
        Sentence.verbatim(nameOfParty(restriction.party())),
        time(restriction.start()),
        restriction.end() == null ? Sentence.of("report.not-lifted") : time(restriction.end()),
        restriction.details(),
        Sentence.join(
            " · ",
            restriction.answers().stream()
                .map(it -> join(" ", nameOfParty(it.party()), it.word().name(), time(it.said())))
                .toList()));
  }

  private static String nameOfParty(String party) {
    return party.isEmpty() ? party : Character.toUpperCase(party.charAt(0)) + party.substring(1);
  }

  private Sentence period(Instant start, @Nullable Instant end) {
    return Sentence.verbatim(time(start).toString().replace("Z", "") + "–" + time(end));
  }

  /** Formats a time to the minute, with its date unless that is the day of the report. */
  private Sentence time(@Nullable Instant at) {
    return at == null
        ? NOTHING
        : Sentence.verbatim(
            at.toString().substring(0, 16).replace(report.day() + "T", "").replace('T', ' ') + "Z");
  }

  private static Sentence word(String prefix, Enum<?> constant) {
    return Sentence.displayNameOf(prefix, constant);
  }

  private static Sentence remark(Sentence text, Sentence remark) {
    return Sentence.of("format.remark", text, remark);
  }

  private static Sentence join(String separator, @Nullable Object... parts) {
    return Sentence.join(separator, Arrays.stream(parts).filter(Objects::nonNull).toList());
  }
}
