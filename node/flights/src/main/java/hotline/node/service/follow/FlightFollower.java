package hotline.node.service.follow;

import hotline.api.Reply;
import hotline.api.query.FlightAttentionApi.FollowedFlight;
import hotline.api.view.PlanViews;
import hotline.flight.FlightAirspace;
import hotline.flight.Timing;
import hotline.flight.life.FlightFact;
import hotline.flight.life.FlightFact.Press;
import hotline.flight.life.FlightFact.Seen;
import hotline.flight.life.FlightLife;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.conflict.ArrangedFlights;
import hotline.node.service.declare.AsFlownAmendments;
import hotline.node.service.flown.FlownFlights;
import hotline.node.service.flown.MeasuredDelays;
import hotline.node.service.follow.FollowingSteps.Kind;
import hotline.node.service.follow.FollowingSteps.Step;
import hotline.node.service.life.FlightLives;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.node.service.notice.WaitingNotices;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores what the tracks show about this party's flights, and signs the {@link FollowingSteps} that
 * are due. A step that fails is listed, and is signed again once the cause of its failure may have
 * passed. This class is thread-safe.
 */
public final class FlightFollower implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(FlightFollower.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration IDLE_DELAY = Duration.ofSeconds(30);

  /** How long a step may wait for the record before the officer has to act. */
  private static final long RECORDING_MAX_US = 10_000_000;

  /** How long the recorded steps of a flight stay in the list. */
  private static final long LISTED_US = 300_000_000;

  /** A measured delay is stored again once it has changed by this much. */
  private static final long MATERIAL_CHANGE_US = 20_000_000;

  /** How often a step is signed if each of its statements is queued, and then has no effect. */
  private static final int SIGNINGS_MAX = 3;

  /** The state of a flight for which a step was chosen. The step is over once that changes. */
  private record Basis(long version, long stateIndex, @Nullable Press press) {}

  /**
   * A step that is due, or is on its way to the record.
   *
   * @param signings how often it has been signed
   * @param statuses the statuses that all parties had when it was last signed
   * @param refusal why it has failed, or an empty sentence
   */
  private record Attempt(
      Step step, Basis basis, long sinceUs, int signings, List<?> statuses, Sentence refusal) {
    boolean isSigned() {
      return signings > 0;
    }

    Attempt refused(Sentence reason) {
      return new Attempt(step, basis, sinceUs, signings, statuses, reason);
    }

    boolean hasFailed(long nowUs) {
      return !refusal.isEmpty() || Math.abs(nowUs - sinceUs) > RECORDING_MAX_US;
    }
  }

  /**
   * The recorded steps of a flight.
   *
   * @param warnings the keep-outs and arrangements that the steps affect. A new conflict is not
   *     among them, because it has an item of its own
   */
  private record Done(long atUs, List<Sentence> steps, List<Sentence> warnings) {
    Done followedBy(Done next) {
      return new Done(
          next.atUs,
          Stream.concat(steps.stream(), next.steps.stream()).toList(),
          Stream.concat(warnings.stream(), next.warnings.stream()).distinct().toList());
    }
  }

  private final ServiceContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final FlightLives lives;
  private final MeasuredDelays delays;
  private final AsFlownAmendments amendments;
  private final ArrangedFlights arranged;
  private final UndeclaredFlights undeclared;
  private final FollowingSteps steps;
  private final Loop loop;

  private final Map<EntityId, Attempt> attempts = new ConcurrentHashMap<>();
  private final Map<EntityId, Done> done = new ConcurrentHashMap<>();
  private final Set<EntityId> beingFollowed = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private volatile boolean hasFeeds;

  /** Creates the component without starting it. */
  public FlightFollower(
      ServiceContext context,
      PrivateStore store,
      NoticeService notices,
      FlownFlights flown,
      AsFlownAmendments amendments,
      ArrangedFlights arranged,
      UndeclaredFlights undeclared,
      Supplier<TrafficPicture> traffic) {
    this.undeclared = undeclared;
    this.arranged = arranged;
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.amendments = amendments;
    lives = notices.lives();
    delays = flown.delays();
    steps = new FollowingSteps(context, store, notices, delays, amendments, traffic);
    loop = context.threads().newLoop("follow-flights", this::followAll);
  }

  /**
   * Starts the loop, unless it is running.
   *
   * @param hasFeeds whether the node has feeds, without which only presses are followed
   */
  public void start(boolean hasFeeds) {
    this.hasFeeds = hasFeeds;
    if (isStarted.getAndSet(true)) {
      loop.wake();
    } else {
      loop.start();
    }
  }

  /**
   * Amends a flight to the time that a press has given, and returns the outcome in words. The
   * result is empty if the flight needs no amendment.
   */
  Sentence declarePress(EntityId flight) {
    Sentence outcome = follow(flight, /* isOnlyPress= */ true);
    loop.wake();
    return outcome;
  }

  private Duration followAll() {
    Set<EntityId> flights = new LinkedHashSet<>(attempts.keySet());
    store
        .lives()
        .all()
        .forEach((flight, life) -> {
          if (life.owesAmendment()
              || life.press() instanceof FlightFact.TookOff
              || (hasFeeds && life.seen() != null)) {
            flights.add(flight);
          }
        });
    if (hasFeeds) {
      delays.current().byTrack().values().forEach(each -> flights.add(each.flight().entity()));
    }
    flights.stream()
        .sorted(Comparator.comparing(EntityId::hex))
        .takeWhile(_ -> !loop.isClosed())
        .forEach(each -> follow(each, /* isOnlyPress= */ false));
    done.values().removeIf(each -> Math.abs(nowUs() - each.atUs) > LISTED_US);
    return hasFeeds || !flights.isEmpty() ? INTERVAL : IDLE_DELAY;
  }

  private Sentence follow(EntityId id, boolean isOnlyPress) {
    if (!beingFollowed.add(id)) {
      return Sentence.EMPTY;
    }
    try {
      // The outbox is read before the record, so that a statement cannot be missed in between.
      List<NoticeBody> waiting = WaitingNotices.of(context.outbox(), id);
      Notice flight = context.read(state -> state.notices().findLive(id)).orElse(null);
      settle(id, flight);
      Terms terms = context.terms().orElse(null);
      if (flight == null || terms == null || flight.mode() != context.config().mode()) {
        return Sentence.EMPTY;
      }
      if (hasFeeds && !isOnlyPress) {
        observe(flight);
      }
      Step step = steps.next(flight, terms).orElse(null);
      if (step == null || step.kind() != Kind.DECLARE_PRESS) {
        closePress(flight, waiting);
      }
      if (step == null) {
        attempts.computeIfPresent(id, (_, each) -> each.isSigned() ? each : null);
      }
      return step == null || (isOnlyPress && step.kind() != Kind.DECLARE_PRESS)
          ? Sentence.EMPTY
          : attempt(flight, step, waiting, terms);
    } catch (IOException | UncheckedIOException e) {
      LOG.atWarn().setCause(e).log("cannot follow a flight; trying again later");
      return Sentence.EMPTY;
    } finally {
      beingFollowed.remove(id);
    }
  }

  /**
   * Notes that a press needs no amendment. This waits for the activation that follows the press,
   * because a late activation may still have to be followed by one.
   */
  private void closePress(Notice flight, List<NoticeBody> waiting) throws IOException {
    FlightLife life = lives.lifeOf(flight.entity());
    Press press = life.press();
    if (life.owesAmendment()
        && waiting.isEmpty()
        && (flight.state() != NoticeState.ACCEPTED
            || press == null
            || Math.abs(nowUs() - press.madeUs()) > RECORDING_MAX_US)) {
      lives.apply(flight.entity(), new FlightFact.RealTimeDeclared());
    }
  }

  /**
   * Ends the attempt of a flight that has changed, and lists its step if that has been recorded.
   */
  private void settle(EntityId id, @Nullable Notice flight) throws IOException {
    Attempt attempt = attempts.get(id);
    if (attempt == null) {
      return;
    }
    Kind kind = attempt.step.kind();
    boolean hasSamePress = Objects.equals(lives.lifeOf(id).press(), attempt.basis.press);
    boolean isOver =
        flight == null
            || flight.version() != attempt.basis.version
            || flight.state().isDeviating()
            || (kind != Kind.DECLARE_PRESS && flight.stateIndex() != attempt.basis.stateIndex);
    if (!isOver && hasSamePress) {
      return;
    }
    if (isOver && hasSamePress && attempt.isSigned() && attempt.refusal.isEmpty()) {
      List<Sentence> warnings = flight == null ? List.of() : warningsAfter(flight, attempt);
      if (kind == Kind.DECLARE_PRESS) {
        lives.apply(id, new FlightFact.RealTimeDeclared());
      }
      // The reply to a press has already named its amendment.
      if (kind == Kind.DECLARE_PRESS
          ? !warnings.isEmpty()
          : (flight == null) == (kind == Kind.END)) {
        done.merge(
            id, new Done(nowUs(), List.of(describe(attempt.step)), warnings), Done::followedBy);
      }
    }
    attempts.remove(id);
    context.changes().increment();
  }

  /** Names the keep-outs that an amended flight newly crosses, and an arrangement that it keeps. */
  private List<Sentence> warningsAfter(Notice flight, Attempt attempt) {
    Terms terms = context.terms().orElse(null);
    if (terms == null || attempt.step.timing().isAsDeclared()) {
      return List.of();
    }
    List<Sentence> warnings = new ArrayList<>(keepOutsOn(flight.versionRef(), terms));
    warnings.removeAll(keepOutsOn(new NoticeRef(flight.entity(), attempt.basis.version), terms));
    if (arranged.hasArrangement(flight.entity())) {
      warnings.add(Sentence.of("follow.arranged"));
    }
    return warnings;
  }

  private List<Sentence> keepOutsOn(NoticeRef flight, Terms terms) {
    return amendments.keepOutWarnings(notices.ownAirspace(flight), terms);
  }

  /** Stores what has materially changed about a flight's track. */
  private void observe(Notice flight) throws IOException {
    FlightLife life = lives.lifeOf(flight.entity());
    MeasuredDelays.Delay delay = delays.current().byFlight().get(flight.entity());
    Seen seen = delay == null ? null : delay.sighting();
    Seen stored = life.seen();
    boolean isFresh = delay != null && delay.isFresh(nowUs());
    FlightFact fact = null;
    if (stored != null && steps.onGroundAtEndUs(flight, stored).isPresent()) {
      fact = new FlightFact.LandingSeen();
    } else if (seen == null) {
      fact = new FlightFact.LeftRoute();
    } else if (stored == null
        || differ(seen, stored)
        || (isFresh && life.tracking() != FlightLife.Tracking.ON_ROUTE)) {
      fact = seen;
    }
    if (fact != null) {
      lives.apply(flight.entity(), fact);
    }
    if (lives.lifeOf(flight.entity()).tracking() != life.tracking()) {
      context.changes().increment();
    }
  }

  private static boolean differ(Seen one, Seen other) {
    return !one.track().equals(other.track())
        || one.leftBase() != other.leftBase()
        || one.version() != other.version()
        || one.leg() != other.leg()
        || Math.abs(one.realStartUs() - other.realStartUs())
                + Math.abs(one.overstayUs() - other.overstayUs())
            >= MATERIAL_CHANGE_US;
  }

  /** Signs a step, unless it has to wait, or has been signed before and would fail again. */
  private Sentence attempt(Notice flight, Step step, List<NoticeBody> waiting, Terms terms)
      throws IOException {
    EntityId id = flight.entity();
    Attempt earlier = attempts.get(id);
    boolean isRepeated =
        earlier != null && earlier.isSigned() && earlier.step.kind() == step.kind();
    if (earlier != null && isRepeated && !(waiting.isEmpty() && maySucceedNow(earlier))) {
      return Sentence.EMPTY;
    }
    var basis = new Basis(flight.version(), flight.stateIndex(), lives.lifeOf(id).press());
    long sinceUs =
        earlier == null || (earlier.isSigned() && !isRepeated) ? nowUs() : earlier.sinceUs;
    boolean amends = step.kind() == Kind.DECLARE_PRESS || step.kind() == Kind.AMEND;
    FlightAirspace from =
        Objects.requireNonNullElseGet(
            step.narrowed(), () -> notices.ownAirspace(flight.versionRef()));
    Sentence obstacle =
        amends
            ? amendments.obstacleTo(flight, from, step.timing(), step.stay(), terms)
            : Sentence.EMPTY;
    boolean mustWait =
        waiting.stream()
            .anyMatch(each ->
                step.kind() != Kind.DECLARE_PRESS || !(each instanceof NoticeBody.ChangeState));
    if (mustWait || !obstacle.isEmpty()) {
      attempts.put(
          id,
          new Attempt(step, basis, sinceUs, 0, List.of(), mustWait ? Sentence.EMPTY : obstacle));
      return mustWait ? Sentence.EMPTY : Sentence.of("follow.refused", obstacle);
    }
    if (step.kind() == Kind.AMEND && !isRepeated) {
      lives.apply(id, new FlightFact.AmendedAutomatically());
    }
    int signings = earlier != null && isRepeated ? earlier.signings + 1 : 1;
    var signed = new Attempt(step, basis, sinceUs, signings, statuses(), Sentence.EMPTY);
    attempts.put(id, signed);
    Reply reply =
        switch (step.kind()) {
          case DECLARE_PRESS, AMEND -> amendments.follow(flight, from, step.timing(), step.stay());
          case ACTIVATE ->
              notices.submit(
                  new NoticeBody.ChangeState(id, flight.version(), NoticeState.ACTIVATED));
          case END -> notices.submit(new NoticeBody.End(id, flight.version()));
        };
    if (!reply.done()) {
      attempts.put(id, signed.refused(reply.sentence()));
      context.changes().increment();
    } else if (amends && reply.state() == Reply.State.QUEUED && reply.id() != null) {
      undeclared.markAutomatic(reply.id());
    }
    return reply.done() ? describe(step) : Sentence.of("follow.refused", reply.sentence());
  }

  /**
   * Returns whether a step that has failed is worth signing again. The host must have taken all
   * waiting statements. The step may then succeed if it was withdrawn while the host was away, or
   * if a party has changed its status, which may have lifted a suspension. Refused statements are
   * recorded too, so the step is not repeated for any other reason.
   */
  private boolean maySucceedNow(Attempt attempt) {
    return attempt.hasFailed(nowUs())
        && context.outbox().waitingStatements().isEmpty()
        && ((attempt.refusal.isEmpty() && attempt.signings < SIGNINGS_MAX)
            || !attempt.statuses.equals(statuses()));
  }

  private List<?> statuses() {
    long nowUs = nowUs();
    return context.read(state ->
        state.agreement().parties().stream()
            .map(party -> List.copyOf(state.statuses().statusesInEffectNow(party, nowUs)))
            .toList());
  }

  private static Sentence describe(Step step) {
    Timing timing = step.timing();
    Sentence move = PlanViews.describeMove(0, timing.latestUs() / 1_000_000);
    return switch (step.kind()) {
      case ACTIVATE -> Sentence.of("follow.activated");
      case END -> Sentence.of("follow.ended");
      case DECLARE_PRESS, AMEND -> {
        if (timing.isAsDeclared()) {
          yield Sentence.of("follow.confirmed");
        }
        if (timing.earliestUs() != timing.latestUs()) {
          yield Sentence.of("follow.widened", toDuration(timing.latestUs() - timing.earliestUs()));
        }
        yield step.stay() == null
            ? Sentence.of("follow.shifted", move)
            : Sentence.of("follow.stay", toDuration(timing.latestUs()));
      }
    };
  }

  private static Duration toDuration(long us) {
    return Duration.ofSeconds(us / 1_000_000);
  }

  /**
   * Returns whether the node is amending a flight by itself, so that the officer needs no offer.
   */
  boolean isAmending(Notice flight, Terms terms) {
    Attempt attempt = attempts.get(flight.entity());
    try {
      return attempt != null ? !attempt.hasFailed(nowUs()) : steps.next(flight, terms).isPresent();
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns the flights with a step that has failed, or has recently been recorded. */
  List<FollowedFlight> list() {
    long nowUs = nowUs();
    Map<EntityId, FollowedFlight> byFlight = new TreeMap<>(Comparator.comparing(EntityId::hex));
    done.forEach(
        (id, each) -> byFlight.put(id, toView(id, each.atUs, each.steps, each.warnings, true)));
    attempts.forEach((id, each) -> {
      if (each.hasFailed(nowUs)) {
        Sentence lacking =
            switch (each.step.kind()) {
              case ACTIVATE -> Sentence.of("follow.lacks.activation");
              case DECLARE_PRESS, AMEND -> Sentence.of("follow.lacks.time");
              case END -> Sentence.of("follow.lacks.end");
            };
        List<Sentence> words =
            Stream.of(lacking, each.refusal).filter(it -> !it.isEmpty()).toList();
        byFlight.put(id, toView(id, each.sinceUs, words, List.of(), false));
      }
    });
    return List.copyOf(byFlight.values());
  }

  private FollowedFlight toView(
      EntityId id, long atUs, List<Sentence> words, List<Sentence> warnings, boolean isRecorded) {
    return new FollowedFlight(
        id.hex(),
        UndeclaredFlights.displayName(store, id),
        Micros.toInstant(atUs),
        words,
        warnings,
        isRecorded);
  }

  private long nowUs() {
    return Micros.fromInstant(context.clock().instant());
  }

  @Override
  public void close() {
    loop.close();
  }
}
