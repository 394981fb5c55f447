package hotline.node.service.notice;

import hotline.api.query.TakeOffApi;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.view.EnteredFlight;
import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Micros;
import hotline.node.own.FlightChangeStore;
import hotline.node.own.PrivateStore;
import hotline.node.own.TakeOffStore.AcceptedTakeOff;
import hotline.node.service.common.SigningContext;
import hotline.record.cbor.Decoded;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists this party's flights that are about to take off, and holds the latest answer of each one's
 * check. It sends nothing. This class is thread-safe.
 */
public final class TakeOffList implements TakeOffApi {
  private static final int LISTED_MAX = 100;
  private static final int CACHED_FLIGHTS_MAX = 2_000;

  /** How long an answer is shown, and can be accepted. */
  private static final Duration ANSWER_LIFETIME = Duration.ofMinutes(3);

  /** How long a change in flight may wait for the record before the officer has to act. */
  private static final long RECORDING_MAX_US = 10_000_000;

  /** An answer, with the stage in which it is listed. */
  private record Shown(TakeOffAnswer answer, TakeOffStage stage) {}

  private final SigningContext context;
  private final ChangeCounter changes;
  private final PrivateStore store;
  private final NoticeService notices;
  private final Supplier<TrafficPicture> traffic;
  private final Map<NoticeRef, Shown> answers = new ConcurrentHashMap<>();
  private final Map<NoticeRef, Boolean> isReservationByFlight =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));

  /** The flights that are being amended, and whose activation has yet to be signed. */
  private final Set<EntityId> beingActivated = ConcurrentHashMap.newKeySet();

  public TakeOffList(
      SigningContext context,
      ChangeCounter changes,
      PrivateStore store,
      NoticeService notices,
      Supplier<TrafficPicture> traffic) {
    this.context = context;
    this.changes = changes;
    this.store = store;
    this.notices = notices;
    this.traffic = traffic;
  }

  /** Shows an answer on every screen, in place of any earlier one for the flight. */
  public void show(NoticeRef flight, TakeOffAnswer answer) {
    show(flight, answer, TakeOffStage.CHECKED);
  }

  private void show(NoticeRef flight, TakeOffAnswer answer, TakeOffStage stage) {
    answers.values().removeIf(each -> !isRecent(each.answer));
    answers.put(flight, new Shown(answer, stage));
    changes.increment();
  }

  /**
   * Works like {@link #show} for an answer that stops an accepted take-off, and so has to sound.
   */
  public void showUnexpected(NoticeRef flight, TakeOffAnswer answer) {
    show(flight, answer, TakeOffStage.NOT_ACTIVATED);
  }

  /** Works like {@link #show} for the answer about a change in flight. */
  public void showChange(NoticeRef flight, TakeOffAnswer answer) {
    show(flight, answer, TakeOffStage.CHANGE_CHECKED);
  }

  /**
   * Returns whether a flight can be checked for its first take-off, and is not known to have left.
   */
  public boolean mayBeOnFirstGround(Notice flight) {
    return context.terms().flatMap(terms -> departureOf(flight, terms)).isPresent()
        && notices.takeOffTimes().find(flight).isEmpty()
        && !findFlown().contains(flight.entity().hex());
  }

  /**
   * Notes whether the activation of a flight is being prepared, so that it is not listed as
   * missing.
   */
  public void setActivating(EntityId flight, boolean isActivating) {
    if (isActivating ? beingActivated.add(flight) : beingActivated.remove(flight)) {
      changes.increment();
    }
  }

  /** Removes an answer that only says that the flight is being checked. */
  public void removeIfChecking(NoticeRef flight) {
    if (recentAnswer(flight).filter(each -> each.result() == TakeOffResult.CHECKING).isPresent()) {
      removeAnswer(flight);
    }
  }

  public void removeAnswer(NoticeRef flight) {
    answers.remove(flight);
    changes.increment();
  }

  public Optional<TakeOffAnswer> recentAnswer(NoticeRef flight) {
    return recent(flight).map(Shown::answer);
  }

  private Optional<Shown> recent(NoticeRef flight) {
    return Optional.ofNullable(answers.get(flight)).filter(each -> isRecent(each.answer));
  }

  private boolean isRecent(TakeOffAnswer answer) {
    Duration age = Duration.between(answer.checked(), context.clock().instant());
    return age.abs().compareTo(ANSWER_LIFETIME) < 0;
  }

  /** Returns the label of one of this party's flights, or else its reference. */
  public String nameOf(EntityId flight) {
    return UndeclaredFlights.displayName(store, flight);
  }

  /**
   * Returns a flight as a departure. The result is empty if its route is lost, or if it has been
   * reported as flying. A broad flight is activated with its blocks, so that does not count.
   */
  public Optional<Departure> departureOf(Notice flight, Terms terms) {
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    boolean mayBeOnGround =
        flight.state() == NoticeState.ACCEPTED
            || (flight.state() == NoticeState.ACTIVATED && airspace.isBroad());
    if (!mayBeOnGround || airspace.declared().isEmpty() || airspace.hasLostRoute()) {
      return Optional.empty();
    }
    long nowUs = Micros.fromInstant(context.clock().instant());
    Departure departure = Departure.of(airspace, nowUs);
    // A route with a band of levels has no path, and its first volume begins with the buffer.
    boolean isBand =
        airspace.flown().sortie() == null
            && airspace.flown().volumes().getFirst().path() == null
            && notices
                .enteredFlight(flight.entity().hex(), Math.toIntExact(flight.version()))
                .filter(EnteredFlight::isRoute)
                .isPresent();
    long bufferUs = isBand ? terms.separation().bufferTimeUs() : 0;
    return Optional.of(new Departure(airspace, departure.plannedUs() + bufferUs, nowUs));
  }

  @Override
  public List<TakeOff> takeOffs() {
    // The outbox is read before the record, so that an activation cannot be missed in between.
    Set<EntityId> activating = findActivating();
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<Notice> candidates =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> isOwn(each) && mayBeListed(each, nowUs))
                .toList());
    return describe(candidates, activating).stream()
        .sorted(
            Comparator.comparing((TakeOff each) -> each.stage() == TakeOffStage.MISSED)
                .thenComparing(TakeOff::planned))
        .limit(LISTED_MAX)
        .toList();
  }

  @Override
  public Optional<TakeOff> takeOff(String id) {
    Set<EntityId> activating = findActivating();
    return describe(notices.findLiveNotice(id).filter(this::isOwn).stream().toList(), activating)
        .stream()
        .findFirst();
  }

  @Override
  public Optional<TakenOff> takenOff(String id) {
    return notices
        .findLiveNotice(id)
        .filter(this::isOwn)
        .flatMap(notices.takeOffTimes()::find)
        .map(TakenOff::new);
  }

  private boolean isOwn(Notice notice) {
    return notice.party().equals(context.party()) && notice.mode() == context.config().mode();
  }

  /** Excludes most flights without reading their volumes. */
  private boolean mayBeListed(Notice flight, long nowUs) {
    return answers.containsKey(flight.versionRef())
        || store.flightChanges().of(flight.entity()).version() > flight.version()
        || (nowUs < flight.endUs() + FlightDelay.DELAY_MAX_US
            && ((flight.state() == NoticeState.ACCEPTED && flight.startUs() <= nowUs)
                || store.takeOffs().find(flight.entity()).isPresent()));
  }

  private Set<EntityId> findActivating() {
    Set<EntityId> flights = new HashSet<>(beingActivated);
    for (var each : context.outbox().waitingStatements()) {
      if (each.header().kind() == Kind.NOTICE_STATE.code()
          && Body.decode(Kind.NOTICE_STATE, each.content())
              instanceof Decoded.Value<Body>(NoticeBody.ChangeState change)) {
        flights.add(change.entity());
      }
    }
    return flights;
  }

  private List<TakeOff> describe(List<Notice> flights, Set<EntityId> activating) {
    Terms terms = context.terms().orElse(null);
    if (terms == null || flights.isEmpty()) {
      return List.of();
    }
    Set<String> flown = findFlown();
    return flights.stream()
        .filter(
            each -> !activating.contains(each.entity()) || answers.containsKey(each.versionRef()))
        .flatMap(flight ->
            describeChange(flight)
                .or(() ->
                    departureOf(flight, terms)
                        .map(each ->
                            toView(flight, each, flown.contains(flight.entity().hex()), terms)))
                .stream())
        .toList();
  }

  /**
   * Returns the entry of a change in flight that has just been checked, or that is not recorded.
   */
  private Optional<TakeOff> describeChange(Notice flight) {
    FlightChangeStore.Changes made = store.flightChanges().of(flight.entity());
    boolean isOverdue =
        made.version() > flight.version()
            && Math.abs(Micros.fromInstant(context.clock().instant()) - made.madeUs())
                > RECORDING_MAX_US;
    TakeOffAnswer answer =
        recent(flight.versionRef())
            .filter(it -> it.stage == TakeOffStage.CHANGE_CHECKED)
            .map(Shown::answer)
            .orElse(null);
    return answer == null && !isOverdue
        ? Optional.empty()
        : Optional.of(
            new TakeOff(
                flight.entity().hex(),
                nameOf(flight.entity()),
                Math.toIntExact(flight.version()),
                notices.ownAirspace(flight.versionRef()).isBroad(),
                answer == null ? Micros.toInstant(made.madeUs()) : answer.checked(),
                answer == null ? TakeOffStage.CHANGE_NOT_RECORDED : TakeOffStage.CHANGE_CHECKED,
                answer));
  }

  /** Returns the ids of the flights whose aircraft a track has shown in the air. */
  private Set<String> findFlown() {
    return traffic.get().flights().strips().all().stream()
        .map(Strips.Followed::strip)
        .flatMap(each ->
            Stream.concat(
                each.flown().stream(),
                Stream.ofNullable(each.state().mayBeFlying() ? each.flight() : null)))
        .collect(Collectors.toSet());
  }

  private @Nullable TakeOff toView(
      Notice flight, Departure departure, boolean hasFlown, Terms terms) {
    TakeOffStage stage = stageOf(flight, departure, hasFlown, terms);
    // A reminder replaces an answer that was given while the flight was still waiting.
    Shown shown = stage == TakeOffStage.DUE ? null : recent(flight.versionRef()).orElse(null);
    TakeOffAnswer answer = shown == null ? null : shown.answer;
    stage = shown == null ? stage : shown.stage;
    return stage == null
        ? null
        : new TakeOff(
            flight.entity().hex(),
            nameOf(flight.entity()),
            Math.toIntExact(flight.version()),
            departure.airspace().isBroad(),
            Micros.toInstant(departure.plannedUs()),
            stage,
            answer);
  }

  private @Nullable TakeOffStage stageOf(
      Notice flight, Departure departure, boolean hasFlown, Terms terms) {
    long delayUs = departure.nowUs() - departure.plannedUs();
    if (delayUs > FlightDelay.DELAY_MAX_US && departure.nowUs() >= flight.endUs()) {
      return null;
    }
    AcceptedTakeOff accepted =
        store
            .takeOffs()
            .find(flight.entity())
            .filter(each -> each.takeOffUs() == departure.plannedUs())
            .orElse(null);
    boolean isBroad = departure.airspace().isBroad();
    if (accepted != null && !accepted.waits() && accepted.version() == flight.version()) {
      return isBroad ? null : TakeOffStage.NOT_ACTIVATED;
    }
    if (hasFlown) {
      return null;
    }
    if (accepted != null && accepted.waits()) {
      return delayUs < 0 ? TakeOffStage.WAITING : TakeOffStage.DUE;
    }
    // A broad flight that is not activated is listed when its blocks begin, and not at the time of
    // its route, because an activation at that time would reveal it.
    boolean isMissed =
        !isBroad
            && delayUs > terms.separation().bufferTimeUs()
            && flight.saidUs() < flight.endUs()
            && !isReservationByFlight.computeIfAbsent(flight.versionRef(), this::isReservation);
    return isMissed ? TakeOffStage.MISSED : null;
  }

  /** Returns whether a notice is imported airspace, in which nothing takes off. */
  private boolean isReservation(NoticeRef notice) {
    try {
      return store.enteredFlights().awaitsPermission(notice);
    } catch (IOException _) {
      return false;
    }
  }
}
