package hotline.node.service.plan;

import hotline.airspace.Minima;
import hotline.airspace.TimeInterval;
import hotline.api.RefusedException;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Contact;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.flight.RegionContact;
import hotline.flight.Timing;
import hotline.flight.Unexamined;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.service.change.InFlightAmendments.Option;
import hotline.node.service.conflict.ArrangedFlights.Binding;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the options of one change in flight. Only what the flight does not meet already, at about
 * the same time, is an obstacle. So is a flight whose arrangement the change ends, and one that the
 * change brings much closer. This class is not thread-safe.
 */
final class ChangeCheck {
  /** How much earlier or later than before a conflict may be, and still be the same one. */
  private static final long SAME_CONFLICT_US = 60_000_000;

  /**
   * What an option meets.
   *
   * @param unexamined the flights nearby whose volumes are not all known
   * @param gaps the reasons why more could be in its way, apart from a suspension
   * @param isSuspended whether it enters a suspension, and so must not be called clear
   */
  record Result(
      List<Contact> obstacles,
      List<Finding> remaining,
      List<Finding> unexamined,
      List<Sentence> gaps,
      boolean isSuspended,
      boolean blocksConflict) {
    boolean isFree() {
      return obstacles.isEmpty() && gaps.isEmpty();
    }
  }

  private final TrafficSurvey.Factory node;
  private final MovableFlight flight;
  private final Terms terms;

  ChangeCheck(TrafficSurvey.Factory node, Notice notice) {
    this.node = node;
    flight = MovableFlight.load(notice, node);
    terms = node.terms();
  }

  /** Returns the flight after an option, with the airspace that it would declare. */
  FlownFlight declaredOn(Option option) {
    return flownOn(option).with(option.airspace());
  }

  /** Returns the arrangements that an option ends. */
  List<Binding> arrangementsEndedBy(Option option) {
    return node.traffic().arranged().brokenBy(flight.ref().entity(), option.airspace());
  }

  private List<EntityId> flightsUnarrangedBy(Option option) {
    return arrangementsEndedBy(option).stream().map(Binding::otherFlight).toList();
  }

  List<Sentence> describeEndings(Option option) {
    return arrangementsEndedBy(option).stream()
        .map(node.traffic().arranged()::describeEnd)
        .toList();
  }

  FlownFlight flownOn(Option option) {
    return flight.flown().with(FlightAirspace.exact(option.airspace().flown()), Timing.DECLARED);
  }

  /** Checks an option, after asking the other parties about it unless the flight is broad. */
  Result enquireAndCheck(Option option) {
    List<Sentence> failures = new ArrayList<>();
    if (!option.airspace().isBroad()) {
      try {
        node.newSurvey(false)
            .addFlightRetryingOnRateLimit(
                new MovableFlight(
                    flownOn(option),
                    flight.notice(),
                    Displacement.NONE,
                    FlightLocks.BOTH,
                    flight.entered(),
                    false,
                    flight.readAtUs(),
                    false));
      } catch (RefusedException e) {
        failures.add(e.reply().sentence());
      }
    }
    Result result = check(option);
    failures.addAll(result.gaps);
    return new Result(
        result.obstacles,
        result.remaining,
        result.unexamined,
        failures,
        result.isSuspended,
        result.blocksConflict);
  }

  /** Checks an option against the stored answers. */
  Result check(Option option) {
    FlownFlight route = flownOn(option);
    FlownFlight declared = declaredOn(option);
    KnownTraffic traffic = node.traffic().around(declared, terms);
    FlownFlight present = flight.flown().with(FlightAirspace.exact(flight.airspace().flown()));
    List<EntityId> unarranged = flightsUnarrangedBy(option);
    // A late aircraft does not really meet what it meets at its declared time.
    KnownTraffic.Comparison unchanged =
        traffic.compare(
            present, 0, it -> it.kind().isObstacle() && it.ownTiming().equals(present.timing()));
    KnownTraffic.Comparison after = traffic.compare(route, 0, each -> each.kind() != Kind.INTENDED);
    Set<KnownTraffic.Source> muchCloser = findMuchCloser(unchanged, after);
    List<Contact> before =
        unchanged
            .contactsAfter(0)
            .filter(it -> !muchCloser.contains(it.finding().source()))
            .filter(it ->
                it.finding().source().notice() == null
                    || !unarranged.contains(it.finding().source().flight().entity()))
            .toList();
    Map<Boolean, List<Contact>> byNovelty =
        after.contactsAfter(0).collect(Collectors.partitioningBy(each -> isNew(each, before)));
    Unexamined unexamined = after.unexaminedAfter(0);
    if (!unexamined.flights().isEmpty() && option.airspace().isBroad()) {
      unexamined = unexamined.within(traffic.unexaminedAlong(declared));
    }
    boolean blocksConflict =
        option.amends()
            && option.airspace().isBroad()
            && !traffic
                .compare(flight.flown(), 0, Finding::isDeclaredConflict)
                .findingsAfter(0)
                .containsAll(
                    traffic.compare(declared, 0, Finding::isDeclaredConflict).findingsAfter(0));
    return new Result(
        byNovelty.getOrDefault(true, List.of()),
        byNovelty.getOrDefault(false, List.of()).stream().map(Contact::finding).distinct().toList(),
        unexamined.flights(),
        node.traffic().describe(unexamined.apartFromSuspension()),
        unexamined.isSuspended(),
        blocksConflict);
  }

  /** Returns the flights and keep-outs that a change brings much closer. */
  private static Set<KnownTraffic.Source> findMuchCloser(
      KnownTraffic.Comparison unchanged, KnownTraffic.Comparison changed) {
    Map<KnownTraffic.Source, Double> sharesBefore = separationSharesOf(unchanged);
    return separationSharesOf(changed).entrySet().stream()
        .filter(
            it -> Minima.isMuchCloser(it.getValue(), sharesBefore.getOrDefault(it.getKey(), 1.0)))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Returns the least separation from each flight or keep-out, as a share of the minima. */
  private static Map<KnownTraffic.Source, Double> separationSharesOf(
      KnownTraffic.Comparison comparison) {
    Map<KnownTraffic.Source, Double> shares = new HashMap<>();
    for (RegionContact each : comparison.encounters()) {
      shares.merge(each.finding().source(), each.leastSeparationShare(), Math::min);
    }
    return shares;
  }

  private boolean isNew(Contact contact, List<Contact> before) {
    long coveredUs = Math.max(contact.times().startUs(), flight.readAtUs());
    for (TimeInterval each :
        before.stream()
            .filter(it -> it.finding().source().equals(contact.finding().source()))
            .map(it -> it.times().widenedBy(SAME_CONFLICT_US))
            .sorted(Comparator.comparingLong(TimeInterval::startUs))
            .toList()) {
      coveredUs = each.startUs() <= coveredUs ? Math.max(coveredUs, each.endUs()) : coveredUs;
    }
    return coveredUs < contact.times().endUs();
  }

  /** Returns the time from which each obstacle is in the way, the earliest first. */
  private Map<KnownTraffic.Source, Long> startsUsOf(List<Contact> obstacles) {
    Map<KnownTraffic.Source, Long> startsUs = new LinkedHashMap<>();
    obstacles.stream()
        .sorted(Comparator.comparingLong(each -> each.times().startUs()))
        .forEachOrdered(each ->
            startsUs.putIfAbsent(
                each.finding().source(), Math.max(each.times().startUs(), flight.readAtUs())));
    return startsUs;
  }

  /**
   * Returns the start time of each obstacle that an answer describes completely. That excludes an
   * obstacle that the answer only counts, one with which the flight already conflicts at another
   * time, and one whose volumes are not all known.
   */
  Map<KnownTraffic.Source, Long> shownStartsUsOf(Result result) {
    Set<KnownTraffic.Source> partlyShown =
        Stream.concat(result.remaining().stream(), result.unexamined().stream())
            .map(Finding::source)
            .collect(Collectors.toSet());
    return startsUsOf(result.obstacles()).entrySet().stream()
        .limit(TakeOffAnswers.OBSTACLES_NAMED_MAX)
        .filter(each -> !partlyShown.contains(each.getKey()))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Names each obstacle, with the time from which it is in the way. */
  List<Sentence> describe(List<Contact> obstacles) {
    return startsUsOf(obstacles).entrySet().stream()
        .map(it ->
            Sentence.of(
                "change.why",
                node.traffic().nameOf(it.getKey()),
                TakeOffAnswers.minuteOf(it.getValue())))
        .toList();
  }

  /**
   * Returns the flights whose conflicts an officer accepts by choosing an option. The answer must
   * have described such a flight completely, the flight must not have been amended since, and its
   * conflict must not begin much earlier than the answer said. A flight whose arrangement the
   * option ends is excluded, because the pilot then has to be told.
   *
   * @param shownStartsUs the result of {@link #shownStartsUsOf} for the answer
   */
  List<NoticeRef> flightsAcceptedWith(Map<KnownTraffic.Source, Long> shownStartsUs, Option option) {
    List<EntityId> unarranged = flightsUnarrangedBy(option);
    return shownStartsUsOf(check(option)).entrySet().stream()
        .filter(each ->
            each.getValue() + SAME_CONFLICT_US
                >= shownStartsUs.getOrDefault(each.getKey(), Long.MAX_VALUE))
        .flatMap(each -> Stream.ofNullable(each.getKey().notice()))
        .filter(each -> !unarranged.contains(each.entity()))
        .toList();
  }

  /** Returns the caution that a change may make the flight miss an intended meeting, if any. */
  Sentence warnOfMissedRendezvous() {
    return MoveCautions.warnOfMissedRendezvous(
        flight.ref(),
        node
            .traffic()
            .around(flight.flown(), terms)
            .compare(flight.flown(), 0, it -> it.kind() == Kind.INTENDED)
            .findingsAfter(0)
            .stream(),
        node);
  }
}
