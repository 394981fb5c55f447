package hotline.flight;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.Extent;
import hotline.airspace.Minima;
import hotline.airspace.ProtectedVolume;
import hotline.airspace.TimeInterval;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.terms.Granularity;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines what one of this party's flights would meet at other times and levels, from the
 * traffic that is already known. Other parties' flights are compared with the declared volumes, and
 * everything else with the route.
 *
 * <p>Two volumes that are close in position and height conflict during one range of delays, so a
 * single comparison of the volumes answers for every take-off time.
 *
 * <p>This class is not thread-safe.
 *
 * @param <K> the type that identifies a flight or a keep-out
 */
public final class MoveOutlook<K> {
  /** How long before or after the flight other traffic may pass a place and still count as near. */
  private static final long NEAR_US = 10 * 60_000_000L;

  /** A flight or a keep-out, with the volumes that are known. */
  public record Traffic<K>(K id, List<ExactVolume> volumes, boolean isOtherPartyFlight) {}

  /**
   * A flight whose volumes may not all be known.
   *
   * @param extents the airspace in which they lie
   * @param isKnownWithin whether all of its volumes within some extents are known
   */
  public record Gap<K>(K id, Extents extents, Predicate<Extents> isKnownWithin) {}

  /** A conflict between one volume of the flight and one of other traffic. */
  public record Contact<K>(K id, TimeInterval times) {}

  /** The periods of two regions that are close in position and height. */
  private record Pair<K>(K id, TimeInterval own, TimeInterval other) {}

  private final List<Traffic<K>> traffic;
  private final List<Gap<K>> gaps;
  private final Granularity granularity;
  private final AgreedMinima minima;
  private final long nowUs;
  private final IdentityHashMap<ExactVolume, DeclaredVolume> located = new IdentityHashMap<>();

  public MoveOutlook(
      List<Traffic<K>> traffic,
      List<Gap<K>> gaps,
      AgreedMinima minima,
      Granularity granularity,
      long nowUs) {
    this.traffic = traffic;
    this.gaps = gaps;
    this.minima = minima;
    this.granularity = granularity;
    this.nowUs = nowUs;
  }

  /** The result of comparing a flight at one level with the traffic. */
  public final class Comparison {
    private final List<Pair<K>> pairs;
    private final List<Extent> surroundings;

    private Comparison(List<Pair<K>> pairs, List<Extent> surroundings) {
      this.pairs = pairs;
      this.surroundings = surroundings;
    }

    /** Returns the conflicts that the flight has after a delay, apart from those in the past. */
    public Stream<Contact<K>> conflictsAfter(long delayUs) {
      return pairs.stream()
          .flatMap(pair ->
              shifted(pair.own, delayUs)
                  .common(pair.other)
                  .filter(times -> times.endUs() > nowUs)
                  .map(times -> new Contact<>(pair.id, times))
                  .stream());
    }

    /** Returns the flights that may have unknown volumes near the flight after a delay. */
    public Stream<Gap<K>> gapsAfter(long delayUs) {
      if (surroundings.isEmpty()) {
        return Stream.empty();
      }
      var around =
          new Extents(
              surroundings.stream()
                  .map(it -> new Extent(it.cells(), it.heights(), shifted(it.times(), delayUs)))
                  .toList());
      return gaps.stream()
          .filter(gap -> gap.extents.overlaps(around, minima.general().datumMarginFeet()))
          .filter(gap -> !gap.isKnownWithin.test(around));
    }
  }

  /**
   * Compares a flight with the traffic.
   *
   * @param route the volumes in which the aircraft flies, at its measured delay
   * @param spreadUs the largest delay, earlier or later, about which the result will be asked
   */
  public Comparison compare(List<ExactVolume> declared, List<ExactVolume> route, long spreadUs) {
    List<Pair<K>> pairs = new ArrayList<>();
    for (Traffic<K> each : traffic) {
      for (ExactVolume own : each.isOtherPartyFlight ? declared : route) {
        TimeInterval reach = own.occupiedTimes().widenedBy(spreadUs);
        for (ExactVolume other : each.volumes) {
          if (reach.overlaps(other.occupiedTimes())) {
            addPairs(pairs, each.id, locate(own), locate(other));
          }
        }
      }
    }
    return new Comparison(pairs, gaps.isEmpty() ? List.of() : surroundingsOf(declared));
  }

  private void addPairs(List<Pair<K>> pairs, K id, DeclaredVolume own, DeclaredVolume other) {
    Minima applied = own.minimaWith(other, 0).minima();
    for (ProtectedVolume.Part ours : own.protectedBy(applied).parts()) {
      for (ProtectedVolume.Part theirs : other.protectedBy(applied).parts()) {
        if (ours.overlapsVertically(theirs, 0) && ours.overlapsHorizontally(theirs)) {
          pairs.add(new Pair<>(id, ours.times(), theirs.times()));
        }
      }
    }
  }

  /** Returns the extents in which a conflict can lie, without the rounding of their times. */
  private List<Extent> surroundingsOf(List<ExactVolume> declared) {
    return Extents.enclosingWithMinima(declared, minima, granularity).list().stream()
        .map(extent -> {
          TimeInterval times = extent.times().common(GridBlocks.spanOf(declared)).orElseThrow();
          return new Extent(extent.cells(), extent.heights(), times);
        })
        .toList();
  }

  /**
   * Returns the volumes of the traffic, at any height, that come within the horizontal minimum of a
   * place at about the time at which the flight is there.
   */
  public List<Traffic<K>> near(List<ExactVolume> declared, List<ExactVolume> route) {
    List<Traffic<K>> near = new ArrayList<>();
    for (Traffic<K> each : traffic) {
      List<ExactVolume> own = each.isOtherPartyFlight ? declared : route;
      List<ExactVolume> volumes =
          each.volumes.stream()
              .filter(other -> own.stream().anyMatch(it -> areNear(it, other)))
              .toList();
      if (!volumes.isEmpty()) {
        near.add(new Traffic<>(each.id, volumes, each.isOtherPartyFlight));
      }
    }
    return near;
  }

  private boolean areNear(ExactVolume own, ExactVolume other) {
    if (!own.occupiedTimes().widenedBy(NEAR_US).overlaps(other.occupiedTimes())) {
      return false;
    }
    Minima applied = locate(own).minimaIfNear(locate(other));
    List<ProtectedVolume.Part> theirs = locate(other).protectedBy(applied).parts();
    return locate(own).protectedBy(applied).parts().stream()
        .anyMatch(ours -> theirs.stream().anyMatch(ours::overlapsHorizontally));
  }

  private DeclaredVolume locate(ExactVolume volume) {
    return located.computeIfAbsent(volume, _ -> volume.under(minima));
  }

  private static TimeInterval shifted(TimeInterval times, long delayUs) {
    return new TimeInterval(times.startUs() + delayUs, times.endUs() + delayUs);
  }
}
