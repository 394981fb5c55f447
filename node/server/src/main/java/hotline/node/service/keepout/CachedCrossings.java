package hotline.node.service.keepout;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.own.PrivateStore;
import hotline.node.watch.keepout.KeepOutObstacle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds and remembers the {@link FlightCrossings} of this party's flights with each keep-out.
 *
 * <p>An open page asks at every change of the line, so each keep-out is compared only with the
 * flights that are new since its previous query. A query without changes therefore costs the sum of
 * the flights and the keep-outs, and not their product. This class is thread-safe.
 */
final class CachedCrossings {
  private static final int CACHED_KEEP_OUTS_MAX = 2_000;

  private record CacheKey(List<Volume> volumes, Object termsHash, long localShiftCount) {}

  /**
   * The result for one keep-out.
   *
   * @param flights the flights that were examined. All results of one query share this instance
   * @param crossings the crossings of those flights that have any
   * @param unread the flights whose volumes could not be read, and which are examined again
   */
  private record Result(
      Set<NoticeRef> flights, Map<NoticeRef, List<TimeInterval>> crossings, Set<NoticeRef> unread) {
    static final Result NONE = new Result(Set.of(), Map.of(), Set.of());
  }

  private final PrivateStore store;
  private final Map<CacheKey, Result> results =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_KEEP_OUTS_MAX));

  CachedCrossings(PrivateStore store) {
    this.store = store;
  }

  /** Begins a query about the flights with the given extents. */
  Query query(Map<NoticeRef, List<Extent>> extentsByFlight, Terms terms) {
    return new Query(extentsByFlight, terms);
  }

  /** Compares one set of flights with any number of keep-outs. It is not thread-safe. */
  final class Query {
    private final Map<NoticeRef, List<Extent>> extentsByFlight;
    private final Set<NoticeRef> flights;
    private final AgreedMinima minima;
    private final Object termsHash;
    private final long localShiftCount = store.localShiftCount();
    private final IdentityHashMap<Set<NoticeRef>, List<NoticeRef>> flightsAddedSince =
        new IdentityHashMap<>();
    private final Map<NoticeRef, List<ExactVolume>> volumesByFlight = new HashMap<>();

    private Query(Map<NoticeRef, List<Extent>> extentsByFlight, Terms terms) {
      this.extentsByFlight = extentsByFlight;
      flights = Set.copyOf(extentsByFlight.keySet());
      minima = terms.minima();
      termsHash = terms.hash();
    }

    /** Returns the times at which each flight crosses a keep-out, and omits those that do not. */
    Map<NoticeRef, List<TimeInterval>> crossingsOf(KeepOutObstacle keepOut) {
      var key = new CacheKey(keepOut.volumes(), termsHash, localShiftCount);
      Result earlier = results.getOrDefault(key, Result.NONE);
      Map<NoticeRef, List<TimeInterval>> crossings = new HashMap<>(earlier.crossings);
      crossings.keySet().removeIf(each -> !flights.contains(each) || earlier.unread.contains(each));
      List<NoticeRef> pending =
          new ArrayList<>(flightsAddedSince.computeIfAbsent(earlier.flights, this::flightsNotIn));
      earlier.unread.stream().filter(flights::contains).forEach(pending::add);
      Set<NoticeRef> unread = new HashSet<>();
      List<DeclaredVolume> blocks = pending.isEmpty() ? List.of() : keepOut.blocksUnder(minima);
      for (NoticeRef flight : pending) {
        List<TimeInterval> times = declaredTimesWithin(flight, blocks.getFirst().times());
        if (!times.isEmpty()) {
          List<ExactVolume> volumes = volumesByFlight.computeIfAbsent(flight, this::readVolumes);
          if (volumes.isEmpty()) {
            // A flight whose volumes cannot be read is not known to be clear at any time.
            unread.add(flight);
          } else {
            times = FlightCrossings.find(volumes, blocks, minima);
          }
        }
        if (!times.isEmpty()) {
          crossings.put(flight, times);
        }
      }
      var result = new Result(flights, Map.copyOf(crossings), Set.copyOf(unread));
      results.put(key, result);
      return result.crossings;
    }

    private List<NoticeRef> flightsNotIn(Set<NoticeRef> examined) {
      return flights.stream().filter(each -> !examined.contains(each)).toList();
    }

    private List<TimeInterval> declaredTimesWithin(NoticeRef flight, TimeInterval period) {
      List<TimeInterval> times = new ArrayList<>();
      for (Extent each : extentsByFlight.getOrDefault(flight, List.of())) {
        each.times().widenedBy(1).common(period).ifPresent(times::add);
      }
      return times;
    }

    private List<ExactVolume> readVolumes(NoticeRef flight) {
      try {
        return store.ownAirspace(flight).flown().volumes();
      } catch (IOException _) {
        return List.of();
      }
    }
  }
}
