package hotline.node.service.report;

import hotline.alarms.TitleNames;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.api.query.EncounterApi;
import hotline.api.query.ImportApi;
import hotline.api.query.ReportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.DayReportViews.DayReport;
import hotline.api.view.DayReportViews.ReportedConflict;
import hotline.api.view.DayReportViews.ReportedFlight;
import hotline.api.view.DayReportViews.ReportedFlightState;
import hotline.api.view.DayReportViews.ReportedRestriction;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.EncounterViews.EncounterLog;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.flight.FlightAirspace;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.terms.Retention;
import hotline.line.terms.TermsDefaults;
import hotline.node.base.RequestMemory;
import hotline.node.details.ConflictJournal;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.FlightHistory;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.ViewContext;
import hotline.node.service.imports.ImportService;
import hotline.node.service.message.MessageViews;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.report.FlightsOfDay.Flight;
import hotline.node.service.sortie.SortieViews;
import hotline.node.service.sortie.VolumeViews;
import hotline.spreadsheet.DayExport;
import hotline.spreadsheet.FlightCopy;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.text.Words;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports and repeats a day. The state of the line forgets old flights, messages and statuses, so
 * an older day is read from the state at the end of the following day. This class is thread-safe.
 */
public final class ReportService implements ReportApi {
  private static final int FLIGHTS_MAX = 2_000;
  private static final int CONFLICTS_MAX = 5_000;
  private static final int RESTRICTIONS_MAX = 1_000;
  private static final int ENCOUNTERS_PER_PAGE = 1_000;
  private static final int ENCOUNTERS_MAX = 5_000;
  private static final long SCANNED_ENTRIES_MAX = 100_000;
  private static final long HEAP_BYTES = 16 << 20;
  private static final int REPEATED_DAYS_AHEAD_MAX = 366;
  private static final Duration SHORT_NOTICE = Duration.ofHours(2);
  private static final Pattern EMERGENCY =
      Pattern.compile("evac|emergency|scramble|эвак|tahliye|اخلاء");

  /** The services that read the record as it was at one instant, or as it is. */
  public record Sources(ViewContext context, NoticeService notices, MessageViews messages) {}

  private final ServiceContext present;
  private final Function<Instant, Sources> sourcesAt;
  private final PrivateStore store;
  private final ConflictJournal journal;
  private final EncounterApi encounters;
  private final ImportService imports;

  /** The checks of flights have another instance, so that they never wait for a report. */
  private final FlightHistory history;

  public ReportService(
      ServiceContext present,
      Function<Instant, Sources> sourcesAt,
      PrivateStore store,
      ConflictJournal journal,
      EncounterApi encounters,
      ImportService imports) {
    this.present = present;
    this.sourcesAt = sourcesAt;
    this.store = store;
    this.journal = journal;
    this.encounters = encounters;
    this.imports = imports;
    history = new FlightHistory(present.record());
  }

  @Override
  public DayReport dayReport(String day) {
    try {
      return new Reading(day).report();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  @Override
  public byte[] exportReport(String day) {
    return DayExport.report(dayReport(day));
  }

  @Override
  public ImportApi.ImportedFile repeatFlights(RepeatQuery query) {
    try {
      return imports.importCopies(
          new Reading(query.day())
              .copy(query.on(), Objects.requireNonNullElse(query.flights(), List.of())));
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private static RefusedException unreadable(IOException cause) {
    return new RefusedException(
        RefusalCodes.DISK, Sentence.of("report.unreadable", cause.getMessage()));
  }

  /** The work of one request. */
  private final class Reading {
    private final Instant now = present.clock().instant();
    private final List<Sentence> gaps = new ArrayList<>();
    private final Day day;
    private final Sources sources;
    private final FlightsOfDay finder;
    private final List<Flight> flights;

    Reading(String typedDay) {
      day = Day.parse(typedDay, now);
      RequestMemory.reserveInTurn(HEAP_BYTES);
      sources = sourcesAt.apply(day.plus(1).end());
      finder = new FlightsOfDay(sources.context(), sources.notices(), store);
      flights =
          limit("report.flights", finder.find(day), FLIGHTS_MAX).stream()
              .sorted(Comparator.comparing(Flight::start).thenComparing(Flight::name))
              .toList();
    }

    private <T> List<T> limit(String key, Stream<T> items, int max) {
      List<T> all = items.limit(max + 1L).toList();
      if (all.size() > max) {
        gaps.add(Sentence.of("report.gap.many", Sentence.of(key), max));
      }
      return all.subList(0, Math.min(max, all.size()));
    }

    DayReport report() throws IOException {
      present.config().urgentProfile().ifPresent(each -> gaps.add(each.sentence()));
      long gone = flights.stream().filter(each -> each.planned() == null).count();
      if (gone > 0) {
        gaps.add(Sentence.of("report.gap.routes", gone));
      }

      List<PastConflict> found = new ArrayList<>();
      for (Flight each : flights) {
        if (found.size() <= CONFLICTS_MAX) {
          found.addAll(PastConflict.of(each, journal.readHistoryOf(each.entity()), day));
        }
      }
      List<PastConflict> conflicts = limit("report.conflicts", found.stream(), CONFLICTS_MAX);
      Function<EntityId, List<FlightEvent>> events = readEvents(conflicts);

      List<LoggedEncounter> alerts = new ArrayList<>();
      long watchedS = readAlerts(alerts);
      Stream<ReportedRestriction> all =
          new DayRestrictions(sources.context(), present.record(), sources.messages(), day)
              .find(SCANNED_ENTRIES_MAX);
      List<ReportedRestriction> restrictions = limit("report.restrictions", all, RESTRICTIONS_MAX);
      return new DayReport(
          present.party(),
          day.toString(),
          now,
          gaps,
          flights.stream().map(each -> each.toView(events.apply(each.entity()), now)).toList(),
          conflicts.stream()
              .map(each -> each.toView(events, sources.context(), finder))
              .sorted(
                  Comparator.comparing(
                      (ReportedConflict it) -> Objects.requireNonNullElse(it.start(), Instant.MAX)))
              .toList(),
          watchedS,
          alerts.reversed(),
          restrictions.stream().sorted(Comparator.comparing(ReportedRestriction::start)).toList());
    }

    /** Reads the events of the day's flights, and of the other flights in some conflicts. */
    private Function<EntityId, List<FlightEvent>> readEvents(List<PastConflict> conflicts)
        throws IOException {
      Set<String> entities = new HashSet<>();
      long end = sources.context().view().entryCount();
      long first =
          flights.isEmpty()
              ? end
              : present.record().sizeAt(Day.of(flights.getFirst().start()).plus(-1).start());
      for (Flight each : flights) {
        entities.add(each.entity().hex());
        first = Math.min(first, each.index());
      }
      for (PastConflict each : conflicts) {
        entities.add(each.latest().other().entity().hex());
        first = Math.min(first, each.firstIndex());
      }
      if (end - first > SCANNED_ENTRIES_MAX) {
        first = end - SCANNED_ENTRIES_MAX;
        gaps.add(Sentence.of("report.gap.entries", SCANNED_ENTRIES_MAX));
      }

      Map<String, List<FlightEvent>> byFlight =
          history.find(entities, first, end).stream()
              .collect(Collectors.groupingBy(FlightEvent::entity));
      return flight -> byFlight.getOrDefault(flight.hex(), List.of());
    }

    /** Adds the dangers that sounded, newest first, and returns for how long a feed was working. */
    private long readAlerts(List<LoggedEncounter> alerts) {
      Retention retention =
          present.terms().map(it -> it.get(Retention.CLAUSE)).orElse(TermsDefaults.RETENTION);
      Duration kept = Duration.of(retention.privateUs(), ChronoUnit.MICROS);
      if (day.start().plus(kept).isBefore(now)) {
        gaps.add(Sentence.of("report.gap.alerts", kept));
      }

      try {
        EncounterLog log;
        int offset = 0;
        do {
          String date = day.toString();
          log = encounters.encounterLog(date, date, "", false, "", offset, ENCOUNTERS_PER_PAGE);
          log.encounters().stream().filter(each -> each.alarms() > 0).forEach(alerts::add);
          offset += ENCOUNTERS_PER_PAGE;
        } while (offset < Math.min(log.totals().encounters(), ENCOUNTERS_MAX));

        if (log.totals().encounters() > ENCOUNTERS_MAX) {
          gaps.add(Sentence.of("report.gap.many", Sentence.of("encounters.title"), ENCOUNTERS_MAX));
        }
        if (log.incompleteUntil() != null) {
          gaps.add(Sentence.of("encounters.incomplete", log.incompleteUntil()));
        }
        return log.totals().watchedS();
      } catch (RefusedException unreadable) {
        gaps.add(unreadable.reply().sentence());
        return 0;
      }
    }

    /** Copies the named flights, or else all that belong to the day, to another date. */
    List<FlightCopy> copy(String typedDate, List<String> names) throws IOException {
      Day on = Day.parse(typedDate, now);
      long daysAhead = ChronoUnit.DAYS.between(Day.of(now).date(), on.date());
      if (daysAhead < 0 || daysAhead > REPEATED_DAYS_AHEAD_MAX || on.equals(day)) {
        throw new BadInput("repeat.bad-date");
      }
      for (String name : names) {
        if (flights.stream().noneMatch(each -> isNamed(each, name))) {
          throw new BadInput("repeat.unknown-flight", name, day.toString());
        }
      }

      Function<EntityId, List<FlightEvent>> events = readEvents(List.of());
      Set<EntityId> unscheduled = names.isEmpty() ? findUnscheduled(events) : Set.of();
      List<FlightCopy> copies = new ArrayList<>();
      for (Flight each : flights) {
        if (names.isEmpty()
            ? each.belongsTo(day)
            : names.stream().anyMatch(name -> isNamed(each, name))) {
          copies.add(
              copyOf(
                  each,
                  events.apply(each.entity()),
                  on,
                  names.isEmpty(),
                  unscheduled.contains(each.entity())));
        }
      }
      if (copies.isEmpty() || !gaps.isEmpty()) {
        throw gaps.isEmpty()
            ? new BadInput("repeat.no-flights", day.toString())
            : new BadInput("repeat.too-large");
      }
      return copies;
    }

    /**
     * Returns the flights that are not part of the day's programme: those that are named as an
     * emergency, and those entered by hand at short notice once the flying had begun, unless that
     * is true of most flights.
     */
    private Set<EntityId> findUnscheduled(Function<EntityId, List<FlightEvent>> events)
        throws IOException {
      Set<EntityId> imported = new HashSet<>();
      store
          .importedRows()
          .rowsEndingAfter(day.start().getEpochSecond())
          .forEach(row -> imported.add(row.notice().entity()));
      Set<EntityId> found = new HashSet<>();
      Instant dayBegan = flights.stream().map(Flight::start).findFirst().orElse(now);
      for (Flight each : flights) {
        Instant earliest = each.start().minus(SHORT_NOTICE);
        if (!imported.contains(each.entity())
            && events.apply(each.entity()).stream()
                .filter(event -> event.version() == 1)
                .limit(1)
                .anyMatch(event ->
                    event.signed().isAfter(earliest) && event.signed().isAfter(dayBegan))) {
          found.add(each.entity());
        }
      }
      if (2 * found.size() > flights.size()) {
        found.clear();
      }
      flights.stream()
          .filter(
              it -> EMERGENCY.matcher(Words.fold(it.last().category() + " " + it.name())).find())
          .forEach(each -> found.add(each.entity()));
      return found;
    }

    private static boolean isNamed(Flight flight, String name) {
      String reference = NoticeText.shortReference(flight.entity());
      return Stream.of(
              flight.entity().hex(), flight.name(), reference, TitleNames.flightCode(reference))
          .anyMatch(name.strip()::equalsIgnoreCase);
    }

    private FlightCopy copyOf(
        Flight flight, List<FlightEvent> events, Day on, boolean isWholeDay, boolean isUnscheduled)
        throws IOException {
      var first = new NoticeRef(flight.entity(), 1);
      FlightAirspace airspace = sources.notices().ownAirspace(first).planned();
      ReportedFlight flown = flight.toView(events, now);

      List<Sentence> warnings = new ArrayList<>();
      long versionAtTakeOff =
          events.stream()
              .filter(each -> each.state() != NoticeStatus.ACCEPTED)
              .mapToLong(FlightEvent::version)
              .findFirst()
              .orElse(flight.last().version());
      if (store
          .enteredFlights()
          .findEntry(new NoticeRef(flight.entity(), versionAtTakeOff))
          .filter(entry -> entry.notice().version() > 1)
          .isPresent()) {
        warnings.add(Sentence.of("repeat.was-amended"));
      }
      if (isWholeDay && flown.state() == ReportedFlightState.CANCELLED) {
        warnings.add(Sentence.of("repeat.was-cancelled"));
      }
      if (isWholeDay && store.enteredFlights().awaitsPermission(first)) {
        warnings.add(Sentence.of("repeat.was-published"));
      }
      if (isUnscheduled) {
        warnings.add(Sentence.of("repeat.was-unscheduled"));
      }

      // The number of a track does not identify the same aircraft on another day.
      List<String> members =
          store.aircraftIdentifiers().membersOf(flight.entity()).stream()
              .filter(name -> !name.contains("/"))
              .toList();
      Instant start = Objects.requireNonNullElse(flown.planned(), flown.declared()).start();
      return new FlightCopy(
          NoticeText.shortReference(flight.entity()),
          NoticeRequest.Declare.builder(flight.last().category())
              .label(store.label(flight.entity()).orElse(null))
              .release(flight.last().release())
              .members(members.isEmpty() ? null : members)
              .broad((airspace.isBroad() || flight.isBroad()) ? Boolean.TRUE : null)
              .build(),
          sources
              .notices()
              .plannedFlight(first)
              .filter(it -> !it.where().isEmpty())
              .map(it ->
                  SortieViews.forCopy(
                      it,
                      airspace.flown().sortie(),
                      sources.context().config().tolerances(),
                      sources.context().inputReader()))
              .orElse(null),
          flown.planned() == null
              ? List.of()
              : VolumeViews.toVolumeViews(airspace.flown().volumes()),
          on.date(),
          Duration.between(Day.of(start).start(), on.start()),
          warnings);
    }
  }
}
