package hotline.safetynet.danger;

import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.SeparationReach;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Answers for the warnings of areas after an update of their watch. It is not thread-safe. */
public final class AreaFindings implements Check {
  /** What the check knows about its areas. */
  public interface Areas {
    /** Returns an area that is checked now, or null if there is none with this ID. */
    @Nullable ProtectedArea find(String id);

    /** Returns the new version that has taken the place of a danger's area, if there is one. */
    @Nullable AreaTitle successorOf(Danger danger);

    AreaTitle titleOf(AreaWarning warning);

    AirspaceSounds rowOf(String area);

    /** Returns the aircraft in the air of a flight that is {@link AirspaceSounds#OURS_IN_SIGHT}. */
    List<String> airborneIn(String area);

    /** Returns whether a warning is listed without a sound. */
    boolean isQuiet(AreaWarning warning);

    /** Returns whether an aircraft approaches no more closely than it did when it last sounded. */
    boolean isRepeated(String area, Intrusion intrusion);

    /** Returns whether an aircraft that had broken off its approach has just come nearer again. */
    boolean isRenewed(String area, Intrusion intrusion);

    /** Returns whether the alerts between pairs cover every aircraft that an area protects. */
    boolean isLeftToAlerts(String area);

    /**
     * Returns whether an entry causes no new sound while the sound of its approach is
     * unacknowledged.
     */
    boolean joinsSteps();

    /** Returns whether an intruder is on the ground. */
    boolean hasLanded(String track);

    /** Returns whether an aircraft has been in this party's keep-out since that was sent. */
    boolean wasThereWhenSent(String area, String track);
  }

  /**
   * How long an alert's sound covers an entry. A later entry is news, even if the alert is still
   * open.
   */
  private static final long ENCOUNTER_US = 120_000_000;

  /** The least warning of a loss of separation, which is a minute and the time to show it. */
  private static final int WARNING_S = 65;

  // The degrees of an intruder's aspects. An exact volume is worse than a coarse extent.
  private static final int COARSE = 0;
  private static final int EXACT = 1;
  private static final int UNPROTECTED = 2;
  private static final int WITHIN_REACH = 3;

  private final CheckedTraffic traffic;
  private final AreaWatch watch;
  private final Areas areas;
  private final Sightings sightings;
  private final IntruderMemory memory;

  /** The open alerts that have yet to sound, or have recently sounded, by their pairs. */
  private final Map<Set<String>, Long> freshAlertsByPair = new HashMap<>();

  private final List<Long> alertsOfNewIntruders = new ArrayList<>();
  private final Map<Long, AreaWarning> warnings = new TreeMap<>();

  /**
   * For each aircraft, those with which it has an open alert that has recently had a sound of its
   * own.
   */
  private final Map<String, Set<String>> alertedWith = new HashMap<>();

  /**
   * Takes the warnings of a watch, given the dangers of this check and the alerts of the same
   * source.
   */
  public AreaFindings(
      CheckedTraffic traffic,
      AreaWatch watch,
      Areas areas,
      List<Danger> known,
      List<Danger> alerts,
      Sightings sightings,
      IntruderMemory memory) {
    this.traffic = traffic;
    this.watch = watch;
    this.areas = areas;
    this.sightings = sightings;
    this.memory = memory;
    memory.expire(known, traffic.nowUs);
    for (Danger each : alerts) {
      boolean isRecent = traffic.utcUs() - each.revisedUs() < ENCOUNTER_US;
      if (each.isOpen() && (isRecent || each.facts().isQuiet())) {
        freshAlertsByPair.put(each.trackIds().collect(Collectors.toSet()), each.number());
      }
      if (each.isOpen() && !each.facts().isQuiet() && each.cause() == null && isRecent) {
        each.trackIds()
            .forEach(id ->
                alertedWith
                    .computeIfAbsent(id, _ -> new HashSet<>())
                    .addAll(each.trackIds().toList()));
      }
    }
    watch.warnings().stream()
        .filter(each -> areas.find(each.area()) != null)
        .forEach(each -> warnings.put(each.number(), each));
    List<Danger> open = known.stream().filter(each -> !each.hasEnded()).toList();

    sightings.follow(
        open.stream().filter(each -> !warnings.containsKey(each.warning().number())).toList(),
        traffic);
  }

  private static List<String> idsOf(AreaWarning warning) {
    return warning.intrusions().stream().map(Intrusion::track).toList();
  }

  @Override
  public List<Finding> findings() {
    List<Finding> found =
        warnings.values().stream()
            .filter(each -> each.state() != Situation.State.PAST)
            .map(this::judge)
            .toList();
    memory.publish();
    return found;
  }

  /**
   * Returns the numbers of the open alerts whose pairs the {@link #findings} have shown to intrude.
   * They must sound now, and not only at the next update of their own check.
   */
  public List<Long> alertsOfNewIntruders() {
    return List.copyOf(alertsOfNewIntruders);
  }

  @Override
  public Answer answerFor(Danger danger) {
    AreaWarning warning = warnings.get(danger.warning().number());
    if (warning != null) {
      DangerFacts facts = factsOf(warning).withNamesOf(danger.facts());
      LostContact loss = warning.lostContact();
      if (loss != null && danger.facts().isQuiet() && areas.isLeftToAlerts(warning.area())) {
        return new Answer.Unknown(facts, loss, false, true);
      }
      return loss == null ? traffic.clear(facts) : traffic.unknown(facts, loss);
    }
    ProtectedArea area = areas.find(danger.warning().area());
    if (area == null) {
      AreaTitle successor = areas.successorOf(danger);
      return successor == null
          ? new Answer.Clear(danger.facts(), Evidence.PLAN_ENDED)
          : followInto(danger.withTitle(successor));
    }
    if (!area.enabled()) {
      return new Answer.Clear(danger.facts(), Evidence.SWITCHED_OFF);
    }
    return danger.trackIds().allMatch(area.members()::contains)
        ? new Answer.Clear(danger.facts(), Evidence.MISTAKEN)
        : sightings.answerFor(danger, Set.of(), traffic);
  }

  /**
   * Answers for a danger whose area was replaced, except for the aircraft that the new one lists.
   */
  private Answer followInto(Danger danger) {
    Set<String> takenOver =
        warnings.values().stream()
            .filter(each ->
                each.state() != Situation.State.PAST && danger.title().equals(areas.titleOf(each)))
            .flatMap(each -> idsOf(each).stream())
            .collect(Collectors.toSet());
    return danger.trackIds().allMatch(takenOver::contains)
        ? new Answer.Clear(danger.facts(), Evidence.REPLACED)
        : sightings.answerFor(danger, takenOver, traffic);
  }

  private DangerFacts factsOf(AreaWarning warning) {
    List<String> ids = idsOf(warning);
    return traffic.inUtc(
        new DangerFacts(
            null,
            warning,
            areas.titleOf(warning),
            traffic.involved(ids, watch.lostIntrudersOf(warning)),
            false,
            false,
            traffic.placeOf(ids)));
  }

  private Finding judge(AreaWarning warning) {
    var found = new Finding(factsOf(warning));
    found.joinsSound = areas.joinsSteps();
    AreaTitle title = found.facts.title();
    boolean isOwnKeepOut = title != null && title.forStrangers();
    Set<String> lost = watch.lostIntrudersOf(warning);
    long displaced = traffic.countDisplaced(idsOf(warning));
    boolean sounds = !areas.isQuiet(warning);
    for (Intrusion each : warning.intrusions()) {
      String id = each.track();
      Ration ration =
          isOwnKeepOut
              ? new Ration(Ration.Kind.KEEP_OUT_APPROACH, warning.area())
              : traffic.rationOf(id, displaced);
      if (lost.contains(id)) {
        if (each.exact()) {
          found.withIf(sounds, new Aspect(DangerEvent.Type.CONTACT_LOST, id, 0), ration);
        }
      } else if (!areas.wasThereWhenSent(warning.area(), id)) {
        var intruder = new Intruder(found, warning.area(), each, ration, sounds);
        if (areas.rowOf(warning.area()).isForOurFlight()) {
          intruder.judgeInOurFlight();
        } else {
          // Aircraft that merely approach must not use up the sound for one that has entered.
          intruder.judgeEachStep(
              isOwnKeepOut ? new Ration(Ration.Kind.KEEP_OUT_ENTRY, warning.area()) : ration);
        }
      } else if (!sounds) {
        // This only lists the danger, and leaves the sound for the first arrival.
        found.with(new Aspect(DangerEvent.Type.RAISED, "", 0), Treatment.Quiet.COVERED);
      }
    }
    return found;
  }

  /** Adds the aspects of one intruder to the finding of its area. */
  private final class Intruder {
    private final Finding found;
    private final String area;
    private final AirspaceSounds row;
    private final Intrusion intrusion;
    private final String id;
    private final Ration ration;
    private final boolean sounds;
    private final Set<String> occupants;

    Intruder(Finding found, String area, Intrusion intrusion, Ration ration, boolean sounds) {
      this.found = found;
      this.area = area;
      this.intrusion = intrusion;
      this.ration = ration;
      this.sounds = sounds && !areas.isRepeated(area, intrusion);
      row = areas.rowOf(area);
      id = intrusion.track();
      occupants =
          Objects.requireNonNull(found.facts.title()).forStrangers()
              ? Set.of()
              : Objects.requireNonNull(areas.find(area)).members();
    }

    /** Sounds for the approach and the entry. A landed aircraft sounds again when it takes off. */
    void judgeEachStep(Ration entryRation) {
      int worst = intrusion.exact() && !areas.hasLanded(id) ? EXACT : COARSE;
      for (int degree = COARSE; degree <= worst; degree++) {
        add(new Aspect(DangerEvent.Type.RAISED, id, degree), ration);
        if (intrusion.inside()) {
          add(new Aspect(DangerEvent.Type.INFRINGED, id, degree), entryRation);
        }
      }
    }

    /**
     * Lists each step, and sounds as the flight's row says. Each reason has an aspect of its own,
     * because a sound for another intruder announces all aspects that are present in silence.
     */
    void judgeInOurFlight() {
      found.with(new Aspect(DangerEvent.Type.RAISED, id, COARSE), Treatment.Quiet.COVERED);
      if (intrusion.inside()) {
        found.with(new Aspect(DangerEvent.Type.INFRINGED, id, COARSE), Treatment.Quiet.COVERED);
      }
      if (areas.isLeftToAlerts(area)) {
        return;
      }
      for (String each : occupants) {
        Long alert = freshAlertsByPair.get(pairWith(each));
        if (memory.noteIntrusion(pairWith(each), traffic.nowUs)
            && alert != null
            && !ration.delays()) {
          alertsOfNewIntruders.add(alert);
        }
      }
      if (!sounds) {
        return;
      }
      if (row.soundsForApproach() || isUncertain()) {
        add(new Aspect(DangerEvent.Type.RAISED, id, UNPROTECTED), ration);
        if (row == AirspaceSounds.OURS_UNSEEN && intrusion.inside()) {
          add(new Aspect(DangerEvent.Type.INFRINGED, id, UNPROTECTED), ration);
        }
      } else {
        SeparationReach.clustersOf(traffic.scene, areas.airborneIn(area)).forEach(this::judgeReach);
      }
    }

    /**
     * Sounds once for a group of our aircraft that fly together, if the intruder could soon come
     * too close to any of them. The sound is remembered for each aircraft, so that it is neither
     * repeated nor lost when groups split or join.
     */
    private void judgeReach(List<String> element) {
      boolean isAlerted = element.stream().anyMatch(this::hasSoundedWith);
      if (isAlerted || element.stream().anyMatch(this::isUnwarned)) {
        List<Aspect> aspects =
            element.stream()
                .map(ours -> new Aspect(DangerEvent.Type.RAISED, id, WITHIN_REACH, ours))
                .toList();
        add(aspects, ration, isAlerted);
      }
    }

    /** Returns whether an alert with one of our aircraft has sounded, for the same encounter. */
    private boolean hasSoundedWith(String ours) {
      return alertedWith.getOrDefault(id, Set.of()).contains(ours);
    }

    /** Returns whether the intruder may be far from where it is shown, so that no alert is sure. */
    private boolean isUncertain() {
      return traffic.scene.isDoubtful(id) || traffic.scene.slowPositionAge(id).isPresent();
    }

    /**
     * Returns whether the intruder could soon come too close to an aircraft, without a fresh alert.
     * An alert comes only once a manoeuvre has begun, which can be less than a minute ahead.
     */
    private boolean isUnwarned(String ours) {
      return !freshAlertsByPair.containsKey(pairWith(ours))
          && SeparationReach.mayLoseSeparation(traffic.scene, id, ours, WARNING_S);
    }

    private Set<String> pairWith(String other) {
      return Set.copyOf(List.of(id, other));
    }

    private void add(Aspect aspect, Ration shared) {
      add(List.of(aspect), shared, occupants.stream().anyMatch(this::hasSoundedWith));
    }

    /** Adds aspects that share one sound, unless the officer already knows of any of them. */
    private void add(List<Aspect> aspects, Ration shared, boolean isAlerted) {
      boolean isNews = true;
      if (sounds && row != AirspaceSounds.EVERY_STEP) {
        for (Aspect each : aspects) {
          isNews &= memory.tell(area, each, traffic.nowUs);
        }
      }
      if (isAlerted || !(isNews || areas.isRenewed(area, intrusion))) {
        found.with(aspects.getFirst(), Treatment.Quiet.COVERED);
      } else {
        found.withIf(sounds, aspects.getFirst(), shared);
      }
      aspects.stream().skip(1).forEach(each -> found.with(each, Treatment.Quiet.COVERED));
    }
  }
}
