package hotline.node.service.conflict;

import hotline.alarms.TitleNames;
import hotline.api.Reply;
import hotline.api.view.ArrangementViews;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.flight.FlightAirspace;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.Arrangement;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.NoticePair;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.service.common.FlightTimes;
import hotline.node.service.common.SigningContext;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells the planner and the checks of a flight which conflicts are arranged, and what a change does
 * to those arrangements. The other flight remains an obstacle for every move. This class is
 * thread-safe.
 */
public final class ArrangedFlights {

  /** An arrangement, or a proposal of this party, that binds the pilot of one of its flights. */
  public static final class Binding {
    private final PairState pair;
    private final Arrangements.Status status;

    private Binding(PairState pair, Arrangements.Status status) {
      this.pair = pair;
      this.status = status;
    }

    public EntityId otherFlight() {
      return pair.other().entity();
    }
  }

  private final SigningContext context;
  private final ConflictTracker conflictTracker;
  private final Arrangements arrangements;
  private final ArrangementViewBuilder views;

  ArrangedFlights(
      SigningContext context,
      ConflictTracker conflictTracker,
      Arrangements arrangements,
      ArrangementViewBuilder views) {
    this.context = context;
    this.conflictTracker = conflictTracker;
    this.arrangements = arrangements;
    this.views = views;
  }

  public boolean isArranged(NoticeRef own, NoticeRef other) {
    return conflictTracker
        .findPairState(new NoticePair(own.entity(), other.entity()))
        .filter(arrangements::isArranged)
        .isPresent();
  }

  /** Returns whether any conflict of one of this party's flights is arranged. */
  public boolean hasArrangement(EntityId own) {
    return conflictTracker.pairStatesOf(own).stream().anyMatch(arrangements::isArranged);
  }

  /** Returns whether any conflict of one of this party's flights has lost its arrangement. */
  public boolean hasEndedArrangement(EntityId own) {
    return conflictTracker.pairStatesOf(own).stream()
        .flatMap(pair -> arrangements.arrangementOf(pair).stream())
        .anyMatch(each -> each.state() == ArrangementState.ENDED);
  }

  /**
   * Describes the arrangement of two flights, if it would still hold after a retiming.
   *
   * @param retimed the volumes that this party's flight would declare
   */
  public Optional<Sentence> describeIfItHolds(
      EntityId own, List<ExactVolume> retimed, NoticeRef other) {
    return conflictTracker
        .findPairState(new NoticePair(own, other.entity()))
        .flatMap(pair ->
            arrangements
                .arrangementOf(pair)
                .filter(each ->
                    each.state() == ArrangementState.AGREED
                        && arrangements.wouldHold(pair, each.proposal(), retimed))
                .map(each -> describe(pair.otherParty(), views.toView(pair, each))));
  }

  /** A proposal counts, because the other party can agree to it at any moment. */
  private List<Binding> bindingsOf(EntityId own) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return conflictTracker.pairStatesOf(own).stream()
        .flatMap(pair ->
            Stream.concat(
                    arrangements
                        .arrangementOf(pair)
                        .filter(each -> each.state() != ArrangementState.ENDED)
                        .stream(),
                    arrangements
                        .proposalOf(pair)
                        .filter(each ->
                            each.state() == ArrangementState.PROPOSED
                                && each.proposal().addressee().equals(pair.otherParty()))
                        .stream())
                .filter(each -> each.proposal().arrangement().region().period().endUs() > nowUs)
                .map(each -> new Binding(pair, each)))
        .toList();
  }

  /** Returns the arrangements that a flight would end, or could not keep, with other airspace. */
  public List<Binding> brokenBy(EntityId own, FlightAirspace next) {
    return bindingsOf(own).stream()
        .filter(each -> !outlasts(each, next) || !fitsRoute(each, next))
        .toList();
  }

  private boolean outlasts(Binding binding, FlightAirspace next) {
    return arrangements.outlasts(binding.pair, binding.status.proposal(), next);
  }

  private boolean fitsRoute(Binding binding, FlightAirspace next) {
    return arrangements.fitsRoute(binding.pair, binding.status.proposal(), next);
  }

  /** Returns what an officer must know about a flight's arrangements before it flies like this. */
  public List<Sentence> cautionsFor(EntityId own, FlightAirspace next) {
    return bindingsOf(own).stream()
        .map(each ->
            !outlasts(each, next)
                ? describeEnd(each)
                : !fitsRoute(each, next)
                    ? describe("arrangement.caution.route", each)
                    : describeWait(each, next))
        .toList();
  }

  public Sentence describeEnd(Binding binding) {
    return describe("arrangement.caution.ends", binding);
  }

  /** Warns the second flight, once it is due, that the first may not have left the place. */
  private Sentence describeWait(Binding binding, FlightAirspace next) {
    Arrangement arrangement = binding.status.proposal().arrangement();
    long nowUs = Micros.fromInstant(context.clock().instant());
    if (!(arrangement.method() instanceof Arrangement.Sequential times)
        || !times.first().equals(binding.otherFlight())
        || nowUs < times.leftByUs()
        || !FlightTimes.isImminent(next.flown().startUs(), nowUs)) {
      return Sentence.EMPTY;
    }
    return Sentence.of(
        views.watch().seesOtherAircraftIn(arrangement.region())
            ? "arrangement.caution.seen"
            : "arrangement.caution.unconfirmed",
        TitleNames.party(binding.pair.otherParty()),
        Micros.toInstant(times.leftByUs()));
  }

  /**
   * Ends an arrangement as an officer does, which tells the other party nothing about the cause.
   */
  public Reply end(Binding binding) {
    return context
        .statements()
        .submitUrgent(ArrangementService.endByOfficer(binding.pair, binding.status.proposal()));
  }

  private Sentence describe(String key, Binding binding) {
    return Sentence.of(
        key,
        TitleNames.party(binding.pair.otherParty()),
        views.toView(binding.pair, binding.status).method());
  }

  private static Sentence describe(String party, ArrangementViews.Arrangement arrangement) {
    ArrangementViews.ArrangementRegion region = arrangement.region();
    return Sentence.of(
        "take-off.caution.arranged",
        TitleNames.party(party),
        region.centre().text(),
        region.start(),
        region.end(),
        arrangement.method());
  }
}
