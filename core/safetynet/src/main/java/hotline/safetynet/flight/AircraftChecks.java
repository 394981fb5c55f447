package hotline.safetynet.flight;

import hotline.airspace.Position;
import hotline.line.body.NoticeState;
import hotline.safetynet.danger.AircraftCondition;
import hotline.safetynet.danger.Answer;
import hotline.safetynet.danger.Aspect;
import hotline.safetynet.danger.Check;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.Evidence;
import hotline.safetynet.danger.Finding;
import hotline.safetynet.flight.Strips.Followed;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.report.Place;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.LostContact;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the strips of one update into dangers: the loss, the deviation, the emergency, the wrong
 * level and the breaches of arrangements of each aircraft. The subject of a danger begins with the
 * number of its strip, so the danger outlasts tracks and flights.
 *
 * <p>The detail of an emergency is its name. A resolution advisory counts as a further emergency.
 * The detail of any other danger is the cause whose sound it shares, or else empty.
 */
public final class AircraftChecks {
  /** The detail of a resolution advisory against traffic for which no alert has sounded. */
  public static final String ADVISORY = "ADVISORY";

  /** The detail of a resolution advisory during an alert, which is the same encounter. */
  public static final String ADVISORY_IN_ALERT = "ADVISORY_IN_ALERT";

  private static final String ADVISORY_SUFFIX = "/advisory";

  /** How far apart two checks may notice that one aircraft has vanished. */
  private static final long SAME_LOSS_US = 20_000_000;

  /** How long after a lost contact the aircraft may still have met the other one. */
  private static final long RELATED_LOSS_US = 180_000_000;

  private final Map<Long, Followed> byNumber = new LinkedHashMap<>();
  private final Strips strips;
  private final Map<Long, Deviation> deviations = new HashMap<>();
  private final Map<Long, LevelCheck.Result> levels;
  private final BreachCheck.Result breaches;
  private final DangerRegister dangers;
  private final FeedOutages outages;
  private final long nowUs;
  private final long clockOffsetUs;

  /** Prepares the checks at a time on the clock of the tracks. */
  public AircraftChecks(
      MatchedFlights flights,
      Map<Long, LevelCheck.Result> levels,
      BreachCheck.Result breaches,
      DangerRegister dangers,
      FeedOutages outages,
      long nowUs,
      long clockOffsetUs) {
    this.levels = levels;
    this.breaches = breaches;
    this.dangers = dangers;
    this.outages = outages;
    this.nowUs = nowUs;
    this.clockOffsetUs = clockOffsetUs;
    strips = flights.strips();
    for (Followed each : strips.all()) {
      if (each.strip().seen() != null) {
        byNumber.put(each.strip().number(), each);
      }
    }
    deviations.putAll(flights.deviationsByStrip());
  }

  /** Returns the number of the strip that a danger of one aircraft concerns. */
  public static long stripOf(Danger danger) {
    return Long.parseLong(conditionOf(danger).subject().split("/", 2)[0]);
  }

  private static AircraftCondition conditionOf(Danger danger) {
    return Objects.requireNonNull(danger.facts().condition());
  }

  /**
   * Returns whether a strip's aircraft is in an emergency, or in an alarm that has not ended. A
   * contact that was lost long before the aircraft's last report does not count.
   */
  public static boolean isEndangered(Strip strip, DangerRegister dangers, long clockOffsetUs) {
    LastSeen seen = strip.seen();
    return seen != null
        && dangers.stream()
            .filter(each -> each.kind() != DangerKind.OTHER_LEVELS)
            .filter(each -> {
              LostContact loss = each.facts().lostContact();
              return loss == null
                  || seen.heardUs() + clockOffsetUs - loss.sinceUs() <= RELATED_LOSS_US;
            })
            .filter(each -> !each.hasEnded() && !each.facts().isQuiet())
            .anyMatch(each -> each.trackIds().anyMatch(seen.track()::equals));
  }

  /** Updates the dangers. The losses come last, so that they can share another danger's sound. */
  public void run() {
    run(DangerKind.DEVIATION, this::findDeviation, this::answerForDeviation);
    run(DangerKind.EMERGENCY, this::findEmergencies, this::answerForEmergency);
    run(DangerKind.OTHER_LEVELS, this::findOtherLevels, this::answerForOtherLevels);
    run(DangerKind.ARRANGEMENT_BREACH, this::findBreaches, this::answerForBreach);
    run(DangerKind.AIRCRAFT_LOSS, this::findLoss, AircraftChecks::clear);
  }

  private void run(
      DangerKind kind,
      BiFunction<Followed, Map<String, Danger>, Stream<Finding>> find,
      BiFunction<Danger, Followed, Answer> answer) {
    Dangers ofKind = dangers.of(kind, "");
    Map<String, Danger> open = new HashMap<>();
    ofKind.list().stream()
        .filter(each -> !each.hasEnded())
        .forEach(each -> open.put(conditionOf(each).subject(), each));
    List<Finding> found =
        byNumber.values().stream().flatMap(each -> find.apply(each, open)).toList();
    ofKind.update(
        new Check() {
          @Override
          public List<Finding> findings() {
            return found;
          }

          @Override
          public Answer answerFor(Danger danger) {
            Followed aircraft = byNumber.get(stripOf(danger));
            return aircraft == null
                ? new Answer.Clear(
                    danger.facts(),
                    strips.closed().getOrDefault(stripOf(danger), Evidence.OTHER_TRACK))
                : answer.apply(danger, aircraft);
          }
        },
        nowUs,
        nowUs + clockOffsetUs);
  }

  /**
   * Finds the loss of an aircraft. A loss that shares the sound of a failed feed sounds again if
   * the feed returns without the aircraft, because the failure then no longer explains it.
   */
  private Stream<Finding> findLoss(Followed aircraft, Map<String, Danger> open) {
    Strip strip = aircraft.strip();
    if (!strip.isMissing()) {
      return Stream.empty();
    }
    LastSeen seen = seenOf(strip);
    String subject = Long.toString(strip.number());
    Danger known = open.get(subject);
    LostContact restored = known == null ? null : known.facts().lostContact();
    String cause = known == null ? "" : conditionOf(known).detail();
    if (isOutageOf(seen.feed(), cause)) {
      cause = strips.interruptedFeeds().contains(seen.feed()) ? cause : "";
    } else if (restored != null) {
      cause = outageCause(restored.source(), restored.sinceUs());
    } else if (cause.isEmpty() && (known == null || nowUs - strip.sinceUs() <= SAME_LOSS_US)) {
      cause = causeOfLoss(strip);
    }
    var condition = new AircraftCondition(subject, cause, seen.heardUs() + clockOffsetUs);
    return Stream.of(found(strip, condition, isOutageOf(seen.feed(), cause) ? 1 : 0));
  }

  /** Returns the failure of the aircraft's feed, or the lost contact that its loss has caused. */
  private String causeOfLoss(Strip strip) {
    LastSeen seen = seenOf(strip);
    Long failedUs = outages.failedSinceUs().get(seen.feed());
    if (failedUs != null) {
      return outageCause(seen.feed(), failedUs);
    }
    return dangers.stream()
        .filter(each -> {
          LostContact loss = each.facts().lostContact();
          return loss != null
              && loss.tracks().equals(List.of(seen.track()))
              && Math.abs(strip.sinceUs() + clockOffsetUs - loss.sinceUs()) <= SAME_LOSS_US;
        })
        .flatMap(each -> each.lossCause().stream())
        .findFirst()
        .orElse("");
  }

  /** Names an outage as the to-do list does. */
  public static String outageCause(String feed, long sinceUs) {
    return "outage-" + feed + "-" + Math.floorDiv(sinceUs, 1_000_000);
  }

  private static boolean isOutageOf(String feed, String cause) {
    return cause.substring(0, cause.lastIndexOf('-') + 1).equals("outage-" + feed + "-");
  }

  private Stream<Finding> findDeviation(Followed aircraft, Map<String, Danger> open) {
    Strip strip = aircraft.strip();
    Deviation deviation = deviations.get(strip.number());
    if (deviation == null || !deviation.verdict().isPresent()) {
      return Stream.empty();
    }
    String subject = Long.toString(strip.number());
    NoticeState report = deviation.status().proposal();
    // A broad flight sounds again when it also leaves its blocks, because only then must the
    // officer report the deviation.
    int degree =
        (report == NoticeState.CONTINGENT ? 1 : 0)
            + (deviation.status().isBroad() && report != null && report.isDeviating() ? 1 : 0);
    var condition = new AircraftCondition(subject, deviation.cause(), sinceUs(open.get(subject)));
    return Stream.of(
        found(strip, condition, degree).withUnrefuted(new Aspect(DangerEvent.Type.RAISED, "", 0)));
  }

  private Answer answerForDeviation(Danger danger, Followed aircraft) {
    Deviation deviation = deviations.get(aircraft.strip().number());
    if (deviation == null) {
      return new Answer.Clear(danger.facts(), Evidence.PLAN_ENDED);
    }
    return deviation.verdict() == Deviation.Verdict.NONE
        ? clear(danger, aircraft)
        : undecided(danger, aircraft.strip());
  }

  private Stream<Finding> findOtherLevels(Followed aircraft, Map<String, Danger> open) {
    Strip strip = aircraft.strip();
    if (!(levels.get(strip.number()) instanceof LevelCheck.InOtherLevels result)) {
      return Stream.empty();
    }
    String subject = Long.toString(strip.number());
    Danger known = open.get(subject);
    String cause = known == null ? result.cause() : conditionOf(known).detail();
    return Stream.of(found(strip, new AircraftCondition(subject, cause, sinceUs(known)), 0));
  }

  /** Answers for a wrong level. If the aircraft vanishes, only the loss of its strip sounds. */
  private Answer answerForOtherLevels(Danger danger, Followed aircraft) {
    if (levels.get(aircraft.strip().number()) instanceof LevelCheck.Clear) {
      return clear(danger, aircraft);
    }
    Answer answer = undecided(danger, aircraft.strip());
    return answer instanceof Answer.Unknown lost
        ? new Answer.Unknown(lost.facts(), lost.loss(), lost.isOutage(), true)
        : answer;
  }

  private Stream<Finding> findBreaches(Followed aircraft, Map<String, Danger> open) {
    return breaches.breaches().getOrDefault(aircraft.strip().number(), List.of()).stream()
        .map(each -> found(aircraft.strip(), each, 0));
  }

  private Answer answerForBreach(Danger danger, Followed aircraft) {
    String subject = conditionOf(danger).subject();
    if (breaches.ended().contains(subject)) {
      return new Answer.Clear(danger.facts(), Evidence.PLAN_ENDED);
    }
    return breaches.kept().contains(subject)
        ? clear(danger, aircraft)
        : undecided(danger, aircraft.strip());
  }

  private Stream<Finding> findEmergencies(Followed aircraft, Map<String, Danger> open) {
    Strip strip = aircraft.strip();
    Track track = aircraft.track();
    if (track == null || !TrackSuccession.isCurrent(track, nowUs)) {
      return Stream.empty();
    }
    List<Finding> found = new ArrayList<>();
    String subject = Long.toString(strip.number());
    Emergency emergency = track.assessment().emergency();
    if (emergency != Emergency.NONE) {
      var condition = new AircraftCondition(subject, emergency.name(), sinceUs(open.get(subject)));
      found.add(found(strip, condition, List.of(Emergency.values()).indexOf(emergency)));
    }
    if (track.assessment().resolutionAdvisory()) {
      Danger known = open.get(subject + ADVISORY_SUFFIX);
      String detail =
          known != null
              ? conditionOf(known).detail()
              : isInAlert(track) ? ADVISORY_IN_ALERT : ADVISORY;
      found.add(
          found(
              strip, new AircraftCondition(subject + ADVISORY_SUFFIX, detail, sinceUs(known)), 0));
    }
    return found.stream();
  }

  private boolean isInAlert(Track track) {
    return dangers.stream()
        .filter(each -> each.isOpen() && each.facts().pair() != null && !each.facts().isQuiet())
        .anyMatch(each -> each.trackIds().anyMatch(track.id()::equals));
  }

  /**
   * Answers for an emergency that is no longer reported. It is over if the aircraft has landed or
   * is heard without it. After a loss or a restart, positions may arrive long before the code does,
   * so the code must be known too.
   */
  private Answer answerForEmergency(Danger danger, Followed aircraft) {
    Track track = aircraft.track();
    boolean needsCode =
        danger.facts().lostContact() != null
            && !conditionOf(danger).subject().endsWith(ADVISORY_SUFFIX);
    boolean isHeard =
        track != null
            && TrackSuccession.isCurrent(track, nowUs)
            && (track.squawk() != null || !needsCode);
    return isHeard || !aircraft.strip().state().mayBeFlying()
        ? clear(danger, aircraft)
        : undecided(danger, aircraft.strip());
  }

  private static Answer clear(Danger danger, Followed aircraft) {
    return new Answer.Clear(
        danger.facts(),
        aircraft.strip().state() == Strip.State.LANDED ? Evidence.LANDED : Evidence.SEEN_CLEAR);
  }

  /**
   * Answers for a danger that cannot be judged. It stays as it is while reports are awaited, and is
   * a lost contact once the aircraft is no longer seen.
   */
  private Answer undecided(Danger danger, Strip strip) {
    LostContact known = danger.facts().lostContact();
    if (strip.state() != Strip.State.NOT_SEEN && known == null) {
      return Finding.unchanged(danger);
    }
    LastSeen seen = seenOf(strip);
    Long failedUs = outages.failedSinceUs().get(seen.feed());
    long sinceUs = Objects.requireNonNullElse(failedUs, strip.sinceUs() + clockOffsetUs);
    return new Answer.Unknown(
        danger.facts(),
        known != null ? known : new LostContact(List.of(seen.track()), seen.feed(), sinceUs),
        failedUs != null);
  }

  private long sinceUs(@Nullable Danger known) {
    return known == null ? nowUs + clockOffsetUs : conditionOf(known).sinceUs();
  }

  private static LastSeen seenOf(Strip strip) {
    return Objects.requireNonNull(strip.seen());
  }

  private static Finding found(Strip strip, AircraftCondition condition, int degree) {
    LastSeen seen = seenOf(strip);
    Position at = seen.fix() == null ? null : seen.fix().position();
    return new Finding(
            DangerFacts.of(
                condition,
                new DangerFacts.Involved(seen.track(), strip.name(), true, false),
                at == null ? null : new Place(at.latNanodegrees(), at.lngNanodegrees())))
        .with(new Aspect(DangerEvent.Type.RAISED, "", degree));
  }
}
