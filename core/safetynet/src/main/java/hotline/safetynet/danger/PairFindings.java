package hotline.safetynet.danger;

import hotline.traffic.track.LostContact;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Course;
import hotline.traffic.watch.Course.Stage;
import hotline.traffic.watch.Course.Threat;
import hotline.traffic.watch.Formations;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers for the conflicts of pairs after an update of their watch. It is not thread-safe. */
public final class PairFindings implements Check {
  /**
   * What the {@link SoundTable} needs to know besides the traffic.
   *
   * @param soundsAll whether the settings make every alert sound
   * @param intruding see {@link IntruderMemory#intrudingPairs}
   * @param isLanding tests whether an aircraft is about to land
   * @param isInCircuit tests whether an aircraft is slow and low at an airfield
   */
  public record Context(
      boolean soundsAll,
      ForeignAircraft foreign,
      Set<Set<String>> intruding,
      Predicate<Track> isLanding,
      Predicate<Track> isInCircuit) {}

  /** What one check remembers of its pairs from one update to the next. */
  public static final class Memory {
    private final Sightings sightings = new Sightings();
    private final StrangerPairs strangers = new StrangerPairs();
    private final RepeatedLaps laps = new RepeatedLaps();

    /** When each situation that has lately been a loss of separation last was one. */
    private final Map<Long, Long> lastLossUs = new HashMap<>();
  }

  private static final long SIGHTING_US = 3_000_000;

  /** How long after a loss of separation a prediction for a parting pair is taken as its tail. */
  private static final long LOSS_TAIL_US = 15_000_000;

  private static final int IN_TRAIL_DEGREES = 30;

  private final Context context;
  private final Map<Long, Course> courses;

  /** The facts of the dangers that have not ended, by the numbers of their situations. */
  private final Map<Long, DangerFacts> earlier = new HashMap<>();

  /** The open alerts between each two formations, which are one encounter and share a card. */
  private final Map<Set<String>, List<Situation>> byFormations;

  private final CheckedTraffic traffic;
  private final Memory memory;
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
      LiveWatch watch,
      Context context,
      Set<Long> trusted,
      Predicate<Situation> isMistaken,
      List<Danger> known,
      Memory memory) {
    this.traffic = traffic;
    this.context = context;
    courses = watch.courses();
    List<Situation> all = watch.situations();
    this.trusted = trusted;
    this.isMistaken = isMistaken;
    this.memory = memory;
    memory.strangers.expire(traffic.nowUs);
    memory.laps.expire(traffic.nowUs);
    memory.lastLossUs.values().removeIf(each -> traffic.nowUs - each > LOSS_TAIL_US);
    all.forEach(each -> situations.put(each.number(), each));
    List<Danger> open = known.stream().filter(each -> !each.hasEnded()).toList();
    open.forEach(each -> earlier.put(each.situation().number(), each.facts()));
    byFormations =
        all.stream()
            .filter(each -> each.state() != Situation.State.PAST && !isMistaken.test(each))
            .collect(Collectors.groupingBy(this::formationsOf));

    memory.sightings.follow(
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
      return memory.sightings.answerFor(danger, Set.of(), traffic);
    }
    DangerFacts facts = factsOf(pair).withNamesOf(danger.facts());
    if (isMistaken.test(pair)) {
      return new Answer.Clear(facts, Evidence.MISTAKEN);
    }
    LostContact loss = pair.lostContact();
    if (loss == null) {
      return traffic.clear(facts);
    }
    Answer.Unknown unknown = traffic.unknown(facts, loss);
    if (!unknown.isOutage()
        && !loss.tracks().isEmpty()
        && facts.aircraft().stream().noneMatch(DangerFacts.Involved::own)
        && loss.tracks().stream()
            .allMatch(id -> memory.strangers.wasLanding(traffic.tracks.find(id)))) {
      return new Answer.Clear(facts, Evidence.LANDED);
    }
    if (!danger.facts().isQuiet()) {
      memory.strangers.forget(danger.trackIds().toList());
    }
    memory.laps.forget(danger.trackIds().toList());
    return unknown;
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
            traffic.placeOf(ids),
            null,
            outlookOf(pair, ids)));
  }

  private @Nullable Outlook outlookOf(Situation pair, List<String> ids) {
    Course course = courses.get(pair.number());
    Outlook last =
        Optional.ofNullable(earlier.get(pair.number())).map(DangerFacts::outlook).orElse(null);
    Track stranger =
        ids.stream().anyMatch(traffic::isOwn) ? strangersAmong(ids).findAny().orElse(null) : null;
    if (course == null) {
      return stranger != null && stranger.onGround() ? new Outlook(null, null, true) : last;
    }
    if (stranger == null) {
      return Outlook.of(course, false);
    }
    // An extrapolated position does not show that the stranger has passed.
    boolean isSeen = traffic.nowUs - stranger.placeUs() <= SIGHTING_US;
    boolean isMovingAway =
        course.areParting() && (isSeen || (last != null && last.isStrangerLeaving()));
    return Outlook.of(course, isMovingAway || context.isLanding().test(stranger));
  }

  private Stream<Track> strangersAmong(List<String> ids) {
    return traffic.tracksOf(ids).stream().filter(each -> !traffic.isOwn(each.id()));
  }

  private Set<String> formationsOf(Situation pair) {
    Formations formations = traffic.scene.formations();
    return Set.copyOf(
        List.of(
            formations.groupOf(pair.first()).getFirst(),
            formations.groupOf(pair.second()).getFirst()));
  }

  /** Returns the other alerts of a pair's encounter. */
  private Stream<Situation> siblingsOf(Situation pair) {
    return byFormations.getOrDefault(formationsOf(pair), List.of()).stream()
        .filter(each -> each.number() != pair.number());
  }

  private Finding judge(Situation pair) {
    Course course = courses.get(pair.number());

    if (course == null) {
      return Finding.unchanged(factsOf(pair));
    }
    List<String> ids = List.of(pair.first(), pair.second());
    String own = ids.stream().filter(traffic::isOwn).collect(Collectors.joining());
    String mark =
        strangersAmong(ids)
            .flatMap(each -> Stream.ofNullable(context.foreign().reasonFor(each)))
            .findFirst()
            .orElse(null);
    SoundTable row = rowOf(course, ids, mark != null);

    long displaced = traffic.countDisplaced(ids);
    Ration ration =
        traffic
            .rationOf(pair.first(), displaced)
            .combinedWith(traffic.rationOf(pair.second(), displaced));
    boolean isOnlyDeclared =
        !ForeignAircraft.OBSERVED.equals(mark)
            && rowOf(course, ids, false) == SoundTable.OWN
            && !course.has(Threat.CLOSE_PASS, Stage.PRESENT);
    Ration lossRation =
        mark != null && isOnlyDeclared ? new Ration(Ration.Kind.DECLARED, mark) : ration;
    var found = new Finding(withTailOfLoss(factsOf(pair), course));
    found.withIf(
        row.soundsForPredictedLoss(), new Aspect(DangerEvent.Type.RAISED, "", 0), lossRation);
    if (pair.state() == Situation.State.CURRENT) {
      DangerFacts last = earlier.get(pair.number());
      boolean hasSounded = last != null && !last.isQuiet() && last.lostContact() == null;
      found.withIf(
          row.soundsForLoss(hasSounded), new Aspect(DangerEvent.Type.INFRINGED, "", 0), lossRation);
    }
    // Ghosts elsewhere must not use up the sound for a threat to our aircraft.
    judgeCourse(
        pair,
        course,
        row,
        !own.isEmpty(),
        ration.kind() == Ration.Kind.SPOOFING ? new Ration(Ration.Kind.SPOOFING, own) : ration,
        found);
    if (row == SoundTable.MEMBERS && areLandingInTrail(traffic.tracksOf(ids))) {
      found.soundingAspects().forEach(each -> found.with(each, Treatment.Quiet.SILENT));
    }
    if (row != SoundTable.EVERY_ALERT) {
      found.joinsSound = true;
      repeatedAspects(ids, found.soundingAspects(), course, row)
          .forEach(each -> found.with(each, Treatment.Quiet.SILENT));
    }
    return found;
  }

  /**
   * Keeps a loss of separation from turning back into a prediction while the pair moves apart, as
   * it would if one of them begins a turn. Only the state that is shown changes, and no sound.
   */
  private DangerFacts withTailOfLoss(DangerFacts facts, Course course) {
    long number = facts.checkNumber();
    if (facts.state() == Situation.State.CURRENT) {
      memory.lastLossUs.put(number, traffic.nowUs);
    } else if (!course.areParting() || !earlier.containsKey(number)) {
      memory.lastLossUs.remove(number);
    } else if (memory.lastLossUs.containsKey(number)) {
      return facts.copy(number, Situation.State.CURRENT, null, 0);
    }
    return facts;
  }

  /**
   * Returns whether two aircraft land one behind the other. The second then closes fast on the
   * first as that one brakes. The backstop still warns if the first is not on the ground.
   */
  private boolean areLandingInTrail(List<Track> pair) {
    if (pair.size() < 2 || !pair.stream().allMatch(context.isLanding())) {
      return false;
    }
    Integer one = pair.getFirst().trackMillidegrees();
    Integer other = pair.getLast().trackMillidegrees();
    return one != null
        && other != null
        && Math.abs(Math.IEEEremainder((one - other) / 1e3, 360)) <= IN_TRAIL_DEGREES;
  }

  /** Returns those of a pair's sounding aspects that would tell the officer nothing new. */
  private Collection<Aspect> repeatedAspects(
      List<String> ids, List<Aspect> sounding, Course course, SoundTable row) {
    if (!row.isForStrangers()) {
      return memory.laps.update(ids, sounding, course, traffic).stream()
          .filter(sounding::contains)
          .toList();
    }
    traffic.tracksOf(ids).stream()
        .filter(context.isLanding())
        .forEach(memory.strangers::noteLanding);
    return !sounding.isEmpty() && memory.strangers.noteThreat(ids, traffic.nowUs)
        ? sounding
        : List.of();
  }

  private SoundTable rowOf(Course course, List<String> ids, boolean mayBeForeign) {

    return context.soundsAll()
        ? SoundTable.EVERY_ALERT
        : SoundTable.rowOf(
            course.areMembers(),
            ids.stream().anyMatch(traffic::isOwn),
            mayBeForeign,
            context.intruding().contains(Set.copyOf(ids)),
            traffic.tracksOf(ids),
            context.isInCircuit());
  }

  private void judgeCourse(
      Situation pair,
      Course course,
      SoundTable row,
      boolean involvesOwn,
      Ration ration,
      Finding found) {
    if (row == SoundTable.STRANGERS_IN_CIRCUIT
        && course.has(Threat.COLLISION_COURSE, Stage.PRESENT)) {
      found.with(Aspect.of(Threat.COLLISION_COURSE), Treatment.Quiet.SILENT);
    }
    for (Threat threat : Threat.values()) {
      if (!row.soundsFor(threat, involvesOwn) || !course.has(threat, Stage.NEAR)) {
        continue;
      }
      boolean isPass = threat == Threat.CLOSE_PASS;
      Aspect aspect = Aspect.of(threat);
      // A threat to one aircraft of a formation announces those that are foreseen for the others.
      boolean soundsEarly =
          SoundTable.maySoundEarly(threat)
              && (row == SoundTable.EVERY_ALERT
                  || siblingsOf(pair)
                      .flatMap(each -> Stream.ofNullable(courses.get(each.number())))
                      .anyMatch(each -> each.has(threat, Stage.PRESENT)));
      if (course.has(threat, soundsEarly ? Stage.FORESEEN : Stage.PRESENT)) {
        found.with(aspect, ration);
      } else if (course.has(threat, isPass ? Stage.FORESEEN : Stage.UNCONFIRMED)) {
        found.with(aspect, Treatment.Quiet.FORESEEN);
      } else {
        found.withUnrefuted(aspect);
      }
    }
  }
}
