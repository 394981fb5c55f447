package hotline.bench.sounds;

import hotline.airspace.Position;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Two recorded flights, of which one is shifted in time so that they pass within 500 ft
 * horizontally and 100 ft vertically.
 *
 * @param reports their reports during the three minutes before the pass, in order of time
 */
record NearCollision(String first, String second, long atUs, List<TargetReport> reports) {
  private static final long RUN_UP_US = 180_000_000;
  private static final long GAP_MAX_US = 15_000_000;
  private static final long MISS_MAX_MM = 152_400;
  private static final int MISS_MAX_FT = 100;

  /**
   * Aircraft that begin closer than this fly one path together, which any method would find at
   * once.
   */
  private static final long START_DISTANCE_MIN_MM = 3 * 1_852_000L;

  private static final long CELL_NANODEGREES = 3_000_000;

  /** A place on a flight, and where the aircraft was when the run-up to that place began. */
  private record Point(String address, long atUs, Position position, int feet, Position start) {}

  /** Returns up to {@code count} random near collisions, at most one for each pair of aircraft. */
  static List<NearCollision> find(List<TargetReport> reports, int count, long seed) {
    Map<String, List<TargetReport>> byAircraft =
        reports.stream()
            .collect(
                Collectors.groupingBy(Recordings::addressOf, TreeMap::new, Collectors.toList()));
    List<Point> points = new ArrayList<>();
    byAircraft.values().forEach(each -> addPoints(each, points));
    Collections.shuffle(points, new Random(seed));
    Map<List<Long>, List<Point>> byCell = new HashMap<>();
    Map<Set<String>, List<Point>> byPair = new LinkedHashMap<>();
    for (Point one : points) {
      List<Point> near =
          byCell.computeIfAbsent(
              List.of(
                  one.position.latNanodegrees() / CELL_NANODEGREES,
                  one.position.lngNanodegrees() / CELL_NANODEGREES),
              _ -> new ArrayList<>());
      for (Point other : near) {
        if (Math.abs(one.feet - other.feet) < MISS_MAX_FT
            && !one.address.equals(other.address)
            && !byPair.containsKey(Set.of(one.address, other.address))
            && one.position.distanceMm(other.position) < MISS_MAX_MM
            && one.start.distanceMm(other.start) > START_DISTANCE_MIN_MM) {
          byPair.put(Set.of(one.address, other.address), List.of(one, other));
        }
      }
      near.add(one);
    }
    List<List<Point>> pairs = new ArrayList<>(byPair.values());
    Collections.shuffle(pairs, new Random(seed));
    return pairs.stream().limit(count).map(each -> of(each, byAircraft)).toList();
  }

  /** Adds a point for each second that follows a whole run-up of reports with a height. */
  private static void addPoints(List<TargetReport> flight, List<Point> into) {
    Deque<TargetReport> runUp = new ArrayDeque<>();
    long unbrokenSinceUs = 0;
    for (TargetReport next : flight) {
      Integer feet = next.pressureFt();
      if (feet == null || Objects.equals(next.onGround(), true)) {
        continue;
      }
      TargetReport last = runUp.peekLast();
      if (last == null || next.timeUs() - last.timeUs() > GAP_MAX_US) {
        unbrokenSinceUs = next.timeUs();
      } else if (last.timeUs() - unbrokenSinceUs >= RUN_UP_US) {
        int lastFeet = Objects.requireNonNull(last.pressureFt());
        // A height that no aircraft can have reached is an error of the recording.
        if (Math.abs(feet - lastFeet) > 150e-6 * (next.timeUs() - last.timeUs())) {
          continue;
        }
        for (long atUs = last.timeUs(); atUs < next.timeUs(); atUs += 1_000_000) {
          double share = (atUs - last.timeUs()) / (double) (next.timeUs() - last.timeUs());
          into.add(
              new Point(
                  Recordings.addressOf(next),
                  atUs,
                  between(last, next, share),
                  (int) (lastFeet + share * (feet - lastFeet)),
                  between(runUp.getFirst(), next, 0)));
        }
      }
      runUp.addLast(next);
      while (next.timeUs() - runUp.getFirst().timeUs() > RUN_UP_US) {
        runUp.removeFirst();
      }
    }
  }

  private static Position between(TargetReport from, TargetReport to, double share) {
    Place one = Recordings.placeOf(from);
    Place other = Recordings.placeOf(to);
    return new Position(
        one.latNanodegrees() + Math.round(share * (other.latNanodegrees() - one.latNanodegrees())),
        one.lngNanodegrees() + Math.round(share * (other.lngNanodegrees() - one.lngNanodegrees())));
  }

  private static NearCollision of(List<Point> pair, Map<String, List<TargetReport>> byAircraft) {
    long atUs = pair.getFirst().atUs;
    List<TargetReport> reports =
        pair.stream()
            .flatMap(point ->
                Recordings.between(
                        byAircraft.getOrDefault(point.address, List.of()),
                        point.atUs - RUN_UP_US,
                        point.atUs + 1)
                    .stream()
                    .map(each -> Recordings.shifted(each, atUs - point.atUs)))
            .sorted(Comparator.comparingLong(TargetReport::timeUs))
            .toList();
    return new NearCollision(pair.getFirst().address, pair.getLast().address, atUs, reports);
  }
}
