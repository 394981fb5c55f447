package hotline.node.service.imports;

import hotline.airspace.TimeInterval;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.alarm.WarningKind;
import hotline.api.request.NoticeRequest;
import hotline.api.view.NoticeStatus;
import hotline.line.base.EntityId;
import hotline.line.body.Kind;
import hotline.line.notice.EndedNotice;
import hotline.line.notice.Notice;
import hotline.line.status.Statuses;
import hotline.line.terms.Terms;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.own.AreaPeriodStore.Period;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.notice.NoticeService;
import hotline.record.statement.Statement;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Keeps seven days of each imported area declared until the area ends, and raises a warning if it
 * cannot. An area is renewed as long as its last period has not been ended, or replaced by the
 * period of another area.
 *
 * <p>Each pass derives what is missing from the stored periods and the record. A restart, a refusal
 * or days without the host therefore need no recovery, and nothing is declared twice.
 *
 * <p>This class is thread-safe.
 */
public final class AreaRenewals implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(AreaRenewals.class);

  private static final Duration IDLE_DELAY = Duration.ofSeconds(20);
  private static final Duration BUSY_DELAY = Duration.ofSeconds(1);

  /** How long a client may pause during an import, and how long the host may take to answer. */
  private static final long PAUSE_MAX_US = TimeUnit.MINUTES.toMicros(2);

  /** The pause after a failure. It is long, because the record keeps every refused statement. */
  private static final long RETRY_US = TimeUnit.HOURS.toMicros(1);

  /** A missing period that starts within this time sounds. A short outage therefore does not. */
  private static final long ALARM_LEAD_US = ItemPeriods.DEFAULT_HORIZON_US - RETRY_US;

  /**
   * A series as the record shows it.
   *
   * @param last the flight of its last period
   * @param signedUs when one of its flights was last signed
   */
  private record Running(String id, String name, AreaSeries series, EntityId last, long signedUs) {}

  /**
   * The latest declaration for a series.
   *
   * @param failure what to report if its period is still missing afterwards
   * @param failureWhileQueued what to report until its outcome is known
   */
  private record Attempt(
      TimeInterval period, long atUs, Sentence failure, Sentence failureWhileQueued) {}

  /** The next period of a series at a time. It is cached, because sunrises are slow to compute. */
  private record Outlook(
      AreaSeries series, long longestUs, long atUs, Optional<TimeInterval> next) {
    boolean holdsAt(long nowUs) {
      long untilUs = next.map(TimeInterval::startUs).orElse(atUs + ItemPeriods.DEFAULT_HORIZON_US);
      return atUs <= nowUs && nowUs < untilUs;
    }
  }

  private record Failure(String name, long fromUs, Sentence cause) {}

  private final ServiceContext context;
  private final SettledClock settledClock;
  private final PrivateStore store;
  private final PlanningService planning;
  private final NoticeService notices;
  private final Loop loop;
  private final Map<String, Outlook> outlooksBySeries = new ConcurrentHashMap<>();

  // Only the loop accesses the remaining fields.
  private final Map<String, Attempt> attemptsBySeries = new HashMap<>();
  private final RenewalWarning notRenewed;
  private final RenewalWarning withoutEnd;
  private @Nullable Set<EntityId> reservationsWithoutEnd;

  /** Creates the component without starting it. */
  public AreaRenewals(
      ServiceContext context,
      SettledClock settledClock,
      PrivateStore store,
      PlanningService planning,
      NoticeService notices) {
    this.context = context;
    this.settledClock = settledClock;
    this.store = store;
    this.planning = planning;
    this.notices = notices;
    notRenewed = new RenewalWarning(context.warnings(), WarningKind.AREAS_NOT_RENEWED);
    withoutEnd = new RenewalWarning(context.warnings(), WarningKind.AREAS_WITHOUT_END);
    loop = context.threads().newLoop("areas", this::runPass);
  }

  public void start() {
    loop.start();
  }

  /** Changes the state of a flight. If that ends a period, the reply says what follows from it. */
  public Reply changeState(NoticeRequest.ChangeState request) {
    Sentence note =
        request.state() == NoticeStatus.ENDED ? describeEnding(request.entity()) : Sentence.EMPTY;
    Reply reply = notices.changeState(request);
    return reply.done() && !note.isEmpty()
        ? reply.withState(reply.state(), reply.sentence().followedBy(note))
        : reply;
  }

  private Sentence describeEnding(String idOrReference) {
    EntityId flight = notices.findLiveNotice(idOrReference).map(Notice::entity).orElse(null);
    try {
      for (List<Period> periods : periodsBySeries().values()) {
        if (periods.stream().anyMatch(each -> each.flight().entity().equals(flight))) {
          return findRunning(periods)
              .filter(each -> nextPeriodOf(each).isPresent())
              .map(each ->
                  each.last().equals(flight)
                      ? Sentence.of("import.renewal.stopped", each.name())
                      : Sentence.of(
                          "import.renewal.continues",
                          each.name(),
                          NoticeText.shortReference(each.last())))
              .orElse(Sentence.EMPTY);
        }
      }
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      LOG.atWarn().setCause(e).log("cannot read whether a flight is a period of an area");
    }
    return Sentence.EMPTY;
  }

  private Duration runPass() {
    if (!context.isParty() || context.terms().isEmpty()) {
      return IDLE_DELAY;
    }
    try {
      return renewAll() ? BUSY_DELAY : IDLE_DELAY;
    } catch (IOException e) {
      // The warnings about the disk and the database sound, and the areas have days in hand.
      LOG.atWarn().setCause(e).log("cannot renew the imported areas; trying again later");
      return IDLE_DELAY;
    }
  }

  /** Declares at most one period of each series, and returns whether more may be due. */
  private boolean renewAll() throws IOException {
    // The outbox is read before the record, so that a flight cannot be missed in between.
    var pass = new Pass(oldestWaitingFlightUs());
    List<String> pastEstimate = new ArrayList<>();
    Map<String, List<Period>> all = periodsBySeries();
    attemptsBySeries.keySet().retainAll(all.keySet());
    outlooksBySeries.keySet().retainAll(all.keySet());
    for (List<Period> periods : all.values()) {
      try {
        Running area = findRunning(periods).orElse(null);
        store.areaPeriods().detach(findFinished(periods, area));
        if (area != null && !loop.isClosed()) {
          findDuePeriod(area).ifPresent(due -> pass.renew(area, due));
          if (area.series().isPastEstimate(nowUs())) {
            pastEstimate.add(area.name());
          }
        }
      } catch (JacksonException | IllegalArgumentException | RefusedException e) {
        String name = nameOf(periods.getLast().flight().entity());
        pass.failures.add(new Failure(name, nowUs(), Sentence.from(e)));
      }
    }
    reportFailures(pass.failures);
    reportUnknownEnds(pastEstimate);
    return pass.isBusy;
  }

  /** One pass over the periods that are due. */
  private final class Pass {
    private final List<Failure> failures = new ArrayList<>();
    private final boolean lacksHost;

    /** Whether the record may lack a period, or an ending, that has been signed. */
    private boolean mustWait;

    private boolean isBusy;

    Pass(OptionalLong waitingSinceUs) {
      Warnings warnings = context.warnings();
      mustWait = waitingSinceUs.isPresent() || warnings.isActive(WarningKind.CATCHING_UP);
      lacksHost =
          warnings.isActive(WarningKind.NOT_REACHABLE.about(terms().host()))
              || waitingSinceUs.orElse(Long.MAX_VALUE) < nowUs() - PAUSE_MAX_US;
    }

    void renew(Running area, TimeInterval due) {
      Sentence obstacle =
          lacksHost
              ? Sentence.of("import.renewal.no-host")
              : isSuspended(area, due)
                  ? Sentence.of("import.renewal.suspended")
                  : attempt(area, due);
      if (!obstacle.isEmpty() && due.startUs() < nowUs() + ALARM_LEAD_US) {
        failures.add(new Failure(area.name(), due.startUs(), obstacle));
      }
    }

    /** Declares a period if it is time to, and returns why an earlier attempt has failed. */
    private Sentence attempt(Running area, TimeInterval due) {
      Attempt latest = attemptsBySeries.get(area.id());
      Attempt earlier = latest != null && latest.period().overlaps(due) ? latest : null;
      if (mustWait) {
        isBusy = true;
        return earlier == null ? Sentence.EMPTY : earlier.failureWhileQueued();
      }
      Sentence failure = earlier == null ? Sentence.EMPTY : earlier.failure();
      if (earlier == null || Math.abs(nowUs() - earlier.atUs()) >= RETRY_US) {
        Reply reply = planning.declare(requestFor(area, due));
        isBusy = true;
        mustWait = reply.state() == Reply.State.QUEUED;
        attemptsBySeries.put(
            area.id(),
            reply.done()
                ? new Attempt(due, nowUs(), Sentence.of("import.renewal.not-recorded"), failure)
                : new Attempt(due, nowUs(), reply.sentence(), reply.sentence()));
      }
      return failure;
    }
  }

  private OptionalLong oldestWaitingFlightUs() {
    return context.outbox().waitingStatements().stream()
        .map(Statement::header)
        .filter(each -> each.kind() == Kind.NOTICE.code() || each.kind() == Kind.NOTICE_END.code())
        .mapToLong(each -> each.timeUs())
        .min();
  }

  private Map<String, List<Period>> periodsBySeries() throws IOException {
    return store.areaPeriods().periods().stream()
        .sorted(Comparator.comparingLong(each -> each.times().endUs()))
        .collect(Collectors.groupingBy(Period::series, TreeMap::new, Collectors.toList()));
  }

  /** Returns a series, unless none of its periods is recorded or the last one has been ended. */
  private Optional<Running> findRunning(List<Period> periods) throws IOException {
    List<Period> recorded =
        periods.stream()
            .filter(each -> findLive(each).isPresent() || findEnded(each).isPresent())
            .toList();
    if (recorded.isEmpty() || findEnded(recorded.getLast()).isPresent()) {
      return Optional.empty();
    }
    Period last = recorded.getLast();
    List<TimeInterval> times = recorded.stream().map(Period::times).toList();
    long signedUs =
        recorded.stream()
            .flatMap(each -> findLive(each).stream())
            .mapToLong(Notice::saidUs)
            .max()
            .orElse(0);
    EntityId flight = last.flight().entity();
    return store
        .areaPeriods()
        .requestOf(last)
        .map(request ->
            new Running(
                last.series(), nameOf(flight), new AreaSeries(request, times), flight, signedUs));
  }

  /**
   * Returns the periods that no longer matter. If a series has been stopped, these are all that
   * were declared before, so that the area can be imported again.
   */
  private List<Period> findFinished(List<Period> periods, @Nullable Running area) {
    long settledUs = Micros.fromInstant(settledClock.instant());
    if (area != null) {
      return periods.stream()
          .filter(each ->
              each.flight().entity().equals(area.last())
                  ? area.series().endUs() < settledUs
                  : each.times().endUs() < settledUs)
          .toList();
    }
    long stopIndex =
        periods.reversed().stream()
            .flatMap(each -> findEnded(each).stream())
            .mapToLong(EndedNotice::endIndex)
            .findFirst()
            .orElse(0);
    return periods.stream()
        .filter(each ->
            findLive(each)
                .map(flight -> flight.index() < stopIndex)
                .orElseGet(() -> findEnded(each).isPresent() || each.times().endUs() < settledUs))
        .toList();
  }

  private Optional<Notice> findLive(Period period) {
    return context
        .read(state -> state.notices().findLive(period.flight().entity()))
        .filter(each -> each.version() >= period.flight().version());
  }

  private Optional<EndedNotice> findEnded(Period period) {
    return context.read(state -> state.notices().findEnded(period.flight().entity()));
  }

  private Optional<TimeInterval> nextPeriodOf(Running area) {
    AreaSeries series = area.series();
    long nowUs = nowUs();
    long longestUs = terms().limits().noticeDurationUs();
    Outlook known = outlooksBySeries.get(area.id());
    if (known == null
        || !known.series().equals(series)
        || known.longestUs() != longestUs
        || !known.holdsAt(nowUs)) {
      known = new Outlook(series, longestUs, nowUs, series.nextPeriod(nowUs, longestUs));
      outlooksBySeries.put(area.id(), known);
    }
    return known.next();
  }

  private Optional<TimeInterval> findDuePeriod(Running area) {
    // A client declares the periods of an import one by one, and may not have finished.
    boolean mayBeImporting =
        !attemptsBySeries.containsKey(area.id())
            && Math.abs(nowUs() - area.signedUs()) < PAUSE_MAX_US;
    return nextPeriodOf(area).filter(next -> !mayBeImporting && area.series().isDue(next, nowUs()));
  }

  private NoticeRequest.Declare requestFor(Running area, TimeInterval period) {
    NoticeRequest.Declare request = area.series().requestFor(period);
    return planning.isBroadUnlessChosen(area.last().hex())
        ? request.toBuilder().broad(true).build()
        : request;
  }

  /** Returns whether the rules would refuse a period because of a suspension. */
  private boolean isSuspended(Running area, TimeInterval period) {
    Terms terms = terms();
    String party = context.party();
    long nowUs = nowUs();
    if (terms.isAllowedWhileSuspended(Kind.NOTICE)
        || context.read(state -> state.statuses().blockedFlights(party, nowUs, terms))
            == Statuses.BlockedFlights.NONE) {
      return false;
    }
    var flights = List.of(planning.parseDraftFlight(requestFor(area, period)).notice().activity());
    return !context
        .read(state -> state.statuses().blockingSuspensions(party, nowUs, flights, terms))
        .isEmpty();
  }

  private void reportFailures(List<Failure> failures) {
    failures.sort(Comparator.comparingLong(Failure::fromUs));
    List<String> names = failures.stream().map(Failure::name).toList();
    Sentence text = RenewalWarning.naming("warning.areas-not-renewed", names);
    if (!failures.isEmpty()) {
      Failure first = failures.getFirst();
      Instant from = Micros.toInstant(first.fromUs()).truncatedTo(ChronoUnit.MINUTES);
      text =
          text.followedBy(Sentence.of("warning.areas-not-renewed.first", first.name(), from))
              .followedBy(first.cause());
    }
    notRenewed.set(names, text, context.clock().instant());
  }

  private void reportUnknownEnds(List<String> pastEstimate) throws IOException {
    List<String> notStored = findAreasWithoutStoredEnd();
    withoutEnd.set(
        Stream.concat(pastEstimate.stream(), notStored.stream()).toList(),
        RenewalWarning.naming("warning.areas-past-estimate", pastEstimate)
            .followedBy(RenewalWarning.naming("warning.areas-without-end", notStored)),
        context.clock().instant());
  }

  /** Returns the areas whose last period was imported without the area's end, and is not over. */
  private List<String> findAreasWithoutStoredEnd() throws IOException {
    Set<EntityId> flights = reservationsWithoutEnd;
    if (flights == null) {
      flights = Set.copyOf(store.areaPeriods().reservationsWithoutEnd());
      reservationsWithoutEnd = flights;
    }
    if (flights.isEmpty()) {
      return List.of();
    }
    long nowUs = nowUs();
    Map<String, EntityId> lastByName = new TreeMap<>();
    context
        .read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> each.party().equals(context.party()) && each.endUs() > nowUs)
                .toList())
        .stream()
        .sorted(Comparator.comparingLong(Notice::endUs))
        .forEachOrdered(each -> lastByName.put(nameOf(each.entity()), each.entity()));
    List<String> names = new ArrayList<>();
    for (var last : lastByName.entrySet()) {
      if (flights.contains(last.getValue()) && !store.areaPeriods().contains(last.getValue())) {
        names.add(last.getKey());
      }
    }
    return names;
  }

  private String nameOf(EntityId flight) {
    return store.label(flight).orElseGet(() -> NoticeText.shortReference(flight));
  }

  private Terms terms() {
    return context.terms().orElseThrow();
  }

  private long nowUs() {
    return Micros.fromInstant(context.clock().instant());
  }

  @Override
  public void close() {
    loop.close();
  }
}
