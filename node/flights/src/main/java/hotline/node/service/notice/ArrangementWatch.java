package hotline.node.service.notice;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Position;
import hotline.airspace.conformance.Tolerance;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.message.Arrangement;
import hotline.line.message.Arrangement.Level;
import hotline.line.message.Arrangement.Region;
import hotline.line.message.ArrangementLog.Proposal;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.config.ConformanceConfig;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.StatementId;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.track.Track;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Compares the tracks of this node's own feeds with arrangements. An arrangement narrows what a
 * flight has declared, so the tolerances of conformance apply. This class sends nothing, and is
 * thread-safe.
 */
final class ArrangementWatch {

  /** The time in which the officer who has agreed tells the pilot. */
  private static final long TELLING_US = 60_000_000;

  /** The time after an agreement in which the pilot is told, and begins to comply. */
  private static final long REACTION_US = 2 * TELLING_US;

  /** The slowest climb or descent that counts as being on the way to the agreed level. */
  private static final int CORRECTING_FPM_MIN = 300;

  private static final int BREACHES_MAX = 1_000;

  private final ViewContext context;
  private final PrivateStore store;
  private final Supplier<TrafficPicture> traffic;
  private final Map<StatementId, Long> breachedSinceUs = BoundedMap.evictingOldest(BREACHES_MAX);

  /** How an aircraft flies in relation to an arrangement. */
  private enum Verdict {
    KEEPS,
    /** It is within the tolerance, is on its way to the agreed level, or reports no height. */
    UNDECIDED,
    BREACHES
  }

  ArrangementWatch(ViewContext context, PrivateStore store, Supplier<TrafficPicture> traffic) {
    this.context = context;
    this.store = store;
    this.traffic = traffic;
  }

  /**
   * Returns whether a flight is airborne, and its pilot should know of an agreement by now. The
   * room that proposed cannot know when the other agrees, so it is given no time.
   */
  boolean isPilotOverdue(Proposal agreed, EntityId flight) {
    return isAirborne(flight)
        && (!agreed.addressee().equals(context.party())
            || Micros.fromInstant(context.view().instant()) > agreedUs(agreed) + TELLING_US);
  }

  /** Returns whether one of this party's flights is active, has taken off, or is seen flying. */
  private boolean isAirborne(EntityId flight) {
    return context
            .read(state -> state.notices().findLive(flight))
            .filter(each -> each.state() != NoticeState.ACCEPTED)
            .isPresent()
        || store.takeOffTimes().find(flight).filter(each -> !each.retracted()).isPresent()
        || tracksOf(flight).stream().anyMatch(each -> !each.onGround());
  }

  /** Returns the pressure altitude at which one of this party's flights is seen in a place. */
  OptionalLong levelFeetOf(EntityId flight, Circle place) {
    return tracksOf(flight).stream()
        .filter(each -> !each.onGround() && depthMm(each, place) >= 0)
        .map(Track::pressureFt)
        .filter(Objects::nonNull)
        .mapToLong(Integer::longValue)
        .findFirst();
  }

  /** Returns whether an aircraft that is not this party's is seen in a place and its band. */
  boolean seesOtherAircraftIn(Region region) {
    TrafficPicture picture = traffic.get();
    return picture.tracks().stream()
        .filter(each -> each.state() != Track.State.LOST && each.place() != null)
        .filter(each -> !each.onGround() && !picture.isOwn(each.id()))
        .filter(each -> {
          Integer feet = each.pressureFt();
          return feet == null || (region.band().floor() <= feet && feet <= region.band().ceiling());
        })
        .anyMatch(each -> depthMm(each, region.place()) >= 0);
  }

  /**
   * Returns since when an aircraft of one of this party's flights has broken an arrangement. A
   * breach ends with the period, or when the flight is seen to comply. Losing its track does not
   * end it.
   */
  Optional<Instant> findBreach(Proposal agreed, EntityId flight) {
    Arrangement arrangement = agreed.arrangement();
    StatementId id = agreed.message().id();
    long nowUs = Micros.fromInstant(context.view().instant());
    if (nowUs < arrangement.region().period().startUs()
        || nowUs > arrangement.region().period().endUs()
        || nowUs < agreedUs(agreed) + REACTION_US) {
      return Optional.empty();
    }
    ConformanceConfig limits = context.config().traffic().conformance();
    Verdict verdict =
        tracksOf(flight).stream()
            .map(each -> judge(each, arrangement, flight, limits.tolerance(), nowUs))
            .max(Verdict::compareTo)
            .orElse(Verdict.UNDECIDED);
    long confirmedUs = nowUs - TimeUnit.SECONDS.toMicros(limits.afterS());
    synchronized (breachedSinceUs) {
      return Optional.ofNullable(
              breachedSinceUs.compute(
                  id,
                  (_, sinceUs) ->
                      switch (verdict) {
                        case KEEPS -> null;
                        case UNDECIDED ->
                            sinceUs != null && sinceUs <= confirmedUs ? sinceUs : null;
                        case BREACHES -> Objects.requireNonNullElse(sinceUs, nowUs);
                      }))
          .filter(sinceUs -> sinceUs <= confirmedUs)
          .map(Micros::toInstant);
    }
  }

  /** Returns when a proposal was agreed. Its signer could have given the AFFIRM a later time. */
  private long agreedUs(Proposal agreed) {
    var affirm = agreed.affirm().orElseThrow();
    OptionalLong index = context.view().indexOf(affirm.statement());
    return index.isEmpty()
        ? affirm.timeUs()
        : context
            .view()
            .receivedAt(index.getAsLong())
            .map(each -> Math.min(affirm.timeUs(), Micros.fromInstant(each)))
            .orElse(affirm.timeUs());
  }

  private Verdict judge(
      Track track, Arrangement arrangement, EntityId flight, Tolerance tolerance, long nowUs) {
    Circle place = arrangement.region().place();
    long depthMm = depthMm(track, place);
    if (depthMm < 0 || track.onGround()) {
      return Verdict.KEEPS;
    }
    Verdict inPlace =
        switch (arrangement.method()) {
          case Arrangement.InWords _ -> Verdict.KEEPS;
          case Arrangement.Sequential(EntityId first, long leftByUs, long notBeforeUs) ->
              judgeExcess(
                  first.equals(flight) ? nowUs - leftByUs : notBeforeUs - nowUs,
                  tolerance.timeUs());
          case Arrangement.Vertical(EntityId upper, Level above, Level below) ->
              upper.equals(flight)
                  ? judgeLevel(track, above, 1, place, tolerance)
                  : judgeLevel(track, below, -1, place, tolerance);
        };
    return inPlace == Verdict.BREACHES && depthMm <= tolerance.horizontalMm()
        ? Verdict.UNDECIDED
        : inPlace;
  }

  /**
   * Compares a track with a level.
   *
   * @param side 1 if the aircraft must stay at or above the level, and -1 if at or below it
   */
  private Verdict judgeLevel(
      Track track, Level level, int side, Circle place, Tolerance tolerance) {
    Integer same = level.isAboveSea() ? track.geometricFt() : track.pressureFt();
    Integer other = level.isAboveSea() ? track.pressureFt() : track.geometricFt();
    long feet;
    long marginFeet;
    if (same != null && level.isAboveSea()) {
      var sea = context.surface().seaLevel(place);
      feet =
          same - 10 * (side > 0 ? sea.lowestMm() : sea.highestMm()) / Datum.TENTHS_OF_MM_PER_FOOT;
      marginFeet = context.config().terrain().allowanceFt();
    } else if (same != null) {
      feet = same;
      marginFeet = 0;
    } else if (other != null) {
      feet = other;
      marginFeet = context.terms().map(each -> each.separation().datumMarginFt()).orElse(0L);
    } else {
      return Verdict.UNDECIDED;
    }
    Verdict verdict =
        judgeExcess(side * (level.feet() - feet) - marginFeet, tolerance.verticalFeet());
    boolean isCorrecting =
        side * Objects.requireNonNullElse(track.climbFpm(), 0) >= CORRECTING_FPM_MIN;
    return verdict == Verdict.BREACHES && isCorrecting ? Verdict.UNDECIDED : verdict;
  }

  private static Verdict judgeExcess(long excess, long tolerance) {
    return excess <= 0 ? Verdict.KEEPS : excess <= tolerance ? Verdict.UNDECIDED : Verdict.BREACHES;
  }

  /** Returns how far inside a place a track is; the result is negative outside it. */
  private static long depthMm(Track track, Circle place) {
    var at = Objects.requireNonNull(track.place());
    return place.radiusMm()
        - place.centre().distanceMm(new Position(at.latNanodegrees(), at.lngNanodegrees()));
  }

  /** Returns the live tracks of a flight's leader and members that have a trusted position. */
  private List<Track> tracksOf(EntityId flight) {
    TrafficPicture picture = traffic.get();
    return picture.flights().statuses().stream()
        .filter(each -> each.notice().entity().equals(flight))
        .flatMap(each -> picture.flights().tracksOf(each).values().stream())
        .filter(each -> each.state() == Track.State.LIVE && each.place() != null)
        .filter(each -> !picture.scene().isDoubtful(each.id()))
        .toList();
  }
}
