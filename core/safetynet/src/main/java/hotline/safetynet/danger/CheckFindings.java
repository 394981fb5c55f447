package hotline.safetynet.danger;

import hotline.airspace.Minima;
import hotline.positions.ReportedTracks;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.report.Place;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what one check finds in one update, and judges the level of each finding. It also
 * decides which findings are so easy to cause in bulk that their sounds are {@linkplain
 * SoundRations rationed}. This class is not thread-safe.
 */
public final class CheckFindings {
  /** A collision course leads within 1 NM and 500 ft, and has ended once it misses clearly. */
  private static final Minima COLLISION = new Minima(1_852_000, 500);

  private static final Minima CLEAR_MISS = new Minima(2_778_000, 700);
  private static final double COLLISION_HORIZON_S = 180;

  /** A stranger that is already near has turned in if it closes at 50 kt or 1,500 ft/min. */
  private static final double FAST_CLOSURE_MPS = 26;

  private static final double FAST_CLOSURE_FPS = 25;

  /** More strangers with false positions than a formation can have members are a flood. */
  private static final int DISPLACED_MAX = 16;

  private static final String SPOOFING = "spoofing";

  /**
   * One finding.
   *
   * @param rations the aspects that are present, each with the name of its ration, which is empty
   *     if it has none
   * @param unrefuted the aspects that remain if the danger has them already
   */
  record Found(DangerFacts facts, Map<Aspect, String> rations, Set<Aspect> unrefuted) {}

  final List<Found> all = new ArrayList<>();
  final List<Track> tracks;
  final Scene scene;
  final long nowUs;
  private final Set<String> ownIds;
  private final Map<String, Track> tracksById = new HashMap<>();
  private int displacedCount;

  /** Begins the findings of an update, whose time is given on the clock of the tracks. */
  public CheckFindings(long nowUs, Scene scene, List<Track> tracks, Set<String> ownIds) {
    this.nowUs = nowUs;
    this.scene = scene;
    this.tracks = tracks;
    this.ownIds = ownIds;
  }

  private void index(Stream<String> ids) {
    Set<String> wanted = ids.collect(Collectors.toSet());
    for (Track each : wanted.isEmpty() ? List.<Track>of() : tracks) {
      if (wanted.contains(each.id())) {
        tracksById.put(each.id(), each);
      }
      displacedCount += each.state() != Track.State.LOST && isDisplacedStranger(each) ? 1 : 0;
    }
  }

  private boolean isDisplacedStranger(@Nullable Track track) {
    return track != null
        && (track.doubt() == Doubt.JUMP
            || track.doubt() == Doubt.COMMON_POINT
            || track.doubt() == Doubt.IMPOSSIBLE_MOTION)
        && !ownIds.contains(track.id());
  }

  /** Returns the ration for an aircraft of a danger in which so many strangers are displaced. */
  private String rationOf(String id, long displaced) {
    Track track = tracksById.get(id);
    if (track == null || !isDisplacedStranger(track)) {
      return "";
    }
    if (ReportedTracks.isReported(id)) {
      return "reports-" + track.source();
    }
    return displaced > 1 || displacedCount > DISPLACED_MAX ? SPOOFING : "";
  }

  private long countDisplaced(List<String> ids) {
    return ids.stream().filter(id -> isDisplacedStranger(tracksById.get(id))).count();
  }

  /** Adds the conflicts of pairs, given the numbers of those between trusted states. */
  public CheckFindings ofPairs(List<Situation> situations, Set<Long> trusted) {
    index(situations.stream().flatMap(each -> Stream.of(each.first(), each.second())));
    for (Situation each : situations) {
      List<String> ids = List.of(each.first(), each.second());
      Found found =
          add(
              new DangerFacts(
                  each,
                  null,
                  null,
                  involved(ids, Set.of()),
                  trusted.contains(each.number()),
                  false,
                  placeOf(ids)));
      long displaced = countDisplaced(ids);
      String ration = Collections.max(ids.stream().map(id -> rationOf(id, displaced)).toList());
      if (each.lostContact() != null) {
        found.rations.put(new Aspect(DangerEvent.Type.CONTACT_LOST, "", 0), ration);
      } else if (each.state() != Situation.State.PAST) {
        found.rations.put(new Aspect(DangerEvent.Type.RAISED, "", 0), ration);
        if (each.state() == Situation.State.CURRENT) {
          found.rations.put(new Aspect(DangerEvent.Type.INFRINGED, "", 0), ration);
        }
        // Ghosts elsewhere must not use up the sound for a collision course with our aircraft.
        String own = ids.stream().filter(ownIds::contains).collect(Collectors.joining());
        judgeCourse(each, found, ration.equals(SPOOFING) ? ration + own : ration);
      }
    }
    return this;
  }

  private void judgeCourse(Situation pair, Found found, String ration) {
    List<RelativeMotion> motions = scene.possibleMotions(pair.first(), pair.second());
    for (boolean fast : new boolean[] {false, true}) {
      Aspect aspect = new Aspect(DangerEvent.Type.COLLISION_COURSE, "", fast ? 1 : 0);
      if (motions.stream()
          .anyMatch(each -> comesWithin(each, COLLISION) && (!fast || closesFast(each, 1)))) {
        found.rations.put(aspect, ration);
      } else if (motions.isEmpty()
          || motions.stream()
              .anyMatch(
                  each -> comesWithin(each, CLEAR_MISS) && (!fast || closesFast(each, 0.5)))) {
        found.unrefuted.add(aspect);
      }
    }
  }

  private static boolean comesWithin(RelativeMotion motion, Minima limits) {
    return motion
        .lost(limits)
        .filter(each -> each.untilS() > 0 && each.fromS() < COLLISION_HORIZON_S)
        .isPresent();
  }

  private static boolean closesFast(RelativeMotion motion, double share) {
    return motion.horizontalM(0) - motion.horizontalM(1) > share * FAST_CLOSURE_MPS
        || motion.vertical(0) - motion.vertical(1) > share * FAST_CLOSURE_FPS;
  }

  /**
   * Adds the warnings of an area watch.
   *
   * @param wasThereAtStart tests whether an aircraft, by area and ID, has been in this party's
   *     keep-out since that began
   */
  public CheckFindings ofAreas(
      AreaWatch watch,
      Function<AreaWarning, @Nullable AreaTitle> titles,
      Predicate<AreaWarning> isQuiet,
      BiPredicate<String, String> wasThereAtStart) {
    List<AreaWarning> warnings = watch.warnings();
    index(warnings.stream().flatMap(each -> each.intrusions().stream()).map(Intrusion::track));
    for (AreaWarning warning : warnings) {
      List<String> ids = warning.intrusions().stream().map(Intrusion::track).toList();
      Set<String> lost = watch.lostIntrudersOf(warning);
      Found found =
          add(
              new DangerFacts(
                  null,
                  warning,
                  titles.apply(warning),
                  involved(ids, lost),
                  false,
                  isQuiet.test(warning),
                  placeOf(ids)));
      long displaced = countDisplaced(ids);
      boolean isPast = warning.state() == Situation.State.PAST;
      for (Intrusion each : warning.intrusions()) {
        String id = each.track();
        AreaTitle title = found.facts.title();
        String ration =
            (title != null && title.forStrangers()) ? warning.area() : rationOf(id, displaced);
        if (lost.contains(id) && (isPast || each.exact())) {
          found.rations.put(new Aspect(DangerEvent.Type.CONTACT_LOST, id, 0), ration);
        } else if (wasThereAtStart.test(warning.area(), id)) {
          // This only lists the danger, and leaves the sound for the first arrival.
          if (!isPast && found.facts.isQuiet()) {
            found.rations.put(new Aspect(DangerEvent.Type.RAISED, "", 0), "");
          }
        } else if (!isPast && !lost.contains(id)) {
          // An exact volume is worse than a coarse extent, and includes it.
          for (int degree = 0; degree <= (each.exact() ? 1 : 0); degree++) {
            found.rations.put(new Aspect(DangerEvent.Type.RAISED, id, degree), ration);
            if (each.inside()) {
              found.rations.put(new Aspect(DangerEvent.Type.INFRINGED, id, degree), ration);
            }
          }
        }
      }
    }
    return this;
  }

  private Found add(DangerFacts facts) {
    long offsetUs = scene.nowUs() - nowUs;
    all.add(
        new Found(
            offsetUs == 0
                ? facts
                : facts.copy(facts.checkNumber(), facts.state(), facts.lostContact(), offsetUs),
            new LinkedHashMap<>(),
            new HashSet<>()));
    return all.getLast();
  }

  private List<DangerFacts.Involved> involved(List<String> ids, Set<String> lost) {
    List<DangerFacts.Involved> aircraft = new ArrayList<>();
    for (String id : ids) {
      Track track = tracksById.get(id);
      String callsign = track == null ? null : track.callsign();
      aircraft.add(new DangerFacts.Involved(id, callsign, ownIds.contains(id), lost.contains(id)));
    }
    return aircraft;
  }

  private @Nullable Place placeOf(List<String> ids) {
    return ids.stream()
        .flatMap(id -> Stream.ofNullable(tracksById.get(id)))
        .min(Comparator.comparing(Track::isDoubtful))
        .map(Track::place)
        .orElse(null);
  }
}
