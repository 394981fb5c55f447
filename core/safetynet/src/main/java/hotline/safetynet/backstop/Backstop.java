package hotline.safetynet.backstop;

import hotline.airspace.Position;
import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tracks that are about to collide with one of our aircraft. Its memory and its work are
 * bounded for each source and for each of our aircraft, so a flood hides nothing elsewhere. This
 * class is not thread-safe.
 */
public final class Backstop {
  // These three limits apply to each source, and the last also to each track of ours.
  private static final int TRACKS_MAX = 50_000;
  private static final int OWN_TRACKS_MAX = 1_000;
  private static final int NEIGHBOURS_MAX = 200;

  private static final int NAMESAKES_MAX = 3;
  private static final double RETENTION_S = 180;

  /** The codes that many aircraft share, and that therefore identify none. */
  private static final Pattern SHARED_SQUAWK = Pattern.compile("..00|70..|12..|7777");

  /** A feed, or a party that shares its positions. */
  public record Source(String name, boolean isParty) {}

  /** The position and the motion of a track at one time, in seconds on the clock of the reports. */
  public record Fix(
      double timeS, double lat, double lng, double feet, double knots, double radians) {}

  /**
   * A track at one check.
   *
   * @param name its call sign, or else the name of our aircraft that it shows, or else its ID
   * @param last its last position, with its present pressure altitude
   */
  public record Sighting(Source source, String id, String name, boolean isOwn, Fix last) {}

  /** Two tracks that will collide in the given number of seconds. */
  public record Collision(Sighting own, Sighting traffic, int seconds) {}

  private final Surface surface;

  /** The tracks of each source, by address or number. One address can be at several places. */
  private final Map<Source, Map<Object, List<RawTrack>>> tracksBySource = new LinkedHashMap<>();

  private Map<List<RawTrack>, TrackPair> pairs = Map.of();

  /** The squawks that our aircraft broadcast, by which a radar's tracks are recognised. */
  private final Map<String, String> namesBySquawk = new HashMap<>();

  private double overloadedS = Double.NEGATIVE_INFINITY;

  /**
   * Creates a backstop. The function returns the elevation of an airfield within the given number
   * of miles of a position, if there is one.
   */
  public Backstop(BiFunction<Position, Double, OptionalInt> airfields) {
    surface = new Surface(airfields);
  }

  /** Applies the reports of one source. */
  public void hear(Source source, Collection<TargetReport> reports) {
    var tracks = tracksBySource.computeIfAbsent(source, _ -> new LinkedHashMap<>());
    for (TargetReport report : reports) {
      Integer number = report.trackNumber();
      Object key = number == null ? report.aircraft() : List.of(report.tracker(), number);
      if (key == null || report.endsTrack()) {
        tracks.remove(key);
      } else if (admits(tracks.size() < TRACKS_MAX || tracks.containsKey(key), report.timeUs())) {
        update(tracks.computeIfAbsent(key, _ -> new ArrayList<>(1)), source, report);
      }
    }
  }

  /** Gives a report to the latest of the tracks that it can continue, or else to a new one. */
  private static void update(List<RawTrack> namesakes, Source source, TargetReport report) {
    int index = namesakes.size() - 1;
    while (index >= 0 && !namesakes.get(index).reaches(report)) {
      index--;
    }
    if (index < 0 || index < namesakes.size() - 1) {
      namesakes.add(index < 0 ? new RawTrack(source, report) : namesakes.remove(index));
    }
    namesakes.getLast().update(report);
    if (namesakes.size() > NAMESAKES_MAX) {
      namesakes.removeFirst();
    }
  }

  /** Forgets everything that the selected sources have reported. */
  public void forget(Predicate<Source> isIgnored) {
    tracksBySource.keySet().removeIf(isIgnored);
  }

  /**
   * Returns the collisions that are imminent. It must be called once a second.
   *
   * @param ours the name of our aircraft for each address, call sign, squawk and track ID. A name
   *     is one of these identifiers.
   */
  public List<Collision> check(long nowUs, Map<String, String> ours) {
    double nowS = nowUs / 1e6;
    List<RawTrack> own = new ArrayList<>();
    Map<Long, List<RawTrack>> byLatitude = new HashMap<>();
    for (Map<Object, List<RawTrack>> tracks : tracksBySource.values()) {
      int ownMax = own.size() + OWN_TRACKS_MAX;
      for (var all = tracks.values().iterator(); all.hasNext(); ) {
        List<RawTrack> namesakes = all.next();
        for (RawTrack each : namesakes) {
          if (!ours.isEmpty() && each.isUsable(nowS)) {
            byLatitude.computeIfAbsent(Math.round(each.lat), _ -> new ArrayList<>()).add(each);
            if (identify(each, ours) && admits(own.size() < ownMax, nowUs)) {
              own.add(each);
            }
          }
        }
        if (nowS - namesakes.getLast().heardS > RETENTION_S) {
          all.remove();
        }
      }
    }
    return checkPairs(own, byLatitude, nowUs);
  }

  /** Returns whether a track is ours. It remains so if its code or its call sign changes. */
  private boolean identify(RawTrack track, Map<String, String> ours) {
    String learnt = track.address == null ? nameOf(track.squawk, namesBySquawk) : null;
    String name = null;
    for (String each : Arrays.asList(track.id, track.callsign, track.squawk, learnt, track.owner)) {
      name = name == null ? nameOf(each, ours) : name;
    }
    track.owner = track.source.isParty() ? null : name;
    return track.owner != null;
  }

  private static @Nullable String nameOf(@Nullable String identifier, Map<String, String> names) {
    return identifier == null ? null : names.get(identifier);
  }

  private List<Collision> checkPairs(
      List<RawTrack> own, Map<Long, List<RawTrack>> byLatitude, long nowUs) {
    double nowS = nowUs / 1e6;
    namesBySquawk.clear();
    surface.update(own, nowS);
    Map<List<RawTrack>, TrackPair> previous = pairs;
    pairs = new HashMap<>();
    List<Collision> collisions = new ArrayList<>();
    for (RawTrack one : own) {
      String code = one.address == null ? null : one.squawk;
      if (code != null && !SHARED_SQUAWK.matcher(code).matches()) {
        namesBySquawk.put(code, Objects.requireNonNull(one.owner));
      }
      // If one source has too many tracks near ours, only its oldest tracks are checked.
      Map<Source, Integer> counts = new HashMap<>();
      for (long row = Math.round(one.lat - 0.5); row <= Math.round(one.lat + 0.5); row++) {
        for (RawTrack other : byLatitude.getOrDefault(row, List.of())) {
          if (TrackPair.areNear(one, other, nowS)
              && !(one.equals(other) || surface.separates(one, other, nowS))
              && admits(counts.merge(other.source, 1, Integer::sum) <= NEIGHBOURS_MAX, nowUs)) {
            TrackPair pair = previous.getOrDefault(List.of(one, other), new TrackPair(one, other));
            pairs.put(List.of(one, other), pair);
            int seconds = pair.check(nowS);
            if (seconds >= 0) {
              collisions.add(new Collision(one.toSighting(nowS), other.toSighting(nowS), seconds));
            }
          }
        }
      }
    }
    return collisions;
  }

  private boolean admits(boolean hasRoom, long nowUs) {
    overloadedS = hasRoom ? overloadedS : nowUs / 1e6;
    return hasRoom;
  }

  /** Returns whether a limit has made the backstop skip tracks in the last minute. */
  public boolean isOverloaded(long nowUs) {
    return nowUs / 1e6 - overloadedS < 60;
  }
}
