package hotline.node.service.plan;

import hotline.flight.FlightAirspace;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.flight.KnownTraffic.Source;
import hotline.flight.OwnPair;
import hotline.flight.RegionContact;
import hotline.node.service.flown.TrafficCollector;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a flight may make a move after which conflicts remain. The move must end at least
 * one conflict, and must neither create nor worsen any. A conflict worsens if it lasts longer, if
 * the two come closer in height or on their paths, or if it loses its arrangement. For a conflict
 * between a sortie and another own flight, {@link OwnPair} decides instead.
 *
 * <p>The route of a broad flight is judged as well as its blocks, because it can come closer to
 * another flight while the conflict of the blocks stays the same.
 */
record PartialMoves(FlownFlight flight, KnownTraffic traffic, TrafficCollector collector) {
  /** Converted heights are rounded, so a move can change a depth by a few feet. */
  private static final long ROUNDING_FEET = 10;

  /**
   * A closest approach is found to within a small error, which is below this share of a minimum.
   */
  private static final double ROUNDING_SHARE = 0.01;

  /**
   * How long a finding lasts, the greatest height that the two regions share, and the least {@link
   * RegionContact#separationShare}.
   */
  private record Exposure(long durationUs, long endUs, long depthFeet, double separationShare) {
    static Exposure of(RegionContact it) {
      return new Exposure(
          it.times().endUs() - it.times().startUs(),
          it.times().endUs(),
          it.depthFeet(),
          it.separationShare());
    }

    /** Adds one period, which must not begin before any that this exposure contains. */
    Exposure plus(Exposure next) {
      return new Exposure(
          durationUs + Math.clamp(next.endUs - endUs, 0, next.durationUs),
          Math.max(endUs, next.endUs),
          Math.max(depthFeet, next.depthFeet),
          Math.min(separationShare, next.separationShare));
    }

    boolean exceeds(Exposure before) {
      return durationUs > before.durationUs
          || depthFeet > before.depthFeet + ROUNDING_FEET
          || separationShare < before.separationShare - ROUNDING_SHARE;
    }
  }

  /** Returns why a move is not allowed, or empty if it is. */
  Optional<Sentence> findObjection(Displacement move, FlightAirspace next) {
    FlownFlight moved = flight.with(next);
    Map<Finding, Exposure> before = exposuresOf(flight);
    Map<Finding, Exposure> after = exposuresOf(moved);
    Stream<Finding> worse = worsened(before, after, moved);
    if (next.isBroad()) {
      worse =
          Stream.concat(
              worse, worsened(exposuresOf(routeOf(flight)), exposuresOf(routeOf(moved)), moved));
    }
    return Stream.of(
            collector.name(
                "board.objection.creates",
                after.keySet().stream().filter(each -> !before.containsKey(each))),
            collector.name("board.objection.worsens", worse),
            collector.name(
                "board.objection.arrangement",
                after.keySet().stream()
                    .filter(each -> isArranged(each.source()))
                    .filter(each -> !staysArranged(each.source(), move, next))),
            countSources(after) < countSources(before)
                ? Sentence.EMPTY
                : Sentence.of("board.objection.ends-none"))
        .filter(each -> !each.isEmpty())
        .findFirst();
  }

  private boolean isArranged(Source other) {
    return other.notice() != null && collector.arranged().isArranged(flight.ref(), other.flight());
  }

  /** Returns whether a conflict is arranged after a move. A change of level ends an arrangement. */
  boolean staysArranged(Source other, Displacement move, FlightAirspace next) {
    return isArranged(other)
        && move.feet() == 0
        && (move.us() == 0
            || collector
                .arranged()
                .describeIfItHolds(flight.ref().entity(), next.declared(), other.flight())
                .isPresent());
  }

  /** Returns whether a conflict is arranged after a change in flight. */
  boolean staysArrangedAfterChange(Source other, FlightAirspace changed) {
    return isArranged(other)
        && collector.arranged().brokenBy(flight.ref().entity(), changed).stream()
            .noneMatch(each -> each.otherFlight().equals(other.flight().entity()));
  }

  private static FlownFlight routeOf(FlownFlight broad) {
    return broad.with(FlightAirspace.exact(broad.airspace().flown()));
  }

  private Stream<Finding> worsened(
      Map<Finding, Exposure> before, Map<Finding, Exposure> after, FlownFlight moved) {
    return after.entrySet().stream()
        .filter(each -> {
          Exposure earlier = before.get(each.getKey());
          return earlier == null
              || bringsOwnSortieCloser(each.getKey(), moved)
                  .orElse(each.getValue().exceeds(earlier));
        })
        .map(Map.Entry::getKey);
  }

  /** Applies the rule of {@link OwnPair}, or returns empty if the finding is not such a pair. */
  private Optional<Boolean> bringsOwnSortieCloser(Finding finding, FlownFlight moved) {
    return traffic
        .ownFlights()
        .filter(other ->
            finding.kind() == Kind.OWN_FLIGHT && other.ref().equals(finding.source().notice()))
        .filter(other -> Stream.of(moved, other).anyMatch(it -> it.airspace().isSortieWithBlocks()))
        .findFirst()
        .map(other ->
            !new OwnPair(moved, other).mayReplace(new OwnPair(flight, other), traffic.nowUs()));
  }

  private static long countSources(Map<Finding, Exposure> findings) {
    return findings.keySet().stream().map(Finding::source).distinct().count();
  }

  private Map<Finding, Exposure> exposuresOf(FlownFlight variant) {
    Map<Finding, Exposure> exposures = new LinkedHashMap<>();
    List<RegionContact> encounters =
        traffic.compare(variant, 0, each -> each.kind().isObstacle()).encounters();
    encounters.stream()
        .sorted(Comparator.comparingLong(each -> each.times().startUs()))
        .forEachOrdered(each -> exposures.merge(each.finding(), Exposure.of(each), Exposure::plus));
    return exposures;
  }
}
