package hotline.safetynet.flight;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.airspace.conformance.Tolerance;
import hotline.line.base.EntityId;
import hotline.line.message.Arrangement;
import hotline.line.message.Arrangement.Level;
import hotline.safetynet.danger.AircraftCondition;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.flight.BindingArrangements.Binding;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds this party's aircraft that are in the place of an arrangement, on the wrong side of its
 * level or time. {@link AircraftChecks} turns the results into dangers. An arrangement narrows what
 * a flight has declared, so the limits of conformance apply.
 *
 * <p>This class is not thread-safe.
 */
public final class BreachCheck {
  /** The slowest climb or descent that counts as being on the way to the agreed level. */
  private static final int CORRECTING_FPM_MIN = 300;

  /**
   * How long after an arrangement was first checked an aircraft can be found on its way to the
   * agreed level. One that is on the wrong side only later has entered the place there.
   */
  private static final long FIRST_SIGHTING_US = 30_000_000;

  /** The aircraft of a flight that begin a breach within this time share one sound. */
  private static final long SHARED_SOUND_US = 60_000_000;

  /** How an aircraft flies in relation to an arrangement. */
  private enum Verdict {
    KEEPS,
    /** It is within the tolerance, or cannot be judged. */
    UNDECIDED,
    /** It is on the wrong side of the agreed level, and on its way to that level. */
    CORRECTS,
    BREACHES
  }

  /**
   * What one update has found. A subject names a strip and an arrangement.
   *
   * @param breaches the breaches by the numbers of their strips. The detail of each is the cause
   *     whose sound it shares.
   * @param kept the subjects whose aircraft are seen to keep to the arrangement, or have landed
   * @param ended the subjects of open dangers whose arrangements no longer apply
   */
  public record Result(
      Map<Long, List<AircraftCondition>> breaches, Set<String> kept, Set<String> ended) {
    public static final Result NONE = new Result(Map.of(), Set.of(), Set.of());
  }

  private final DangerRegister dangers;

  /** When each subject began its uninterrupted breach, on the clock of the tracks. */
  private Map<String, Long> breachingSinceUs = Map.of();

  /** When each arrangement that applies was first checked, in µs since 1970 UTC. */
  private final Map<String, Long> firstCheckedUsById = new HashMap<>();

  /**
   * For each arrangement, the strips of the aircraft that were already in the place on the wrong
   * side when it began to apply, and have not complied since. Only these may take their time.
   */
  private final Map<String, Set<Long>> excusedStripsById = new HashMap<>();

  public BreachCheck(DangerRegister dangers) {
    this.dangers = dangers;
  }

  /** Returns the ID of the arrangement that the condition of a breach concerns. */
  public static String arrangementOf(AircraftCondition breach) {
    return breach.subject().substring(breach.subject().indexOf('/') + 1);
  }

  /** Returns the breaches that have not ended, including those whose aircraft are lost. */
  public static List<AircraftCondition> openBreaches(DangerRegister dangers) {
    return dangers.of(DangerKind.ARRANGEMENT_BREACH, "").list().stream()
        .filter(each -> !each.hasEnded())
        .map(Danger::facts)
        .map(each -> Objects.requireNonNull(each.condition()))
        .toList();
  }

  /** Returns how far inside a place a track is; the result is negative outside it. */
  public static long depthMm(Track track, Circle place) {
    var at = Objects.requireNonNull(track.place());
    return place.radiusMm()
        - place.centre().distanceMm(new Position(at.latNanodegrees(), at.lngNanodegrees()));
  }

  /**
   * Checks the aircraft at a time on the clock of the tracks.
   *
   * @param isDoubtful tests whether the position of the track with an ID is doubtful
   */
  public Result update(
      DeclaredPlans plans,
      MatchedFlights flights,
      ConformanceLimits limits,
      Predicate<String> isDoubtful,
      long nowUs) {
    var update = new Update(plans, flights, limits, isDoubtful, nowUs);
    Set<String> applying = new HashSet<>();
    for (Binding each : plans.arrangements().all()) {
      var period = each.arrangement().region().period();
      if (update.utcUs <= period.endUs()) {
        applying.add(each.id());
        if (update.utcUs >= Math.max(period.startUs(), each.compliesFromUs())) {
          update.check(each);
        }
      }
    }
    breachingSinceUs = update.sinceUsBySubject;
    firstCheckedUsById.keySet().retainAll(applying);
    excusedStripsById.keySet().retainAll(applying);
    return new Result(
        update.breaches,
        update.kept,
        update.open.values().stream()
            .filter(each ->
                plans.arrangements().isComplete() && !applying.contains(arrangementOf(each)))
            .map(AircraftCondition::subject)
            .collect(Collectors.toSet()));
  }

  /** One update, with its results so far. */
  private final class Update {
    private final MatchedFlights flights;
    private final ConformanceLimits limits;
    private final Predicate<String> isDoubtful;
    private final long datumMarginFt;
    private final long nowUs;
    private final long utcUs;
    private final Map<String, AircraftCondition> open = new HashMap<>();
    private final Map<String, Long> sinceUsBySubject = new HashMap<>();
    private final Map<Long, List<AircraftCondition>> breaches = new HashMap<>();
    private final Set<String> kept = new HashSet<>();

    Update(
        DeclaredPlans plans,
        MatchedFlights flights,
        ConformanceLimits limits,
        Predicate<String> isDoubtful,
        long nowUs) {
      this.flights = flights;
      this.limits = limits;
      this.isDoubtful = isDoubtful;
      this.nowUs = nowUs;
      utcUs = nowUs + flights.strips().clockOffsetUs();
      datumMarginFt = plans.terms().map(each -> each.separation().datumMarginFt()).orElse(0L);
      openBreaches(dangers).forEach(each -> open.put(each.subject(), each));
    }

    /** Judges the aircraft of an arrangement's flight, and those that are already in breach. */
    void check(Binding binding) {
      Set<String> trackIds =
          flights.statuses().stream()
              .filter(each -> each.notice().entity().equals(binding.flight()))
              .flatMap(each -> flights.tracksOf(each).keySet().stream())
              .collect(Collectors.toSet());
      Set<Long> excused = excusedStripsById.computeIfAbsent(binding.id(), _ -> new HashSet<>());
      // A pilot who knew of the arrangement before its period began has had the time already.
      boolean isNew =
          utcUs - firstCheckedUsById.computeIfAbsent(binding.id(), _ -> utcUs) <= FIRST_SIGHTING_US
              && binding.compliesFromUs() >= binding.arrangement().region().period().startUs();
      for (Strips.Followed each : flights.strips().all()) {
        String subject = each.strip().number() + "/" + binding.id();
        if (open.containsKey(subject)
            || (each.track() != null && trackIds.contains(each.track().id()))) {
          long strip = each.strip().number();
          Verdict verdict = judge(each, binding);
          if (verdict == Verdict.KEEPS) {
            kept.add(subject);
            excused.remove(strip);
          } else if (isNew) {
            excused.add(strip);
          }
          if (verdict == Verdict.BREACHES
              || (verdict == Verdict.CORRECTS && !excused.contains(strip))) {
            noteBreach(strip, subject, binding);
          }
        }
      }
    }

    private void noteBreach(long strip, String subject, Binding binding) {
      long sinceUs = breachingSinceUs.getOrDefault(subject, nowUs);
      sinceUsBySubject.put(subject, sinceUs);
      AircraftCondition known = open.get(subject);
      if (known == null && nowUs - sinceUs < limits.afterS() * 1_000_000L) {
        return;
      }
      var breach =
          known == null
              ? new AircraftCondition(subject, causeOf(binding), sinceUs + utcUs - nowUs)
              : new AircraftCondition(subject, known.detail(), known.sinceUs());
      open.put(subject, breach);
      breaches.computeIfAbsent(strip, _ -> new ArrayList<>()).add(breach);
    }

    private String causeOf(Binding binding) {
      return open.values().stream()
          .filter(each -> arrangementOf(each).equals(binding.id()))
          .filter(each -> utcUs - each.sinceUs() <= SHARED_SOUND_US)
          .map(AircraftCondition::detail)
          .findFirst()
          .orElse("breach-" + binding.id() + "-" + utcUs);
    }

    private Verdict judge(Strips.Followed aircraft, Binding binding) {
      if (!aircraft.strip().state().mayBeFlying()) {
        return Verdict.KEEPS;
      }
      // A ground flag that has not landed the strip may come from a hovering aircraft.
      Track track = aircraft.track();
      if (track == null
          || track.state() != Track.State.LIVE
          || track.place() == null
          || track.onGround()
          || isDoubtful.test(track.id())) {
        return Verdict.UNDECIDED;
      }
      long depthMm = depthMm(track, binding.arrangement().region().place());
      if (depthMm < 0) {
        return Verdict.KEEPS;
      }
      Tolerance tolerance = limits.tolerance();
      Verdict inPlace =
          switch (binding.arrangement().method()) {
            case Arrangement.InWords _ -> Verdict.KEEPS;
            case Arrangement.Sequential(EntityId first, long leftByUs, long notBeforeUs) ->
                judgeExcess(
                    first.equals(binding.flight()) ? utcUs - leftByUs : notBeforeUs - utcUs,
                    tolerance.timeUs());
            case Arrangement.Vertical(EntityId upper, Level above, Level below) ->
                upper.equals(binding.flight())
                    ? judgeLevel(track, binding, above, 1)
                    : judgeLevel(track, binding, below, -1);
          };
      return inPlace != Verdict.KEEPS && depthMm <= tolerance.horizontalMm()
          ? Verdict.UNDECIDED
          : inPlace;
    }

    /**
     * Compares a track with a level.
     *
     * @param side 1 if the aircraft must stay at or above the level, and -1 if at or below it
     */
    private Verdict judgeLevel(Track track, Binding binding, Level level, int side) {
      Integer same = level.isAboveSea() ? track.geometricFt() : track.pressureFt();
      Integer other = level.isAboveSea() ? track.pressureFt() : track.geometricFt();
      long feet;
      long marginFeet;
      if (same != null && level.isAboveSea()) {
        feet = same - (side > 0 ? binding.lowestSeaFt() : binding.highestSeaFt());
        marginFeet = binding.allowanceFt();
      } else if (same != null) {
        feet = same;
        marginFeet = 0;
      } else if (other != null) {
        feet = other;
        marginFeet = datumMarginFt;
      } else {
        return Verdict.UNDECIDED;
      }
      long excessFeet = side * (level.feet() - feet);
      // Within the margin, the other kind of height shows neither a breach nor its end.
      Verdict verdict =
          same == null && excessFeet > -marginFeet && excessFeet <= marginFeet
              ? Verdict.UNDECIDED
              : judgeExcess(excessFeet - marginFeet, limits.tolerance().verticalFeet());
      boolean isCorrecting =
          side * Objects.requireNonNullElse(track.climbFpm(), 0) >= CORRECTING_FPM_MIN;
      return verdict == Verdict.BREACHES && isCorrecting ? Verdict.CORRECTS : verdict;
    }
  }

  private static Verdict judgeExcess(long excess, long tolerance) {
    return excess <= 0 ? Verdict.KEEPS : excess <= tolerance ? Verdict.UNDECIDED : Verdict.BREACHES;
  }
}
