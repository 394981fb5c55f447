package hotline.node.service.guidance;

import hotline.alarms.TitleNames;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightObstacle;
import hotline.api.view.LevelFinding;
import hotline.api.view.LevelFinding.Result;
import hotline.api.view.PlanViews;
import hotline.flight.AllocationCheck;
import hotline.flight.FlightAirspace;
import hotline.flight.OtherPartyLevels;
import hotline.flight.TerrainCheck;
import hotline.line.notice.Notice;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.LevelWarnings;
import hotline.node.service.common.ViewContext;
import hotline.node.service.guidance.ObstacleFinder.Flight;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.DraftedFlight;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Compares flights with the allocation of levels and the terrain, from what this node already
 * knows. It sends nothing to other parties. This class is thread-safe.
 */
final class LevelFinder {
  private final ViewContext context;
  private final PrivateStore store;
  private final ObstacleFinder obstacles;

  LevelFinder(ViewContext context, PrivateStore store, ObstacleFinder obstacles) {
    this.context = context;
    this.store = store;
    this.obstacles = obstacles;
  }

  /** Returns the finding for a flight that is about to be declared or amended. */
  Optional<LevelFinding> findingOf(DraftedFlight draft, NoticeRequest.Declare request) {
    return findOwn(
        toFlight(draft, request), LevelAllocation.of(draft.terms()), 0, /* isDraft= */ true);
  }

  /** Names the known terrain above what a draft has yet to fly, or returns an empty sentence. */
  Sentence terrainCautionOf(DraftedFlight draft, NoticeRequest.Declare request) {
    Flight flight = toFlight(draft, request);
    return LevelWarnings.describe(
        obstacles.terrainOf(flight).check().from(aheadFromUs(flight)), draft.terms());
  }

  private static Flight toFlight(DraftedFlight draft, NoticeRequest.Declare request) {
    return new Flight(draft.notice(), draft.airspace(), request.withoutBlocks(), draft.terms());
  }

  /** Returns the time before which a flight is ignored, because it has been flown. */
  private long aheadFromUs(Flight flight) {
    return obstacles.mayHaveLeft(flight)
        ? Micros.fromInstant(context.clock().instant())
        : Long.MIN_VALUE;
  }

  /** Returns the finding for a declared flight of any party. */
  Optional<LevelFinding> findingOf(Notice notice, Terms terms) throws IOException {
    LevelAllocation allocation = LevelAllocation.of(terms);
    if (allocation.isEmpty()) {
      return Optional.empty();
    }
    if (notice.party().equals(context.party())) {
      long offsetFeet = store.moveRestrictions().totalDisplacement(notice.versionRef()).feet();
      return findOwn(obstacles.load(notice, terms), allocation, offsetFeet, /* isDraft= */ false);
    }
    return OtherPartyLevels.findWithin(
            context.party(), allocation, notice.extents(), obstacles.disclosedVolumes(notice))
        .map(heights ->
            Sentence.of(
                "own-level.theirs",
                LevelWarnings.format(heights, 0),
                TitleNames.party(notice.party())))
        .map(words -> new LevelFinding(Result.INSIDE, words, null, false));
  }

  private Optional<LevelFinding> findOwn(
      Flight flight, LevelAllocation allocation, long offsetFeet, boolean isDraft) {
    long fromUs = aheadFromUs(flight);
    AllocationCheck check =
        AllocationCheck.of(flight.airspace().flown(), context.party(), allocation, fromUs);
    if (!check.intrudes()) {
      return check.isKnown()
          ? Optional.empty()
          : Optional.of(
              new LevelFinding(Result.NOT_KNOWN, Sentence.of("own-level.not-known"), null, false));
    }
    TerrainConstraints terrain = obstacles.terrainOf(flight);
    TerrainCheck terrainAhead = terrain.check().from(fromUs);
    Sentence words = LevelWarnings.describe(check, terrainAhead);
    List<AllocationCheck.Intrusion> intrusions = check.intrusions(terrainAhead);
    boolean isInside = intrusions.stream().anyMatch(each -> each.isWhole() || each.isStay());
    Result result = isInside ? Result.INSIDE : Result.OVERLAPS;
    List<Long> changes =
        check.changesToOwnLevels().stream().filter(feet -> terrain.permits(feet, fromUs)).toList();
    Optional<Long> nearest = nearestChange(flight, changes, offsetFeet);
    boolean isWithinLimits = nearest.filter(feet -> isMove(flight, feet, offsetFeet)).isPresent();
    Optional<FlightObstacle.Choice> choice =
        nearest.flatMap(feet ->
            flight
                .airspace()
                .moved(new Displacement(feet, 0), fromUs)
                .filter(moved -> (isWithinLimits && !isDraft) || canBeEntered(flight, moved))
                .map(moved -> toChoice(flight, intrusions, feet, moved)));
    return Optional.of(
        new LevelFinding(
            result,
            isInside && choice.isEmpty()
                ? words.followedBy(Sentence.of("own-level.no-choice"))
                : words,
            choice.orElse(null),
            isWithinLimits && choice.isPresent()));
  }

  /** Returns the first of the changes, and prefers one that is a valid move. */
  private Optional<Long> nearestChange(Flight flight, List<Long> changes, long offsetFeet) {
    if (obstacles.isLinked(flight)) {
      return Optional.empty();
    }
    return changes.stream()
        .filter(feet -> isMove(flight, feet, offsetFeet))
        .findFirst()
        .or(() -> changes.stream().findFirst());
  }

  private static boolean isMove(Flight flight, long feet, long offsetFeet) {
    Planning limits = flight.terms().planning();
    return feet % limits.verticalStepFt() == 0
        && Math.abs(offsetFeet + feet) <= limits.verticalLimitFt();
  }

  /**
   * Returns whether entering the moved route declares the same airspace as the move. Other blocks
   * would reveal more about the route of a broad flight.
   */
  private static boolean canBeEntered(Flight flight, FlightAirspace moved) {
    return !moved.isBroad()
        || flight.airspace().amendedBroadly(moved.flown()).declared().equals(moved.declared());
  }

  private FlightObstacle.Choice toChoice(
      Flight flight, List<AllocationCheck.Intrusion> intrusions, long feet, FlightAirspace moved) {
    List<String> levels =
        intrusions.stream()
            .map(each -> LevelWarnings.format(each.heights(), feet))
            .distinct()
            .toList();
    return new FlightObstacle.Choice(
        feet,
        0,
        Sentence.of("format.remark", PlanViews.describeMove(feet, 0), levels),
        DeclaredExtents.isRefusedBySuspension(
            context, flight.notice(), moved.declared(), flight.terms()));
  }
}
