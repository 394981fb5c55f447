package hotline.node.service.follow;

import hotline.api.query.TakeOffApi;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.NoticeRequest;
import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.flight.life.FlightPhase;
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
import hotline.node.service.common.SigningContext;
import hotline.node.service.life.FlightLives;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.record.cbor.Decoded;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lists this party's flights that are about to take off, and holds the latest answer of each one's
 * check. It sends nothing. This class is thread-safe.
 */
public final class TakeOffList implements TakeOffApi {
  private static final int CACHED_FLIGHTS_MAX = 2_000;

  /** How long an answer is shown, and can be accepted. */
  private static final Duration ANSWER_LIFETIME = Duration.ofMinutes(3);

  /** How long a change in flight may wait for the record before the officer has to act. */
  private static final long RECORDING_MAX_US = 10_000_000;

  /**
   * An answer, with the stage in which it is listed.
   *
   * @param request the change in flight that was checked, or null for a take-off
   * @param changed the flight as it would be if that change were made at the time of the check
   * @param obstacleStartsUs the time at which each obstacle of that change begins, if the answer
   *     describes that obstacle completely
   */
  public record Shown(
      TakeOffAnswer answer,
      TakeOffStage stage,
      NoticeRequest.@Nullable ChangeInFlight request,
      @Nullable FlownFlight changed,
      Map<KnownTraffic.Source, Long> obstacleStartsUs) {}

  private final SigningContext context;
  private final ChangeCounter changes;
  private final PrivateStore store;
  private final NoticeService notices;
  private final FlightLives lives;
  private final Map<NoticeRef, Shown> answers = new ConcurrentHashMap<>();
  private final Map<NoticeRef, Boolean> isReservationByFlight =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));

  /** The flights that are being amended, and whose activation has yet to be signed. */
  private final Set<EntityId> beingActivated = ConcurrentHashMap.newKeySet();

  public TakeOffList(
      SigningContext context, ChangeCounter changes, PrivateStore store, NoticeService notices) {
    this.context = context;
    this.changes = changes;
    this.store = store;
    this.notices = notices;
    lives = notices.lives();
  }

  /** Shows an answer on every screen, in place of any earlier one for the flight. */
  public void show(NoticeRef flight, TakeOffAnswer answer) {
    show(flight, new Shown(answer, TakeOffStage.CHECKED, null, null, Map.of()));
  }

  private void show(NoticeRef flight, Shown shown) {
    answers.values().removeIf(each -> !isRecent(each.answer));
    answers.put(flight, shown);
    changes.increment();
  }

  /**
   * Works like {@link #show} for an answer that stops an accepted take-off, and so has to sound.
   */
  public void showUnexpected(NoticeRef flight, TakeOffAnswer answer) {
    show(flight, new Shown(answer, TakeOffStage.NOT_ACTIVATED, null, null, Map.of()));
  }

  /** Works like {@link #show} for the answer about a change in flight. */
  public void showChange(
      NoticeRef flight,
      TakeOffAnswer answer,
      NoticeRequest.ChangeInFlight request,
      FlownFlight changed,
      Map<KnownTraffic.Source, Long> obstacleStartsUs) {
    show(
        flight, new Shown(answer, TakeOffStage.CHANGE_CHECKED, request, changed, obstacleStartsUs));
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
  public void removeUnfinishedCheck(NoticeRef flight) {
    if (recent(flight).filter(each -> each.answer.result() == TakeOffResult.CHECKING).isPresent()) {
      removeAnswer(flight);
    }
  }

  public void removeAnswer(NoticeRef flight) {
    answers.remove(flight);
    changes.increment();
  }

  /** Returns the answer that is shown for a flight. */
  public Optional<Shown> recent(NoticeRef flight) {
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
   * Returns a flight as a departure. The result is empty if its route is lost, or if the record and
   * its phase agree that it has left. A broad flight is activated with its blocks, so that does not
   * count.
   */
  public Optional<Departure> departureOf(Notice flight) {
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    boolean hasLeft =
        switch (lives.phaseOf(flight)) {
          case FlightPhase.OnGround _, FlightPhase.Releasing _, FlightPhase.MayBeAirborne _ ->
              false;
          case FlightPhase.Airborne _, FlightPhase.Landed _ ->
              flight.state().isDeviating()
                  || (flight.state() != NoticeState.ACCEPTED && !airspace.isBroad());
        };
    return hasLeft || airspace.declared().isEmpty() || airspace.hasLostRoute()
        ? Optional.empty()
        : Optional.of(
            new Departure(
                airspace,
                lives.plannedUs(flight, airspace),
                Micros.fromInstant(context.clock().instant())));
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
        .flatMap(lives::takeOffOf)
        .map(TakenOff::new);
  }

  private boolean isOwn(Notice notice) {
    return notice.party().equals(context.party()) && notice.mode() == context.config().mode();
  }

  /** Returns false for most flights that have no entry, without reading their volumes. */
  private boolean mayBeListed(Notice flight, long nowUs) {
    return answers.containsKey(flight.versionRef())
        || store.flightChanges().of(flight.entity()).version() > flight.version()
        || (nowUs < flight.endUs() + FlightDelay.DELAY_MAX_US
            && ((flight.state() == NoticeState.ACCEPTED && flight.startUs() <= nowUs)
                || lives.lifeOf(flight.entity()).press() != null));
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
    if (terms == null) {
      return List.of();
    }
    List<TakeOff> entries = new ArrayList<>();
    for (Notice flight : flights) {
      Shown shown = recent(flight.versionRef()).orElse(null);
      if (shown != null && shown.request != null) {
        entries.add(toView(flight, shown.answer.checked(), shown.stage, shown.answer));
      } else if (shown != null || !activating.contains(flight.entity())) {
        departureOf(flight)
            .flatMap(it -> describeDeparture(flight, it, shown, terms))
            .ifPresent(entries::add);
      }
      // A further check does not declare an earlier change, so this entry stays beside its answer.
      FlightChangeStore.Changes made = store.flightChanges().of(flight.entity());
      if (made.version() > flight.version()
          && Math.abs(Micros.fromInstant(context.clock().instant()) - made.madeUs())
              > RECORDING_MAX_US) {
        entries.add(
            toView(
                flight, Micros.toInstant(made.madeUs()), TakeOffStage.CHANGE_NOT_RECORDED, null));
      }
    }
    return entries;
  }

  private Optional<TakeOff> describeDeparture(
      Notice flight, Departure departure, @Nullable Shown shown, Terms terms) {
    Instant planned = Micros.toInstant(departure.plannedUs());
    TakeOffStage stage = stageOf(flight, departure, terms);
    // A reminder replaces an answer that was given while the flight was still waiting.
    return shown != null && stage != TakeOffStage.DUE
        ? Optional.of(toView(flight, planned, shown.stage, shown.answer))
        : Optional.ofNullable(stage).map(it -> toView(flight, planned, it, null));
  }

  private TakeOff toView(
      Notice flight, Instant planned, TakeOffStage stage, @Nullable TakeOffAnswer answer) {
    return new TakeOff(
        flight.entity().hex(),
        nameOf(flight.entity()),
        Math.toIntExact(flight.version()),
        notices.ownAirspace(flight.versionRef()).isBroad(),
        planned,
        stage,
        answer);
  }

  private @Nullable TakeOffStage stageOf(Notice flight, Departure departure, Terms terms) {
    long delayUs = departure.nowUs() - departure.plannedUs();
    if (delayUs > FlightDelay.DELAY_MAX_US && departure.nowUs() >= flight.endUs()) {
      return null;
    }
    boolean lacksActivation =
        flight.state() == NoticeState.ACCEPTED && !departure.airspace().isBroad();
    return switch (lives.phaseOf(flight)) {
      case FlightPhase.OnGround(OptionalLong waitUntilUs) when waitUntilUs.isPresent() ->
          delayUs < 0 ? TakeOffStage.WAITING : TakeOffStage.DUE;
      case FlightPhase.OnGround _ -> missedStage(flight, departure, terms);
      case FlightPhase.Releasing _ ->
          lacksActivation ? TakeOffStage.NOT_ACTIVATED : TakeOffStage.DUE;
      case FlightPhase.MayBeAirborne(FlightPhase.Doubt doubt) ->
          lacksActivation
                  && (doubt == FlightPhase.Doubt.DATA_LOST || doubt == FlightPhase.Doubt.RETRACTED)
              ? missedStage(flight, departure, terms)
              : null;
      // The strip offers the activation of an aircraft that only a track shows.
      case FlightPhase.Airborne _, FlightPhase.Landed _ ->
          lacksActivation && lives.takeOffOf(flight).isPresent()
              ? TakeOffStage.NOT_ACTIVATED
              : null;
    };
  }

  /**
   * A broad flight that is not activated is listed when its blocks begin, and not at the time of
   * its route, because an activation at that time would reveal it.
   */
  private @Nullable TakeOffStage missedStage(Notice flight, Departure departure, Terms terms) {
    boolean isMissed =
        !departure.airspace().isBroad()
            && departure.nowUs() - departure.plannedUs() > terms.separation().bufferTimeUs()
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
