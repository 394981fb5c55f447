package hotline.node.service.conflict;

import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.flight.FlightAirspace;
import hotline.line.arrangement.ArrangementCheck;
import hotline.line.arrangement.ArrangementCheck.Fault;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.Arrangement;
import hotline.line.message.Arrangement.EndReason;
import hotline.line.message.ArrangementLog;
import hotline.line.message.ArrangementLog.Ending;
import hotline.line.message.ArrangementLog.OwnedFlight;
import hotline.line.message.ArrangementLog.Proposal;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.NoticePair;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.SigningContext;
import hotline.record.cbor.Decoded;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the state of each conflict's arrangement from the line's {@link ArrangementLog} and the
 * stored volumes (spec/arrangements.md). Nothing else is stored, so the state survives a restart
 * and can be replayed. In every doubt, the conflict is not arranged.
 *
 * <p>This class is thread-safe.
 */
final class Arrangements {

  /**
   * How long an arrangement stays in effect while its flights are compared again. Without it, every
   * take-off would sound until the other node has answered. Further amendments do not extend it.
   */
  private static final Duration COMPARISON_GRACE = Duration.ofSeconds(20);

  /** How long after a lapse an AFFIRM may arrive. Its signer could have chosen any time for it. */
  private static final Duration ANSWER_TRANSIT_MAX = Duration.ofMinutes(5);

  private static final int COMPARISONS_MAX = 10_000;

  /**
   * The state of a proposal, or of the arrangement that it has become.
   *
   * @param reason why it is unfit or has ended
   * @param ending the message that has ended it, if there is one
   */
  record Status(
      Proposal proposal,
      ArrangementState state,
      @Nullable EndReason reason,
      @Nullable Ending ending) {
    Status(Proposal proposal, ArrangementState state) {
      this(proposal, state, null, null);
    }
  }

  private final SigningContext context;
  private final ConflictTracker conflictTracker;
  private final PrivateStore store;
  private final ArrangementVerifier verifier;
  private final Supplier<List<Ending>> unrecordedEndings;
  private final Map<StatementId, Instant> uncheckedSinceByProposal =
      Collections.synchronizedMap(BoundedMap.evictingOldest(COMPARISONS_MAX));
  private volatile AgreedFigures latestFigures = new AgreedFigures(-1, List.of());

  Arrangements(
      SigningContext context,
      PrivateStore store,
      ConflictTracker conflictTracker,
      Supplier<List<Ending>> unrecordedEndings) {
    this.context = context;
    this.conflictTracker = conflictTracker;
    this.unrecordedEndings = unrecordedEndings;
    this.store = store;
    verifier = new ArrangementVerifier(context, store);
  }

  /** Returns the proposals for a pair that may still conflict, in record order. */
  List<Proposal> proposalsFor(PairState pair) {
    var own = new OwnedFlight(context.party(), pair.own().entity());
    var other = new OwnedFlight(pair.otherParty(), pair.other().entity());
    return ConflictTracker.mayStillConflict(pair)
        ? context.read(state ->
            state.messages().arrangements().proposalsFor(context.config().mode(), own, other))
        : List.of();
  }

  boolean isArranged(PairState pair) {
    return arrangementOf(pair).filter(each -> each.state() == ArrangementState.AGREED).isPresent();
  }

  /** Returns the state of the latest proposal for a pair that has been answered AFFIRM. */
  Optional<Status> arrangementOf(PairState pair) {
    return latestAgreed(pair).map(each -> statusAfterAffirm(pair, each));
  }

  private Optional<Proposal> latestAgreed(PairState pair) {
    return proposalsFor(pair).reversed().stream()
        .filter(each -> each.affirm().isPresent())
        .findFirst();
  }

  private boolean isTimely(Proposal proposal) {
    long index = affirmIndexOf(proposal);
    Instant latestArrival = Micros.toInstant(proposal.lapseTimeUs()).plus(ANSWER_TRANSIT_MAX);
    return proposal.affirm().orElseThrow().timeUs() <= proposal.lapseTimeUs()
        && index <= proposal.nextIndex()
        && (proposal.addressee().equals(context.party())
            || index == Long.MAX_VALUE
            || context.view().receivedAt(index).filter(latestArrival::isBefore).isEmpty());
  }

  private Status statusAfterAffirm(PairState pair, Proposal proposal) {
    // A message that is recorded between these two reads must not be missed.
    Optional<Ending> unrecorded =
        unrecordedEndings.get().stream().filter(each -> each.ends(proposal)).findFirst();
    Ending ending =
        context
            .read(state -> state.messages().arrangements().endingOf(proposal.message().id()))
            .or(() -> unrecorded)
            .orElse(null);
    if (ending != null) {
      return new Status(proposal, ArrangementState.ENDED, ending.reason(), ending);
    }
    if (!isTimely(proposal)) {
      return new Status(proposal, ArrangementState.ENDED, EndReason.LAPSED, null);
    }
    return verify(pair, proposal, ArrangementState.AGREED, ArrangementState.ENDED)
        .orElseGet(() ->
            new Status(
                proposal,
                isInGrace(proposal) ? ArrangementState.AGREED : ArrangementState.UNCHECKED));
  }

  /** Returns the state of the latest proposal for a pair, unless it has been answered AFFIRM. */
  Optional<Status> proposalOf(PairState pair) {
    List<Proposal> all = proposalsFor(pair);
    if (all.isEmpty() || all.getLast().isSuperseded() || all.getLast().affirm().isPresent()) {
      return Optional.empty();
    }
    Proposal latest = all.getLast();
    if (latest.answer().isPresent()) {
      return Optional.of(new Status(latest, ArrangementState.DECLINED));
    }
    if (Micros.fromInstant(context.view().instant()) > latest.lapseTimeUs()
        || latest.ending() != null) {
      return Optional.of(new Status(latest, ArrangementState.LAPSED));
    }
    return verify(pair, latest, ArrangementState.PROPOSED, ArrangementState.UNFIT)
        .or(() ->
            Optional.of(
                new Status(
                    latest,
                    isInGrace(latest) ? ArrangementState.PROPOSED : ArrangementState.UNFIT)));
  }

  private boolean isInGrace(Proposal proposal) {
    Instant now = context.clock().instant();
    Instant since = uncheckedSinceByProposal.computeIfAbsent(proposal.message().id(), _ -> now);
    return Duration.between(since, now).abs().compareTo(COMPARISON_GRACE) < 0;
  }

  /** Checks a proposal against the present flights. The result is empty if it cannot be checked. */
  private Optional<Status> verify(
      PairState pair, Proposal proposal, ArrangementState ifHolds, ArrangementState ifBroken) {
    Notice own = findLive(pair.own());
    Notice other = findLive(pair.other());
    Terms terms = context.terms().orElse(null);
    if (own == null || other == null || terms == null) {
      return Optional.empty();
    }
    if (proposal.arrangement().isOverdueAt(proposal.message().saidUs())) {
      return Optional.of(new Status(proposal, ifBroken, EndReason.DOES_NOT_FIT, null));
    }
    if (isOffPlan(pair)) {
      return Optional.of(new Status(proposal, ifBroken, EndReason.OFF_PLAN, null));
    }
    if (!isComparedAsRecorded(pair, own, other)) {
      return Optional.empty();
    }
    try {
      EndReason reason =
          verifier
              .findBreak(proposal.arrangement(), agreedUs(proposal), own, other, terms)
              .orElse(null);
      if (reason == null
          && contradictsEarlierOne(pair, proposal.arrangement(), affirmIndexOf(proposal))) {
        reason = EndReason.DOES_NOT_FIT;
      }
      uncheckedSinceByProposal.remove(proposal.message().id());
      return Optional.of(new Status(proposal, reason == null ? ifHolds : ifBroken, reason, null));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether either flight of a pair could not keep to an arrangement as well as to one with
   * a third flight.
   *
   * @param affirmIndex only an arrangement that was agreed before this entry counts
   */
  boolean contradictsEarlierOne(PairState pair, Arrangement arrangement, long affirmIndex) {
    long marginFeet = context.terms().map(each -> each.separation().datumMarginFt()).orElse(0L);
    return !(arrangement.method() instanceof Arrangement.InWords)
        && agreedFigures()
            .near(arrangement, marginFeet)
            .filter(each ->
                each.arrangement().contradicts(arrangement, marginFeet)
                    || !verifier.canKeepBoth(
                        pair.own(), arrangement, each.arrangement(), marginFeet))
            .filter(each -> affirmIndexOf(each) < affirmIndex)
            .anyMatch(each -> holdsForAnotherPair(each, pair));
  }

  private AgreedFigures agreedFigures() {
    return context.read(state -> {
      AgreedFigures figures = latestFigures;
      if (figures.entryCount != state.appliedEntryCount()) {
        figures =
            new AgreedFigures(
                state.appliedEntryCount(), state.messages().arrangements().agreedProposals());
        latestFigures = figures;
      }
      return figures;
    });
  }

  private boolean holdsForAnotherPair(Proposal proposal, PairState pair) {
    EntityId proposer = proposal.arrangement().proposer().entity();
    EntityId addressee = proposal.arrangement().addressee().entity();
    return Stream.of(new NoticePair(proposer, addressee), new NoticePair(addressee, proposer))
        .flatMap(each -> conflictTracker.findPairState(each).stream())
        .filter(other -> !other.pair().equals(pair.pair()))
        .anyMatch(other ->
            latestAgreed(other)
                    .filter(it -> it.message().id().equals(proposal.message().id()))
                    .isPresent()
                && isArranged(other));
  }

  /** Returns when this node learnt of a proposal's AFFIRM, or the present if there is none yet. */
  private long agreedUs(Proposal proposal) {
    long index = affirmIndexOf(proposal);
    return proposal
        .affirm()
        .map(affirm ->
            index == Long.MAX_VALUE || proposal.addressee().equals(context.party())
                ? affirm.timeUs()
                : context.view().receivedAt(index).map(Micros::fromInstant).orElse(affirm.timeUs()))
        .orElseGet(() -> Micros.fromInstant(context.view().instant()));
  }

  /** Returns the index of a proposal's AFFIRM, or the greatest value if none is recorded. */
  private long affirmIndexOf(Proposal proposal) {
    return proposal
        .affirm()
        .map(each -> context.view().indexOf(each.statement()).orElse(Long.MAX_VALUE))
        .orElse(Long.MAX_VALUE);
  }

  /** Returns whether an arrangement would hold if this party's flight took off with other times. */
  boolean wouldHold(PairState pair, Proposal proposal, List<ExactVolume> retimed) {
    return passes(
        pair,
        (own, other, terms) ->
            other.versionRef().equals(pair.other())
                && verifier.holdsAfterTakeOff(
                    proposal.arrangement(), agreedUs(proposal), own, retimed, other, terms));
  }

  /** Returns whether an arrangement would outlast a change of this party's flight. */
  boolean outlasts(PairState pair, Proposal proposal, FlightAirspace next) {
    return passes(
        pair,
        (own, other, terms) ->
            verifier.outlasts(proposal.arrangement(), agreedUs(proposal), own, next, other, terms));
  }

  /** Returns whether the private route of a broad flight can keep to an arrangement. */
  boolean fitsRoute(PairState pair, Proposal proposal, FlightAirspace airspace) {
    return fitsRoute(pair, proposal.arrangement(), agreedUs(proposal), airspace);
  }

  private boolean fitsRoute(
      PairState pair, Arrangement arrangement, long agreedUs, FlightAirspace airspace) {
    return !airspace.isBroad()
        || passes(
            pair,
            (own, other, terms) ->
                verifier.fitsRoute(arrangement, agreedUs, own, airspace.flown(), other, terms));
  }

  /**
   * Returns whether this party's flight is broad, and its route could not keep to an arrangement
   * that is agreed now.
   */
  boolean breaksRoute(PairState pair, Arrangement arrangement) {
    long nowUs = Micros.fromInstant(context.view().instant());
    return !(arrangement.method() instanceof Arrangement.InWords)
        && !passes(
            pair, (_, _, _) -> fitsRoute(pair, arrangement, nowUs, store.ownAirspace(pair.own())));
  }

  /** Returns what only this node can know against a proposal, for its own officer. */
  Optional<Sentence> cautionOf(PairState pair, Status status) {
    Arrangement arrangement = status.proposal().arrangement();
    if (status.state() == ArrangementState.PROPOSED && breaksRoute(pair, arrangement)) {
      return Optional.of(Sentence.of("arrangement.broad.route"));
    }
    try {
      return status.state() != ArrangementState.UNFIT
          ? Optional.empty()
          : checkOf(pair)
              .flatMap(check -> check.findFault(arrangement.region(), arrangement.method()))
              .filter(each -> each == Fault.BEYOND_OWN_RATES || each == Fault.NEAR_TERRAIN)
              .map(each -> Sentence.displayNameOf("arrangement.refused", each));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private interface Test {
    boolean passes(Notice own, Notice other, Terms terms) throws IOException;
  }

  /** Applies a test to the flights of a pair. It fails if they cannot be read. */
  private boolean passes(PairState pair, Test test) {
    Notice own = findLive(pair.own());
    Notice other = findLive(pair.other());
    Terms terms = context.terms().orElse(null);
    try {
      return own != null && other != null && terms != null && test.passes(own, other, terms);
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns the check for a new proposal, or empty if the conflict is not fully known. */
  Optional<ArrangementCheck> checkOf(PairState pair) throws IOException {
    Notice own = findLive(pair.own());
    Notice other = findLive(pair.other());
    Terms terms = context.terms().orElse(null);
    return own == null || other == null || terms == null || !isComparedAsRecorded(pair, own, other)
        ? Optional.empty()
        : verifier.checkOf(own, other, terms);
  }

  /** Returns whether either flight of a pair has been reported off its plan. */
  boolean isOffPlan(PairState pair) {
    // The outbox is read before the record, so that a report cannot be missed in between.
    if (context.view().pastInstant().isEmpty() && hasQueuedOffPlanReport(pair.own().entity())) {
      return true;
    }
    Notice own = findLive(pair.own());
    Notice other = findLive(pair.other());
    return (own != null && own.state().isDeviating())
        || (other != null && other.state().isDeviating());
  }

  private boolean hasQueuedOffPlanReport(EntityId flight) {
    return context.outbox().waitingStatements().stream()
        .anyMatch(each ->
            each.header().kind() == Kind.NOTICE_STATE.code()
                && Body.decode(Kind.NOTICE_STATE, each.content())
                    instanceof Decoded.Value<Body>(NoticeBody.ChangeState report)
                && report.entity().equals(flight)
                && report.state().isDeviating());
  }

  private boolean isComparedAsRecorded(PairState pair, Notice own, Notice other) {
    return own.versionRef().equals(pair.own())
        && other.versionRef().equals(pair.other())
        && conflictTracker.isFullyKnownConflict(pair);
  }

  private @Nullable Notice findLive(NoticeRef flight) {
    return context.read(state -> state.notices().findLive(flight.entity())).orElse(null);
  }
}
