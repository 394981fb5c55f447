package hotline.safetynet.danger;

import hotline.airspace.Minima;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers for the conflicts of pairs after an update of their watch. It is not thread-safe. */
public final class PairFindings implements Check {
  /**
   * A level of a collision course. It has ended once the course misses clearly, or the closure has
   * halved.
   *
   * @param closureMps the least horizontal closure, unless the vertical one suffices; 0 for none
   */
  private record Level(
      Minima within, Minima clearMiss, double horizonS, double closureMps, double closureFps) {
    boolean isReachedBy(RelativeMotion motion) {
      return leadsWithin(motion, within, horizonS) && closes(motion, 1);
    }

    boolean isKeptBy(RelativeMotion motion) {
      return leadsWithin(motion, clearMiss, COURSE_HORIZON_S) && closes(motion, 0.5);
    }

    private boolean closes(RelativeMotion motion, double share) {
      return closureMps == 0
          || motion.horizontalM(0) - motion.horizontalM(1) > share * closureMps
          || motion.vertical(0) - motion.vertical(1) > share * closureFps;
    }

    private static boolean leadsWithin(RelativeMotion motion, Minima limits, double seconds) {
      return motion
          .lost(limits)
          .filter(each -> each.untilS() > 0 && each.fromS() < seconds)
          .isPresent();
    }
  }

  private static final double COURSE_HORIZON_S = 180;
  private static final Minima COURSE = new Minima(1_852_000, 500);
  private static final Minima COURSE_MISSED = new Minima(2_778_000, 700);
  private static final Minima CONTACT = new Minima(277_800, 200);
  private static final Minima CONTACT_MISSED = new Minima(555_600, 400);

  /** A collision course, and one on which the aircraft close at 50 kt or 1,500 ft/min. */
  private static final List<Level> LEVELS =
      List.of(
          new Level(COURSE, COURSE_MISSED, COURSE_HORIZON_S, 0, 0),
          new Level(COURSE, COURSE_MISSED, COURSE_HORIZON_S, 26, 25));

  /** This party's aircraft also have an imminent collision, and one at 20 kt or 600 ft/min. */
  private static final List<Level> LEVELS_WITH_OWN =
      Stream.concat(
              LEVELS.stream(),
              Stream.of(
                  new Level(CONTACT, CONTACT_MISSED, 30, 0, 0),
                  new Level(CONTACT, CONTACT_MISSED, 30, 10, 10)))
          .toList();

  private final CheckedTraffic traffic;
  private final Sightings sightings;
  private final Set<Long> trusted;
  private final Predicate<Situation> isMistaken;
  private final Map<Long, Situation> situations = new TreeMap<>();

  /**
   * Takes the situations of a {@link LiveWatch}.
   *
   * @param trusted the numbers of the situations between trusted states
   * @param isMistaken tests whether a situation is no danger of its own
   * @param known the dangers of this check
   */
  public PairFindings(
      CheckedTraffic traffic,
      List<Situation> all,
      Set<Long> trusted,
      Predicate<Situation> isMistaken,
      List<Danger> known,
      Sightings sightings) {
    this.traffic = traffic;
    this.trusted = trusted;
    this.isMistaken = isMistaken;
    this.sightings = sightings;
    all.forEach(each -> situations.put(each.number(), each));
    List<Danger> open = known.stream().filter(each -> !each.hasEnded()).toList();
    traffic.index(
        Stream.concat(
            all.stream().flatMap(each -> Stream.of(each.first(), each.second())),
            open.stream().flatMap(Danger::trackIds)));
    sightings.follow(
        open.stream().filter(each -> !situations.containsKey(each.situation().number())).toList(),
        traffic);
  }

  @Override
  public List<Finding> findings() {
    return situations.values().stream()
        .filter(each -> each.state() != Situation.State.PAST && !isMistaken.test(each))
        .map(this::judge)
        .toList();
  }

  @Override
  public Answer answerFor(Danger danger) {
    Situation pair = situations.get(danger.situation().number());
    if (pair == null) {
      return sightings.answerFor(danger, Set.of(), traffic);
    }
    DangerFacts facts = factsOf(pair).withNamesOf(danger.facts());
    if (isMistaken.test(pair)) {
      return new Answer.Clear(facts, Evidence.MISTAKEN);
    }
    LostContact loss = pair.lostContact();
    return loss == null ? traffic.clear(facts) : traffic.unknown(facts, loss);
  }

  private DangerFacts factsOf(Situation pair) {
    List<String> ids = List.of(pair.first(), pair.second());
    return traffic.inUtc(
        new DangerFacts(
            pair,
            null,
            null,
            traffic.involved(ids, Set.of()),
            trusted.contains(pair.number()),
            false,
            traffic.placeOf(ids)));
  }

  private Finding judge(Situation pair) {
    List<String> ids = List.of(pair.first(), pair.second());
    long displaced = traffic.countDisplaced(ids);
    String ration =
        Collections.max(ids.stream().map(id -> traffic.rationOf(id, displaced)).toList());
    var found = new Finding(factsOf(pair)).with(new Aspect(DangerEvent.Type.RAISED, "", 0), ration);
    if (pair.state() == Situation.State.CURRENT) {
      found.with(new Aspect(DangerEvent.Type.INFRINGED, "", 0), ration);
    }
    // Ghosts elsewhere must not use up the sound for a collision course with our aircraft.
    String own = ids.stream().filter(traffic::isOwn).collect(Collectors.joining());
    judgeCourse(
        pair,
        own.isEmpty() ? LEVELS : LEVELS_WITH_OWN,
        ration.equals(CheckedTraffic.SPOOFING) ? ration + own : ration,
        found);
    return found;
  }

  private void judgeCourse(Situation pair, List<Level> levels, String ration, Finding found) {
    List<RelativeMotion> motions = traffic.scene.possibleMotions(pair.first(), pair.second());
    for (int degree = 0; degree < levels.size(); degree++) {
      var aspect = new Aspect(DangerEvent.Type.COLLISION_COURSE, "", degree);
      if (motions.stream().anyMatch(levels.get(degree)::isReachedBy)) {
        found.with(aspect, ration);
      } else if (motions.isEmpty() || motions.stream().anyMatch(levels.get(degree)::isKeptBy)) {
        found.withUnrefuted(aspect);
      }
    }
  }
}
