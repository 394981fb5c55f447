package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Predictor.Prediction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The watch over live tracks: predicts as {@link Replay} does, update by update, and keeps one
 * situation a pair over its life.
 *
 * <p>Watched are tracks that fly, with a pressure height; a geometric height never stands for one.
 * Their motion is the reported one, else derived from their places and heights ({@link
 * DerivedMotion}). A track's place is moved on straight to the time of the update, for at most
 * {@link Tracker#CARRY_US}. At most {@link #SITUATIONS_MAX} situations stand at a time, those that
 * begin soonest, and as many that are over are kept for {@link #KEPT_US}. Not thread-safe.
 */
public final class LiveWatch {
  /** More than any desk could look at. */
  public static final int SITUATIONS_MAX = 1_000;

  /** A situation that is over is shown for so long. */
  public static final long KEPT_US = 1_800_000_000;

  /** A prediction that fails for a moment does not make a situation past. */
  private static final long MOMENT_US = 5_000_000;

  /** Areas have fewer minima than that; a predictor is kept for each. */
  private static final int MINIMA_MAX = 256;

  private final int lookAheadS;
  private final Map<Minima, Predictor> predictors = new HashMap<>();
  private final LevelUsage usage = new LevelUsage();
  private Candidates candidates;
  private MinimaByPlace areas;
  private final Map<String, Watched> watched = new HashMap<>();
  private final Map<Pair, Open> open = new TreeMap<>();
  private final Deque<Situation> over = new ArrayDeque<>();
  private long lastUpdateUs = Long.MIN_VALUE / 2;
  private long raised;
  private boolean whole = true;
  private int watchedNow;
  private Scene scene = Scene.EMPTY;
  private Minima widest;
  private Declarations declarations = Declarations.NONE;

  /**
   * A watch that has seen nothing.
   *
   * @param lookAheadS 10 to 600
   */
  public LiveWatch(Minima minima, int lookAheadS) {
    if (lookAheadS < 10 || lookAheadS > 600) {
      throw new IllegalArgumentException("a look-ahead is 10 s to 600 s, not " + lookAheadS);
    }
    widest = minima;
    this.lookAheadS = lookAheadS;
    candidates = new Candidates(minima, lookAheadS);
    areas = (_, _) -> minima;
  }

  /** With the released minima. */
  public LiveWatch(hotline.traffic.Minima minima, int lookAheadS) {
    this(minima.asMinima(), lookAheadS);
  }

  /** How near aircraft may come, by where they are. Pure: the same there until it is replaced. */
  @FunctionalInterface
  public interface MinimaByPlace {
    /** The minima at a place and a pressure height. */
    Minima at(Position place, int pressureFt);
  }

  /** {@link MinimaByPlace} by its released name, with nanodegrees. */
  @FunctionalInterface
  public interface Areas {
    /** As there. */
    hotline.traffic.Minima at(long latNanodegrees, long lngNanodegrees, int pressureFt);
  }

  /** {@link #minima} with the released classes. */
  public void areas(hotline.traffic.Minima most, Areas by) {
    minima(
        most.asMinima(),
        (place, pressureFt) ->
            by.at(place.latNanodegrees(), place.lngNanodegrees(), pressureFt).asMinima());
  }

  /**
   * From the next update on each pair is judged by the minima of the place in which it comes
   * nearest to each other if both go straight on, within the look-ahead; where the two are in
   * different areas then, or the minima differ with height, by the larger of both in each
   * direction. Whether they have lost separation is judged so by where they are.
   *
   * @param most no place has larger ones
   */
  public void minima(Minima most, MinimaByPlace by) {
    widest = most;
    candidates = new Candidates(most, lookAheadS);
    areas = by;
    predictors.clear();
  }

  /** Sets the declarations for the next updates. */
  public void declarations(Declarations now) {
    declarations = now;
  }

  private Minima minima(Snapshot one, Snapshot other) {
    return minima(one).larger(minima(other));
  }

  private Minima minima(Snapshot at) {
    return areas.at(
        Position.ofDegrees(at.latDegrees(), at.lngDegrees()), (int) Math.round(at.heightFt()));
  }

  private Predictor predictor(Minima minima) {
    if (predictors.size() >= MINIMA_MAX) {
      predictors.clear();
    }
    return predictors.computeIfAbsent(minima, each -> new WayPredictor(each, lookAheadS));
  }

  /** Two tracks by their names, in their order. */
  private record Pair(String first, String second) implements Comparable<Pair> {
    static Pair of(String one, String other) {
      return one.compareTo(other) < 0 ? new Pair(one, other) : new Pair(other, one);
    }

    @Override
    public int compareTo(Pair other) {
      int byFirst = first.compareTo(other.first);
      return byFirst != 0 ? byFirst : second.compareTo(other.second);
    }
  }

  /** A situation, or a prediction that is not confirmed yet. */
  private static final class Open {
    private final Standing standing;
    private long number;
    private Situation.State state = Situation.State.PREDICTED;
    private Cause cause = Cause.STRAIGHT;
    private long beginsUs;
    private double closestM = Double.POSITIVE_INFINITY;
    private double closestFt;

    Open(long timeUs) {
      standing = new Standing(timeUs);
    }

    boolean isPast() {
      return state == Situation.State.PAST;
    }

    Situation as(Pair pair) {
      return new Situation(
          number,
          pair.first(),
          pair.second(),
          state,
          cause,
          standing.firstUs(),
          standing.lastUs(),
          beginsUs,
          Math.round(closestM * 1000),
          (int) Math.round(closestFt));
    }
  }

  /**
   * Looks at all pairs as of a time that is later than that of the last update.
   *
   * @param own whether a track is this party's: its own controllers keep those apart
   */
  public void update(long nowUs, List<Track> tracks, Predicate<Track> own) {
    List<Track> flying = new ArrayList<>(tracks.size());
    List<Snapshot> now = new ArrayList<>(tracks.size());
    Set<String> silent = new HashSet<>();
    int seen = 0;
    for (Track track : tracks) {
      if (track.state() == Track.State.COASTING) {
        silent.add(track.id());
      }
      if (track.state() != Track.State.LIVE || track.onGround() || track.place() == null) {
        continue;
      }
      seen++;
      Snapshot known =
          watched
              .computeIfAbsent(track.id(), _ -> new Watched(usage))
              .at(nowUs, track, track.place());
      if (known != null) {
        flying.add(track);
        now.add(known.declared(declarations.of(track.id(), known, nowUs)));
      }
    }
    if (seen < watched.size()) {
      watched.values().removeIf(each -> !each.isSeen(nowUs));
    }
    watchedNow = flying.size();
    scene =
        new Scene(nowUs, flying.stream().map(Track::id).toList(), now, widest, areas, lookAheadS);
    Candidates.Pairs pairs = candidates.of(now);
    whole = pairs.isWhole();
    hold(silent, nowUs);
    settle(nowUs);
    for (int[] pair : pairs.all()) {
      Track one = flying.get(pair[0]);
      Track other = flying.get(pair[1]);
      Pair names = Pair.of(one.id(), other.id());
      // Two that were seen to approach each other are two, however alike they look now.
      if (Duplicates.shareIdentity(one, other)
          && !open.containsKey(names)
          && Duplicates.moveAsOne(now.get(pair[0]).seenFrom(now.get(pair[1])))) {
        continue;
      }
      look(names, now.get(pair[0]), now.get(pair[1]), own.test(one) && own.test(other), nowUs);
    }
    settle(nowUs);
    lastUpdateUs = nowUs;
  }

  /** Silence is no all-clear: what stands of an aircraft stands on until it is heard, or lost. */
  private void hold(Set<String> silent, long nowUs) {
    open.forEach((pair, each) -> {
      boolean stands = each.standing.isRaised() && each.state != Situation.State.PAST;
      if (stands && (silent.contains(pair.first()) || silent.contains(pair.second()))) {
        each.standing.hold(nowUs);
      }
    });
  }

  private void look(Pair pair, Snapshot one, Snapshot other, boolean sameParty, long nowUs) {
    Open known = open.get(pair);
    boolean standing = known != null && known.standing.isRaised();
    RelativeMotion motion = one.seenFrom(other);
    double inS = motion.nearest(0, lookAheadS);
    Optional<Prediction> predicted =
        predictor(minima(one.moved(inS), other.moved(inS)))
            .predict(one, other, sameParty, standing);
    double metres = motion.horizontalM(0);
    double feet = motion.vertical(0);
    boolean lost = minima(one, other).areLost(metres * 1000, feet);
    if (predicted.isEmpty() && !lost) {
      return;
    }
    if (known == null) {
      known = new Open(nowUs);
      open.put(pair, known);
    }
    boolean before = known.standing.isRaised();
    if (predicted.isPresent()) {
      predict(known, predicted.get(), nowUs);
    }
    if (lost) {
      lose(known, nowUs);
    } else {
      known.state = Situation.State.PREDICTED;
    }
    if (!before && known.standing.isRaised()) {
      known.number = ++raised;
    }
    if (metres < known.closestM) {
      known.closestM = metres;
      known.closestFt = feet;
    }
  }

  private void predict(Open known, Prediction predicted, long nowUs) {
    known.standing.update(predicted, nowUs, lastUpdateUs);
    if (known.state != Situation.State.CURRENT) {
      known.beginsUs = nowUs + Math.round(predicted.inS() * 1e6);
      known.cause = predicted.cause();
    }
  }

  /** They are inside the minima: that is raised whatever was predicted. */
  private static void lose(Open known, long nowUs) {
    if (known.state != Situation.State.CURRENT) {
      known.beginsUs = nowUs;
    }
    known.state = Situation.State.CURRENT;
    if (known.standing.isRaised()) {
      known.standing.hold(nowUs);
    } else {
      known.standing.raise(nowUs, nowUs, Cause.CURRENT);
      known.cause = Cause.CURRENT;
    }
  }

  /**
   * An alert that has not stood for a moment is past; one that no prediction can bring back is
   * over.
   */
  private void settle(long nowUs) {
    Iterator<Map.Entry<Pair, Open>> all = open.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<Pair, Open> each = all.next();
      Standing standing = each.getValue().standing;
      if (nowUs - standing.lastUs() > MOMENT_US) {
        each.getValue().state = Situation.State.PAST;
      }
      if (standing.isOver(nowUs)) {
        if (standing.isRaised()) {
          over.addLast(each.getValue().as(each.getKey()));
        }
        all.remove();
      }
    }
    if (open.size() > SITUATIONS_MAX) {
      whole = false;
      open.entrySet().stream()
          .sorted(
              Comparator.comparing((Map.Entry<Pair, Open> each) -> each.getValue().isPast())
                  .thenComparingLong(each -> each.getValue().beginsUs))
          .skip(SITUATIONS_MAX)
          .map(Map.Entry::getKey)
          .toList()
          .forEach(open::remove);
    }
    while (over.size() > SITUATIONS_MAX
        || (!over.isEmpty() && nowUs - over.getFirst().lastUs() > KEPT_US)) {
      over.removeFirst();
    }
  }

  /** The raised alerts, latest first. */
  public List<Situation> situations() {
    List<Situation> all = new ArrayList<>(over);
    open.forEach((pair, each) -> {
      if (each.standing.isRaised()) {
        all.add(each.as(pair));
      }
    });
    all.sort(Comparator.comparingLong(Situation::number).reversed());
    return all;
  }

  /** All aircraft at the last update, to predict a situation's outcome. */
  public Scene scene() {
    return scene;
  }

  /** Whether the last update looked at every pair: not if there were too many, or too near. */
  public boolean isWhole() {
    return whole;
  }

  /** How many tracks the last update could predict from. */
  public int watched() {
    return watchedNow;
  }
}
