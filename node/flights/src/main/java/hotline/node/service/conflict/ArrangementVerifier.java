package hotline.node.service.conflict;

import hotline.airspace.TimeInterval;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.GridBlocks;
import hotline.flight.SortiePerformance;
import hotline.flight.TerrainCheck;
import hotline.line.arrangement.ArrangementCheck;
import hotline.line.arrangement.ConflictArea;
import hotline.line.arrangement.Performance;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.Arrangement;
import hotline.line.message.Arrangement.EndReason;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares arrangements with the stored volumes of their flights. The results are cached, because
 * every update of a page lists all conflicts.
 *
 * <p>This class is thread-safe.
 */
final class ArrangementVerifier {

  private static final int CACHED_RESULTS_MAX = 10_000;

  /** The step to which the time of an agreement is rounded up, so that a verdict can be cached. */
  private static final long AGREEMENT_STEP_US = 30_000_000;

  /** The time of an agreement that the pilot knows before the take-off. */
  private static final long LONG_AGO_US = 0;

  /** The disclosed volumes of a version are only ever added to, so their number identifies them. */
  private record Versions(NoticeRef own, NoticeRef other, int disclosedCount, long termsNumber) {}

  private record Question(
      Arrangement arrangement, Versions versions, Set<EntityId> airborne, long agreedUs) {}

  private record LevelChange(NoticeRef own, Arrangement.Region high, Arrangement.Region low) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final Map<Versions, Optional<ConflictArea>> areas =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_RESULTS_MAX));
  private final Map<Question, Optional<EndReason>> verdicts =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_RESULTS_MAX));
  private final Map<LevelChange, Long> changesMaxFeet =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_RESULTS_MAX));

  ArrangementVerifier(ViewContext context, PrivateStore store) {
    this.context = context;
    this.store = store;
  }

  /** Returns the check for two flights, or empty if their known volumes allow no arrangement. */
  Optional<ArrangementCheck> checkOf(Notice own, Notice other, Terms terms) throws IOException {
    return checkOf(own, other, terms, airborneOf(own, other), rounded(nowUs(), own));
  }

  private Optional<ArrangementCheck> checkOf(
      Notice own, Notice other, Terms terms, Set<EntityId> airborne, long agreedUs)
      throws IOException {
    FlightAirspace airspace = store.ownAirspace(own.versionRef());
    ArrangementCheck.Flight ours = toFlight(own, List.copyOf(airspace.declared()), airborne);
    ArrangementCheck.Flight theirs =
        toFlight(other, disclosedVolumes(other.versionRef()), airborne);
    return areaOf(own.versionRef(), other.versionRef(), terms)
        .map(area -> toCheck(ours, theirs, area, terms, performanceOf(airspace, agreedUs)));
  }

  private static long rounded(long agreedUs, Notice own) {
    return agreedUs + Performance.REACTION_US < own.startUs() ? LONG_AGO_US : rounded(agreedUs);
  }

  private static long rounded(long agreedUs) {
    return Math.ceilDiv(agreedUs, AGREEMENT_STEP_US) * AGREEMENT_STEP_US;
  }

  /** A broad flight has none, because a refusal would disclose something of its route. */
  private @Nullable SortiePerformance performanceOf(FlightAirspace airspace, long agreedUs) {
    return airspace.isBroad() ? null : performanceOf(airspace.flown(), agreedUs);
  }

  private @Nullable SortiePerformance performanceOf(FlownRoute route, long agreedUs) {
    return SortiePerformance.of(route, context.surface(), rounded(agreedUs)).orElse(null);
  }

  /**
   * Returns whether this party's flight has the time to change between the levels of two
   * arrangements. Only an exact sortie has known rates, so any other flight passes.
   */
  boolean canKeepBoth(NoticeRef own, Arrangement one, Arrangement another, long datumMarginFeet) {
    return canBeHigherUnder(own, one, another, datumMarginFeet)
        && canBeHigherUnder(own, another, one, datumMarginFeet);
  }

  private boolean canBeHigherUnder(
      NoticeRef own, Arrangement high, Arrangement low, long datumMarginFeet) {
    long neededFeet = high.feetAboveLimitOf(low, datumMarginFeet);
    if (neededFeet == 0
        || !(high.method() instanceof Arrangement.Vertical levels)
        || !levels.upper().equals(own.entity())) {
      return true;
    }
    var change = new LevelChange(own, high.region(), low.region());
    Long feet = changesMaxFeet.get(change);
    if (feet == null) {
      try {
        SortiePerformance performance = performanceOf(store.ownAirspace(own), LONG_AGO_US);
        feet =
            performance == null
                ? Long.MAX_VALUE
                : performance.changeMaxFeet(change.high(), change.low());
      } catch (IOException _) {
        return false;
      }
      changesMaxFeet.put(change, feet);
    }
    return neededFeet <= feet;
  }

  /**
   * Returns why an arrangement does not hold for the present versions of its flights.
   *
   * @param agreedUs when this room could first have told its pilot
   */
  Optional<EndReason> findBreak(
      Arrangement arrangement, long agreedUs, Notice own, Notice other, Terms terms)
      throws IOException {
    Set<EntityId> airborne = mustWait(arrangement, nowUs()) ? airborneOf(own, other) : Set.of();
    var question =
        new Question(
            arrangement,
            versionsOf(own.versionRef(), other.versionRef(), terms),
            airborne,
            rounded(agreedUs, own));
    Optional<Optional<EndReason>> cached = Optional.ofNullable(verdicts.get(question));
    if (cached.isPresent()) {
      return cached.get();
    }
    Optional<EndReason> verdict = decide(question, own, other, terms);
    verdicts.put(question, verdict);
    return verdict;
  }

  /** Returns whether one flight of an arrangement still has to wait for the other at a time. */
  private static boolean mustWait(Arrangement arrangement, long timeUs) {
    return arrangement.method() instanceof Arrangement.Sequential times
        && timeUs < times.notBeforeUs();
  }

  private long nowUs() {
    return Micros.fromInstant(context.view().instant());
  }

  private static Set<EntityId> airborneOf(Notice own, Notice other) {
    return Stream.of(own, other)
        .filter(each -> each.state() != NoticeState.ACCEPTED)
        .map(Notice::entity)
        .collect(Collectors.toSet());
  }

  private Optional<EndReason> decide(Question question, Notice own, Notice other, Terms terms)
      throws IOException {
    Arrangement arrangement = question.arrangement();
    boolean isOurs = arrangement.proposer().entity().equals(own.entity());
    NoticeRef ownThen = isOurs ? arrangement.proposer() : arrangement.addressee();
    NoticeRef otherThen = isOurs ? arrangement.addressee() : arrangement.proposer();
    ConflictArea then = areaOf(ownThen, otherThen, terms).orElse(null);
    ArrangementCheck now =
        checkOf(own, other, terms, question.airborne(), question.agreedUs()).orElse(null);
    if (then == null
        || then.isExceededBy(arrangement.region())
        || then.findDepartureFrom(arrangement.region()).isPresent()) {
      return Optional.of(EndReason.DOES_NOT_FIT);
    }
    if (!isOnlyRetimed(ownThen, own.versionRef())
        || !ArrangementCheck.differOnlyInTime(
            store.exchanges().disclosedVolumes(otherThen),
            store.exchanges().disclosedVolumes(other.versionRef()))) {
      return Optional.of(EndReason.AMENDED);
    }
    return now == null ? Optional.of(EndReason.DOES_NOT_FIT) : findBreak(arrangement, now);
  }

  private static Optional<EndReason> findBreak(Arrangement arrangement, ArrangementCheck check) {
    return check
        .area()
        .findDepartureFrom(arrangement.region())
        .or(() ->
            check
                .findFault(arrangement.region(), arrangement.method())
                .map(_ -> EndReason.DOES_NOT_FIT));
  }

  /**
   * Returns whether an arrangement would hold if this party's flight took off with these volumes.
   */
  boolean holdsAfterTakeOff(
      Arrangement arrangement,
      long agreedUs,
      Notice own,
      List<ExactVolume> retimed,
      Notice other,
      Terms terms)
      throws IOException {
    FlightAirspace present = store.ownAirspace(own.versionRef());
    long shiftUs =
        GridBlocks.spanOf(retimed).startUs() - GridBlocks.spanOf(present.declared()).startUs();
    Performance performance =
        present.retimed(shiftUs).map(it -> performanceOf(it, agreedUs)).orElse(null);
    return holdsWith(
        arrangement, plannedFlight(arrangement, own, retimed, true), performance, other, terms);
  }

  /** Returns whether an arrangement would hold if this party's flight had other airspace. */
  boolean outlasts(
      Arrangement arrangement,
      long agreedUs,
      Notice own,
      FlightAirspace next,
      Notice other,
      Terms terms)
      throws IOException {
    FlightAirspace present = store.ownAirspace(own.versionRef());
    boolean isActive = own.state() != NoticeState.ACCEPTED;
    return differOnlyInTime(present.flown().volumes(), next.flown().volumes())
        && (next.declared().equals(present.declared())
            || holdsWith(
                arrangement,
                plannedFlight(arrangement, own, List.copyOf(next.declared()), isActive),
                performanceOf(next, agreedUs),
                other,
                terms));
  }

  private boolean holdsWith(
      Arrangement arrangement,
      ArrangementCheck.Flight ours,
      @Nullable Performance performance,
      Notice other,
      Terms terms)
      throws IOException {
    // The caller has found that the other flight keeps to the arrangement.
    ArrangementCheck.Flight theirs =
        toFlight(other, disclosedVolumes(other.versionRef()), Set.of());
    return ConflictArea.of(ours.volumes(), theirs.volumes(), terms.minima())
        .map(area -> toCheck(ours, theirs, area, terms, performance))
        .filter(check -> findBreak(arrangement, check).isEmpty())
        .isPresent();
  }

  /**
   * Returns whether a private route can keep to an arrangement. The result must not leave this node
   * without an officer's decision.
   */
  boolean fitsRoute(
      Arrangement arrangement,
      long agreedUs,
      Notice own,
      FlownRoute route,
      Notice other,
      Terms terms)
      throws IOException {
    ArrangementCheck.Flight ours = plannedFlight(arrangement, own, route.volumes(), true);
    return checkOf(own, other, terms, Set.of(), LONG_AGO_US)
        .map(declared ->
            toCheck(ours, declared.other(), declared.area(), terms, performanceOf(route, agreedUs)))
        .flatMap(check -> check.findFault(arrangement.region(), arrangement.method()))
        .isEmpty();
  }

  private ArrangementCheck.Flight plannedFlight(
      Arrangement arrangement, Notice own, List<ExactVolume> volumes, boolean isActive) {
    TimeInterval span = GridBlocks.spanOf(volumes);
    boolean isEarly = isActive && mustWait(arrangement, Math.max(nowUs(), span.startUs()));
    return toFlight(own.entity(), volumes, span, isEarly);
  }

  private ArrangementCheck toCheck(
      ArrangementCheck.Flight own,
      ArrangementCheck.Flight other,
      ConflictArea area,
      Terms terms,
      @Nullable Performance performance) {
    return new ArrangementCheck(
        own,
        other,
        area,
        terms,
        context.surface(),
        context.config().terrain().allowanceFt(),
        place ->
            TerrainCheck.lowestAdvisableFeet(
                place, /* isPressure= */ true, context.surface(), area.minima().datumMarginFeet()),
        performance);
  }

  /**
   * Compares the flown volumes, because a broad flight can change its route within its blocks.
   * Every version counts: one that cleared the conflict has given the pilot other instructions.
   */
  private boolean isOnlyRetimed(NoticeRef before, NoticeRef after) throws IOException {
    List<ExactVolume> earlier = store.ownAirspace(before).flown().volumes();
    for (long version = after.version(); version > before.version(); version--) {
      List<ExactVolume> later =
          store.ownAirspace(new NoticeRef(after.entity(), version)).flown().volumes();
      if (!differOnlyInTime(earlier, later)) {
        return false;
      }
    }
    return before.version() <= after.version();
  }

  private static boolean differOnlyInTime(List<ExactVolume> earlier, List<ExactVolume> later) {
    return earlier.size() == later.size()
        && ArrangementCheck.differOnlyInTime(byItem(earlier), byItem(later));
  }

  private static Map<Integer, ExactVolume> byItem(List<ExactVolume> volumes) {
    Map<Integer, ExactVolume> byItem = new HashMap<>();
    volumes.forEach(each -> byItem.put(byItem.size(), each));
    return byItem;
  }

  private Optional<ConflictArea> areaOf(NoticeRef own, NoticeRef other, Terms terms)
      throws IOException {
    Versions versions = versionsOf(own, other, terms);
    Optional<Optional<ConflictArea>> cached = Optional.ofNullable(areas.get(versions));
    if (cached.isPresent()) {
      return cached.get();
    }
    Optional<ConflictArea> area =
        ConflictArea.of(declaredVolumes(own), disclosedVolumes(other), terms.minima());
    areas.put(versions, area);
    return area;
  }

  private Versions versionsOf(NoticeRef own, NoticeRef other, Terms terms) throws IOException {
    return new Versions(
        own, other, store.exchanges().disclosedVolumes(other).size(), terms.number());
  }

  private List<ExactVolume> declaredVolumes(NoticeRef own) throws IOException {
    return List.copyOf(store.ownAirspace(own).declared());
  }

  private List<ExactVolume> disclosedVolumes(NoticeRef other) throws IOException {
    return List.copyOf(store.exchanges().disclosedVolumes(other).values());
  }

  private static ArrangementCheck.Flight toFlight(
      Notice notice, List<ExactVolume> volumes, Set<EntityId> airborne) {
    return toFlight(
        notice.entity(),
        volumes,
        new TimeInterval(notice.startUs(), notice.endUs()),
        airborne.contains(notice.entity()));
  }

  /** A broad flight is activated when its blocks begin, which says nothing about its take-off. */
  private static ArrangementCheck.Flight toFlight(
      EntityId entity, List<ExactVolume> volumes, TimeInterval times, boolean isActive) {
    return new ArrangementCheck.Flight(
        entity, volumes, times, isActive && !GridBlocks.areBlocks(volumes));
  }
}
