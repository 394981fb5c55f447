package hotline.safetynet.danger;

import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.Situation;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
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

    /** Returns whether a warning is listed without a sound. */
    boolean isQuiet(AreaWarning warning);

    /** Returns whether an aircraft approaches no more closely than it did when it last sounded. */
    boolean isRepeated(String area, Intrusion intrusion);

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

  private final CheckedTraffic traffic;
  private final AreaWatch watch;
  private final Areas areas;
  private final Sightings sightings;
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
      Sightings sightings) {
    this.traffic = traffic;
    this.watch = watch;
    this.areas = areas;
    this.sightings = sightings;
    for (Danger each : alerts) {
      if (each.isOpen()
          && !each.facts().isQuiet()
          && each.cause() == null
          && traffic.utcUs() - each.revisedUs() < ENCOUNTER_US) {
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
    return warnings.values().stream()
        .filter(each -> each.state() != Situation.State.PAST)
        .map(this::judge)
        .toList();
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
    Set<String> occupants =
        isOwnKeepOut ? Set.of() : Objects.requireNonNull(areas.find(warning.area())).members();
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
        // An alert with the aircraft that flies in the area is the same encounter.
        boolean isAlerted =
            !Collections.disjoint(occupants, alertedWith.getOrDefault(id, Set.of()));
        BiConsumer<Aspect, Ration> add =
            isAlerted
                ? (aspect, _) -> found.with(aspect, Treatment.Quiet.COVERED)
                : (aspect, shared) ->
                    found.withIf(sounds && !areas.isRepeated(warning.area(), each), aspect, shared);
        // An exact volume is worse than a coarse extent, and includes it. A landed aircraft
        // has only the lower degree, so that its take-off sounds.
        for (int degree = 0; degree <= (each.exact() && !areas.hasLanded(id) ? 1 : 0); degree++) {
          add.accept(new Aspect(DangerEvent.Type.RAISED, id, degree), ration);
          if (each.inside()) {
            // Aircraft that merely approach must not use up the sound for one that has entered.
            add.accept(
                new Aspect(DangerEvent.Type.INFRINGED, id, degree),
                isOwnKeepOut ? new Ration(Ration.Kind.KEEP_OUT_ENTRY, warning.area()) : ration);
          }
        }
      } else if (!sounds) {
        // This only lists the danger, and leaves the sound for the first arrival.
        found.with(new Aspect(DangerEvent.Type.RAISED, "", 0), Treatment.Quiet.COVERED);
      }
    }
    return found;
  }
}
