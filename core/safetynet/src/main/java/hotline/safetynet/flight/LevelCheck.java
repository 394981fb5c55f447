package hotline.safetynet.flight;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelBand;
import hotline.line.terms.Terms;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.traffic.track.Track;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds this party's aircraft that have been level for a minute in another party's levels, where no
 * declared flight covers them. {@link AircraftChecks} turns the results into dangers.
 *
 * <p>Only trusted pressure altitudes count. The minute does not run while an aircraft avoids
 * traffic, and one that has changed its level to do so is given time to return.
 *
 * <p>This class is not thread-safe.
 */
public final class LevelCheck {
  private static final long LEVEL_FOR_US = 60_000_000;

  /** How long an aircraft may remain at the level to which it went to avoid a danger. */
  private static final long RETURN_WITHIN_US = 300_000_000;

  /** How far the reported height of a level aircraft may vary. */
  private static final int LEVEL_WITHIN_FT = 150;

  /** An aircraft that is no farther than this from a level is still taken to fly at it. */
  private static final int DEVIATION_FT = 300;

  /** An aircraft must be nearer than this to a band to enter it, so that FL295 is never FL300. */
  private static final int ENTRY_FT = 200;

  /** What the check knows about one aircraft. An aircraft that it cannot judge has no result. */
  public sealed interface Result {}

  /** The aircraft is not in another party's levels, or a declared flight covers it. */
  record Clear() implements Result {}

  /**
   * The aircraft is in another party's levels.
   *
   * @param ownBands this party's levels at the aircraft's position
   * @param cause the same for the aircraft of one flight that enter together; otherwise empty
   */
  public record InOtherLevels(String owner, int pressureFt, List<LevelBand> ownBands, String cause)
      implements Result {}

  /** What is remembered of one aircraft between updates. */
  private static final class History {
    /** The height at which the aircraft has been since {@link #levelSinceUs}, if any. */
    @Nullable Integer levelFt;

    long levelSinceUs;

    /**
     * The height at which its latest avoiding action began, until the time to return has passed.
     */
    @Nullable Integer beforeAvoidingFt;

    long lastAvoidingUs;
  }

  /** The sound that the aircraft of a flight share. */
  private record SharedSound(long sinceUs, String cause) {}

  private final Map<Long, History> histories = new HashMap<>();
  private final Map<String, SharedSound> soundsByFlight = new HashMap<>();
  private final DangerRegister dangers;
  private Optional<Terms> terms = Optional.empty();
  private LevelAllocation allocation = LevelAllocation.NONE;

  public LevelCheck(DangerRegister dangers) {
    this.dangers = dangers;
  }

  /** Returns the results by the numbers of the strips, at a time on the clock of the tracks. */
  public Map<Long, Result> update(DeclaredPlans plans, Strips strips, long nowUs) {
    if (!plans.terms().equals(terms)) {
      terms = plans.terms();
      allocation =
          terms
              .filter(each -> each.party(plans.party()).isPresent())
              .map(LevelAllocation::of)
              .orElse(LevelAllocation.NONE);
    }
    Set<Long> open = new HashSet<>();
    dangers.of(DangerKind.OTHER_LEVELS, "").list().stream()
        .filter(each -> !each.hasEnded())
        .forEach(each -> open.add(AircraftChecks.stripOf(each)));
    if (terms.isEmpty() || (allocation.isEmpty() && open.isEmpty())) {
      histories.clear();
      return Map.of();
    }
    soundsByFlight.values().removeIf(each -> nowUs - each.sinceUs() > LEVEL_FOR_US);
    var update = new Update(plans, nowUs, nowUs + strips.clockOffsetUs());
    Map<Long, Result> results = new HashMap<>();
    Set<Long> flying = new HashSet<>();
    for (Strips.Followed each : strips.all()) {
      long number = each.strip().number();
      if (allocation.isEmpty() || !each.strip().state().mayBeFlying()) {
        results.put(number, new Clear());
      } else {
        flying.add(number);
        History history = histories.computeIfAbsent(number, _ -> new History());
        update
            .judge(each, history, open.contains(number))
            .ifPresent(result -> results.put(number, result));
      }
    }
    histories.keySet().retainAll(flying);
    return Map.copyOf(results);
  }

  /** One update, with the tracks that have to avoid something at its time. */
  private final class Update {
    private final DeclaredPlans plans;
    private final long nowUs;
    private final long utcUs;
    private final Set<String> inAlert = new HashSet<>();
    private final Set<String> mayBeAvoiding = new HashSet<>();

    Update(DeclaredPlans plans, long nowUs, long utcUs) {
      this.plans = plans;
      this.nowUs = nowUs;
      this.utcUs = utcUs;
      dangers.stream()
          .filter(each -> each.isOpen() && !each.kind().concernsOneAircraft())
          .forEach(this::noteEncounter);
    }

    private void noteEncounter(Danger danger) {
      boolean hasSounded = !danger.facts().isQuiet();
      if (hasSounded || danger.latest(DangerEvent.Type.ADVISED).isPresent()) {
        danger.trackIds().forEach(mayBeAvoiding::add);
      }
      if (hasSounded && danger.facts().pair() != null) {
        danger.trackIds().forEach(inAlert::add);
      }
    }

    Optional<Result> judge(Strips.Followed aircraft, History history, boolean isOpen) {
      Track track = aircraft.track();
      if (track == null || track.place() == null || track.pressureFt() == null) {
        history.levelFt = null;
        return Optional.empty();
      }
      int feet = track.pressureFt();
      boolean isExcused = isExcused(track, feet, history);
      if (!isTrusted(track, feet)) {
        history.levelFt = null;
        return Optional.empty();
      }
      var at = new Position(track.place().latNanodegrees(), track.place().lngNanodegrees());
      List<LevelBand> ownBands = allocation.bandsAt(plans.party(), at);
      Optional<String> owner = ownerNear(at, feet, isOpen ? DEVIATION_FT : ENTRY_FT - 1);
      if (owner.isEmpty() || isNear(ownBands, feet, DEVIATION_FT) || isCovered(track, at, feet)) {
        history.levelFt = null;
        return Optional.of(new Clear());
      }
      if (isExcused
          || history.levelFt == null
          || Math.abs(feet - history.levelFt) > LEVEL_WITHIN_FT) {
        history.levelFt = feet;
        history.levelSinceUs = track.placeUs();
      }
      return isOpen || track.placeUs() - history.levelSinceUs >= LEVEL_FOR_US
          ? Optional.of(
              new InOtherLevels(owner.get(), feet, ownBands, isOpen ? "" : causeOf(aircraft)))
          : Optional.empty();
    }

    private boolean isTrusted(Track track, int feet) {
      return TrackSuccession.isCurrent(track, nowUs)
          && !track.isDoubtful()
          && track.assessment().alternatives().stream()
              .noneMatch(each -> Math.abs(each.pressureFt() - feet) > DEVIATION_FT);
    }

    /** Returns whether an aircraft is avoiding traffic, or has yet to return from doing so. */
    private boolean isExcused(Track track, int feet, History history) {
      boolean hasAdvisory = track.assessment().resolutionAdvisory();
      if (hasAdvisory || mayBeAvoiding.contains(track.id())) {
        history.beforeAvoidingFt = Objects.requireNonNullElse(history.beforeAvoidingFt, feet);
        history.lastAvoidingUs = nowUs;
      } else if (nowUs - history.lastAvoidingUs > RETURN_WITHIN_US) {
        history.beforeAvoidingFt = null;
      }
      return hasAdvisory
          || inAlert.contains(track.id())
          || (history.beforeAvoidingFt != null
              && Math.abs(feet - history.beforeAvoidingFt) > LEVEL_WITHIN_FT);
    }

    private Optional<String> ownerNear(Position at, int feet, int withinFt) {
      return allocation.sharesAt(at).stream()
          .filter(each -> !each.party().equals(plans.party()))
          .filter(each -> isNear(each.bands(), feet, withinFt))
          .map(LevelAllocation.Share::party)
          .findFirst();
    }

    private static boolean isNear(List<LevelBand> bands, int feet, int withinFt) {
      return bands.stream().anyMatch(each -> each.distanceFt(feet) <= withinFt);
    }

    /** Returns whether the other parties have been told that this airspace is in use. */
    private boolean isCovered(Track track, Position at, int feet) {
      long atUs = track.placeUs() + utcUs - nowUs;
      for (OwnNotice flight : plans.flights()) {
        List<Volume> volumes = flight.broad() == null ? flight.volumes() : flight.broad().blocks();
        boolean covers =
            volumes.isEmpty()
                ? flight.notice().extents().stream()
                    .anyMatch(each ->
                        includes(each.times(), each.heights(), atUs, track, feet)
                            && each.cells().contains(at))
                : volumes.stream()
                    .anyMatch(each ->
                        includes(each.times(), each.heights(), atUs, track, feet)
                            && each.footprint().contains(at));
        if (covers) {
          return true;
        }
      }
      return false;
    }

    private boolean includes(
        TimeInterval times, HeightBand heights, long atUs, Track track, int feet) {
      if (atUs < times.startUs() || atUs > times.endUs()) {
        return false;
      }
      long lowFt = heights.floor();
      long highFt = heights.ceiling();
      long heightFt = feet;
      long toleranceFt = DEVIATION_FT;
      if (heights.datum() != Datum.STANDARD_PRESSURE) {
        lowFt = Math.round(lowFt / 304.8);
        highFt = Math.round(highFt / 304.8);
        heightFt = Objects.requireNonNullElse(track.geometricFt(), feet);
        toleranceFt +=
            track.geometricFt() == null ? terms.orElseThrow().separation().datumMarginFt() : 0;
      }
      return lowFt - toleranceFt <= heightFt && heightFt <= highFt + toleranceFt;
    }

    private String causeOf(Strips.Followed aircraft) {
      String flight = aircraft.strip().flight();
      return flight == null
          ? ""
          : soundsByFlight
              .computeIfAbsent(flight, _ -> new SharedSound(nowUs, "levels-" + flight + utcUs))
              .cause();
    }
  }
}
