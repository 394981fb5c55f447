package hotline.node.service.upkeep;

import static java.util.Objects.requireNonNull;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.alarm.WarningKind;
import hotline.api.query.FlightAttentionApi.PastFlight;
import hotline.api.request.NoticeRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.SequencerState;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.clock.SettledClock;
import hotline.node.message.StatementText;
import hotline.node.own.AreaPeriodStore.Period;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.node.service.notice.WaitingNotices;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles this party's flights that are still live a day after their declared end. The record keeps
 * such a flight in the memory of every node, and counts it against the party's quota, until it is
 * ended. This class ends those that have not flown as far as the node knows, and lists the others
 * for an officer.
 *
 * <p>The time and the order of the endings follow from the record alone, so they reveal nothing
 * about the route of a broad flight. Nothing is signed while the host is not recording, because a
 * statement that waits in the outbox raises alarms.
 *
 * <p>This class is thread-safe.
 */
public final class PastFlights implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(PastFlights.class);
  private static final long PAST_AFTER_US = TimeUnit.DAYS.toMicros(1);

  /** How long a flight that is entered afterwards is left to whoever is entering it. */
  private static final long SIGNED_BEFORE_US = TimeUnit.HOURS.toMicros(1);

  /** How long a node that has started is given to load its strips and to contact the host. */
  private static final Duration START_DELAY = Duration.ofMinutes(1);

  private static final Duration IDLE_DELAY = Duration.ofSeconds(30);
  private static final Duration BUSY_DELAY = Duration.ofSeconds(2);

  /** The number of endings that an officer's next statement may have to wait behind. */
  private static final int BATCH_MAX = 100;

  private final ServiceContext context;
  private final SettledClock settledClock;
  private final PrivateStore store;
  private final NoticeService notices;
  private final Supplier<SequencerState> sequencer;
  private final Loop loop;
  private final long createdNs;

  /**
   * The flights that the node has tried to end. One that remains live is left to an officer,
   * because the record keeps every refused statement. Only the loop accesses this set.
   */
  private final Set<NoticeRef> attempted = new HashSet<>();

  /** The flights that the latest pass has left to an officer, the oldest first. */
  private volatile List<NoticeRef> leftToOfficer = List.of();

  /** Creates the component without starting it. */
  public PastFlights(
      ServiceContext context,
      SettledClock settledClock,
      PrivateStore store,
      NoticeService notices,
      Supplier<SequencerState> sequencer) {
    this.context = context;
    this.settledClock = settledClock;
    this.store = store;
    this.notices = notices;
    this.sequencer = sequencer;
    createdNs = context.threads().nanoTime();
    loop = context.threads().newLoop("past-flights", this::runPass);
  }

  public void start() {
    loop.start();
  }

  private Duration runPass() {
    // The outbox is read before the record, so that a statement cannot be missed in between.
    boolean maySign = context.outbox().size() == 0 && isHostRecording();
    List<Notice> past;
    try {
      past = findPastFlights();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot examine the past flights; trying again later");
      return IDLE_DELAY;
    }
    attempted.retainAll(past.stream().map(Notice::versionRef).collect(Collectors.toSet()));
    long settledUs = Micros.fromInstant(settledClock.instant());
    List<NoticeRef> left = new ArrayList<>();
    List<NoticeRef> due = new ArrayList<>();
    for (Notice flight : past) {
      if (attempted.contains(flight.versionRef()) || mayHaveFlown(flight)) {
        left.add(flight.versionRef());
      } else if (isPast(flight, settledUs) && flight.saidUs() <= settledUs - SIGNED_BEFORE_US) {
        due.add(flight.versionRef());
      }
    }
    if (!left.equals(leftToOfficer)) {
      leftToOfficer = List.copyOf(left);
      context.changes().increment();
    }
    if (maySign && context.threads().nanoTime() - createdNs >= START_DELAY.toNanos()) {
      due.stream().limit(BATCH_MAX).takeWhile(_ -> !loop.isClosed()).forEach(this::endUnflown);
    }
    return due.isEmpty() || !isHostRecording() ? IDLE_DELAY : BUSY_DELAY;
  }

  private boolean isHostRecording() {
    SequencerState state = sequencer.get();
    return (state == SequencerState.RUNNING || state == SequencerState.REACHED)
        && !context.warnings().isActive(WarningKind.CATCHING_UP);
  }

  /**
   * Returns the past flights, the oldest first. It omits the periods from which an imported area is
   * still renewed, because ending the last of them would stop the renewal.
   */
  private List<Notice> findPastFlights() throws IOException {
    long nowUs = nowUs();
    List<Notice> past =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> isPast(each, nowUs) && each.party().equals(context.party()))
                .filter(each -> each.mode() == context.config().mode())
                .toList());
    if (past.isEmpty()) {
      return past;
    }
    Set<EntityId> renewed =
        store.areaPeriods().periods().stream()
            .map(Period::flight)
            .map(NoticeRef::entity)
            .collect(Collectors.toSet());
    return past.stream()
        .filter(each -> !renewed.contains(each.entity()))
        .sorted(Comparator.comparingLong(Notice::endUs))
        .toList();
  }

  private static boolean isPast(Notice flight, long nowUs) {
    return flight.endUs() <= nowUs - PAST_AFTER_US;
  }

  private boolean mayHaveFlown(Notice flight) {
    return flight.state() != NoticeState.ACCEPTED
        || notices.lives().lifeOf(flight.entity()).hasSignOfTakeOff()
        || notices.lives().phaseOf(flight).mayHaveLeft();
  }

  /**
   * Ends a flight, unless this node lacks its volumes. It has then lost the flight's data, or
   * another node of the party holds it, so it would not know of a take-off.
   */
  private void endUnflown(NoticeRef flight) {
    attempted.add(flight);
    if (!notices.ownAirspace(flight).declared().isEmpty()) {
      Reply _ = enqueueEnding(flight);
    }
  }

  private Reply enqueueEnding(NoticeRef flight) {
    return context.statements().enqueue(new NoticeBody.End(flight.entity(), flight.version()));
  }

  /** Returns the flights that only an officer can end, the oldest first. */
  public List<PastFlight> list() {
    return findListed().stream()
        .map(each ->
            new PastFlight(
                each.entity().hex(),
                UndeclaredFlights.displayName(store, each.entity()),
                Micros.toInstant(each.endUs()),
                NoticeStatus.valueOf(each.state().name()),
                notices.lives().isAircraftWatched(each.entity())))
        .toList();
  }

  /** Returns the flights of the latest pass that have not been amended or ended since. */
  private List<Notice> findListed() {
    List<NoticeRef> left = leftToOfficer;
    if (left.isEmpty()) {
      return List.of();
    }
    Set<EntityId> waiting = WaitingNotices.flightsIn(context.outbox());
    long nowUs = nowUs();
    return context.read(state ->
        left.stream()
            .flatMap(each -> state.notices().findLive(each.entity()).stream())
            .filter(each -> isPast(each, nowUs) && !waiting.contains(each.entity()))
            .toList());
  }

  /** Ends those of the requested flights that are still listed. */
  public Reply end(NoticeRequest.EndPast request) {
    Set<String> requested = new HashSet<>(request.entities());
    if (requested.isEmpty() || requested.size() > NoticeRequest.EndPast.FLIGHTS_MAX) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of("past-flights.choose", NoticeRequest.EndPast.FLIGHTS_MAX));
    }
    List<StatementId> signed = new ArrayList<>();
    List<Reply> replies = new ArrayList<>();
    for (Notice flight : findListed()) {
      if (requested.contains(flight.entity().hex())) {
        Reply reply = enqueueEnding(flight.versionRef());
        if (!reply.done()) {
          replies.add(reply);
          break;
        }
        signed.add(StatementText.parseId(requireNonNull(reply.id())).orElseThrow());
      }
    }
    replies.addAll(context.statements().awaitOutcomes(signed));
    if (replies.isEmpty()) {
      return Reply.refused(RefusalCodes.VERSION_OUTDATED, Sentence.of("past-flights.not-listed"));
    }
    Sentence count =
        Sentence.of(
            "past-flights.signed", replies.stream().filter(Reply::done).count(), requested.size());
    // The host records the statements in their order, so the last reply holds for all of them.
    Reply decisive =
        replies.stream().filter(each -> !each.done()).findFirst().orElse(replies.getLast());
    return decisive.withState(decisive.state(), count.followedBy(decisive.sentence()));
  }

  private long nowUs() {
    return Micros.fromInstant(context.clock().instant());
  }

  @Override
  public void close() {
    loop.close();
  }
}
