package hotline.safetynet.flight;

import static hotline.airspace.Datum.TENTHS_OF_MM_PER_FOOT;
import static hotline.airspace.typed.TypedDistance.NAUTICAL_MILE_MM;

import hotline.airspace.Datum;
import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.airspace.conformance.Conformance;
import hotline.airspace.conformance.Fit;
import hotline.airspace.conformance.Sighting;
import hotline.line.body.NoticeState;
import hotline.safetynet.flight.FlightAircraft.Match;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the conformance of one of this party's notices over time. Used only by the traffic thread.
 */
final class WatchedNotice {
  private static final long MICROS_PER_SECOND = 1_000_000;

  /**
   * How long an aircraft that was off its time must be inside before that deviation has ended. A
   * late aircraft enters each volume of its route just before that volume ends, and then leaves it.
   */
  private static final long OFF_TIME_HOLD_US = 150 * MICROS_PER_SECOND;

  private Conformance conformanceChecker = new Conformance();
  private long noticeVersion;
  private String trackId = "";
  private long lastPositionTimeUs = Long.MIN_VALUE;
  private Conformance.@Nullable Verdict lastVerdict;
  private PlanAdherence state = PlanAdherence.NO_TRACK;
  private long stateSinceUs;

  // The start of the state as last reported, which a step of the clock must not make a new one.
  private long reportedSinceUs;
  private long reportedSinceUtcUs;

  /** Compares doubtful positions, separately, so that they never affect a proposal. */
  private Conformance doubtfulChecker = new Conformance();

  private long lastDoubtfulUs = Long.MIN_VALUE;
  private @Nullable Long seemsOutsideSinceUs;

  // An aircraft that is on its way to the volumes has not left them.
  private boolean wasInside;
  private boolean seemedInside;
  private boolean hasEntered;

  // The first field tells whether the aircraft of a broad flight reached its route before the route
  // was due to end, and the second whether it then left the route at its end. The time alone cannot
  // show that the route has been flown, because the aircraft may be late or off course.
  private boolean isOnRoute;
  private boolean hasFlownRoute;

  /** Whether that aircraft had come to the last point of its route when it was last inside. */
  private boolean isAtEnd;

  private @Nullable Deviation deviation;

  // The volumes whose time the aircraft has last missed, and when it did so.
  private List<Volume> missedVolumes = List.of();
  private long missedAtUs;

  /** Compares the aircraft of a broad flight with its blocks. It is created on first use. */
  private @Nullable WatchedNotice inBlocks;

  WatchedNotice(long nowUs) {
    stateSinceUs = nowUs;
  }

  /** The result of comparing an aircraft's latest position with the volumes of its notice. */
  private record Observation(
      PlanAdherence state,
      @Nullable Long sinceUs,
      Fit.@Nullable Outside fit,
      @Nullable Integer leavesInS) {
    static Observation ofState(PlanAdherence state) {
      return new Observation(state, null, null, null);
    }
  }

  /**
   * Compares the matched track with the notice's volumes, and returns whether and how the aircraft
   * conforms. The time must increase from call to call.
   */
  ConformanceStatus updateConformance(OwnNotice notice, Match match, FlightCheckContext check) {
    long nowUs = check.nowUs();
    Strip strip = match.strip();
    boolean isFirstUpdate = noticeVersion == 0;
    if (noticeVersion != notice.notice().version()
        || strip == null
        || !match.mayBeFlying()
        || (deviation != null && deviation.strip() != strip.number())) {
      wasInside = false;
      isOnRoute = false;
      forgetDoubtfulPositions();
    }
    if (noticeVersion != notice.notice().version()
        || !isSameAircraft(match.track())
        || state == PlanAdherence.DOUBTFUL) {
      noticeVersion = notice.notice().version();
      trackId = match.track() == null ? trackId : match.track().id();
      conformanceChecker = new Conformance();
      lastPositionTimeUs = Long.MIN_VALUE;
      lastVerdict = null;
    }
    Observation observation = compareTrackWithVolumes(notice, match, check);
    BroadPlan broad = notice.broad();
    if (broad != null && isFirstUpdate && strip != null) {
      // The history is lost in a restart. The aircraft is assumed to have been on its route if its
      // stored strip says that it flew this flight, and it is in no alarm.
      isOnRoute =
          notice.notice().state() == NoticeState.ACTIVATED
              && strip.flown().contains(notice.id())
              && strip.sinceUs() + check.clockOffsetUs() < broad.doneUs()
              && nowUs + check.clockOffsetUs() >= broad.earliestEndUs()
              && !check.isEndangered().test(strip);
      isAtEnd = isOnRoute;
    }
    boolean isOffDuty =
        broad != null && isBeforeOrAfterRoute(notice, broad, observation, match.track(), check);
    NoticeState asIfExact =
        proposeState(notice.notice().state(), observation, match, check.limits(), nowUs);
    NoticeState proposal =
        broad == null ? asIfExact : proposeFromBlocks(notice, broad, isOffDuty, match, check);
    boolean active = notice.isFlying() && !isOffDuty;
    boolean evaluated =
        observation.state == PlanAdherence.INSIDE
            || observation.state == PlanAdherence.LEAVING
            || observation.state == PlanAdherence.OUTSIDE;
    PlanAdherence latestVerdict =
        evaluated && !active ? PlanAdherence.NOT_ACTIVE : observation.state;
    if (latestVerdict != state) {
      // An aircraft in the state LEAVING is still inside its volumes, so a change between INSIDE
      // and LEAVING does not reset the time spent inside.
      if (!(isInside(latestVerdict) && isInside(state))) {
        stateSinceUs = nowUs;
      }
      state = latestVerdict;
    }
    long sinceUs = observation.sinceUs == null ? stateSinceUs : observation.sinceUs;
    if (sinceUs != reportedSinceUs) {
      reportedSinceUs = sinceUs;
      reportedSinceUtcUs = sinceUs + check.clockOffsetUs();
    }
    var status =
        new ConformanceStatus(
            notice.notice(),
            notice.flownBy(),
            match.track(),
            match.by(),
            match.several(),
            latestVerdict,
            reportedSinceUtcUs,
            observation.fit,
            observation.leavesInS,
            proposal,
            (evaluated || latestVerdict == PlanAdherence.NO_HEIGHT)
                && hasHeightDatumMismatch(notice, match.track()),
            broad != null);
    boolean isReportDue =
        asIfExact == NoticeState.NONCONFORMING || (proposal != null && proposal.isDeviating());
    deviation =
        strip == null
            ? null
            : new Deviation(
                strip.number(),
                isOffDuty
                    ? Deviation.Verdict.NONE
                    : judge(notice, observation, status.track(), isReportDue, check),
                status,
                "");
    return status;
  }

  /**
   * Returns whether the aircraft of a broad flight is outside its route only because the route has
   * not begun, or has been flown. An aircraft that stays in an area after its time, or flies on
   * instead of landing, has not completed its route.
   */
  private boolean isBeforeOrAfterRoute(
      OwnNotice notice,
      BroadPlan broad,
      Observation observation,
      @Nullable Track track,
      FlightCheckContext check) {
    if (isInside(observation.state)) {
      isOnRoute |= check.nowUs() + check.clockOffsetUs() < broad.doneUs();
      hasFlownRoute = false;
      // The volumes reach as far beyond the last point as they do to each side.
      isAtEnd = notice.endsNear(track, (isAtEnd ? 2 : 1) * GroundStop.RANGE_MM);
    }
    if (observation.state != PlanAdherence.OUTSIDE || observation.sinceUs == null) {
      return false;
    }
    boolean isRouteOver =
        observation.sinceUs + check.clockOffsetUs()
            >= (isAtEnd || notice.endsInArea() ? broad.earliestEndUs() : broad.doneUs());
    hasFlownRoute = isRouteOver && (hasFlownRoute || isOnRoute);
    isOnRoute = false;
    boolean lingers =
        notice.endsInArea()
            && observation.fit != null
            && observation.fit.horizontalMm() == 0
            && observation.fit.timeUs() > 0;
    return (!wasInside && check.nowUs() + check.clockOffsetUs() < broad.dueUs())
        || (hasFlownRoute && !lingers && !notice.endsWithLanding());
  }

  /**
   * Returns the state to propose for a broad flight. Other parties see when each state is reported,
   * so the activation depends only on the time, and only leaving the blocks counts as a deviation.
   */
  private @Nullable NoticeState proposeFromBlocks(
      OwnNotice notice, BroadPlan broad, boolean isOffDuty, Match match, FlightCheckContext check) {
    if (inBlocks == null) {
      inBlocks = new WatchedNotice(check.nowUs());
    }
    NoticeState ofBlocks =
        inBlocks.updateConformance(notice.asDeclared(broad), match, check).proposal();
    if (!notice.isFlying()) {
      return broad.isInPeriod(check.nowUs() + check.clockOffsetUs()) ? NoticeState.ACTIVATED : null;
    }
    return (isOffDuty && ofBlocks != NoticeState.ACTIVATED) ? null : ofBlocks;
  }

  /** Returns whether the aircraft has ever been seen inside the volumes. */
  boolean hasEntered() {
    return hasEntered;
  }

  /** Returns the result of the last update for the aircraft's strip, if it has one. */
  Optional<Deviation> deviation() {
    return Optional.ofNullable(deviation);
  }

  private Deviation.Verdict judge(
      OwnNotice notice,
      Observation observation,
      @Nullable Track track,
      boolean isReportDue,
      FlightCheckContext check) {
    wasInside |= isInside(observation.state);
    hasEntered |= wasInside;
    if (observation.state == PlanAdherence.DOUBTFUL && track != null) {
      compareDoubtfulPosition(notice, track, check);
    } else if (isInside(observation.state) || observation.state == PlanAdherence.OUTSIDE) {
      forgetDoubtfulPositions();
    }
    if (observation.state == PlanAdherence.OUTSIDE && isReportDue) {
      if (observation.fit != null && observation.fit.timeUs() != 0) {
        missedVolumes = notice.volumes();
        missedAtUs = check.nowUs();
      }
      return Deviation.Verdict.OUTSIDE;
    }
    if (isInside(observation.state)
        && !notice.notice().state().isDeviating()
        && check.nowUs() - missedAtUs < OFF_TIME_HOLD_US
        && missedVolumes.equals(notice.volumes())) {
      return Deviation.Verdict.UNDECIDED;
    }
    if (isInside(observation.state)
        || observation.state == PlanAdherence.ON_GROUND
        || observation.state == PlanAdherence.NO_VOLUMES
        || notice.notice().state().isDeviating()) {
      return Deviation.Verdict.NONE;
    }
    long latestUs = check.nowUs() - check.limits().afterS() * MICROS_PER_SECOND;
    if (observation.state == PlanAdherence.DOUBTFUL
        && seemsOutsideSinceUs != null
        && seemsOutsideSinceUs <= latestUs) {
      return Deviation.Verdict.SEEMS_OUTSIDE;
    }
    return observation.state == PlanAdherence.OUTSIDE
            && wasInside
            && observation.sinceUs != null
            && observation.sinceUs <= latestUs
        ? Deviation.Verdict.OUTSIDE_NOT_ACTIVE
        : Deviation.Verdict.UNDECIDED;
  }

  /** A position that is outside from the start of its doubt is announced by that doubt alone. */
  private void compareDoubtfulPosition(OwnNotice notice, Track track, FlightCheckContext check) {
    Place place = track.place();
    if (place != null && track.placeUs() > lastDoubtfulUs) {
      lastDoubtfulUs = track.placeUs();
      Conformance.Verdict verdict =
          doubtfulChecker.hear(
              toSighting(track, place),
              check.onTrackClock(notice.volumes()),
              check.toleranceFor(track),
              check.datumMarginFt());
      seemedInside |= !(verdict instanceof Conformance.Verdict.Outside);
      seemsOutsideSinceUs =
          seemedInside && verdict instanceof Conformance.Verdict.Outside outside
              ? outside.sinceUs()
              : null;
    }
  }

  private void forgetDoubtfulPositions() {
    if (lastDoubtfulUs != Long.MIN_VALUE) {
      doubtfulChecker = new Conformance();
      lastDoubtfulUs = Long.MIN_VALUE;
      seemsOutsideSinceUs = null;
      seemedInside = false;
    }
  }

  private static boolean hasHeightDatumMismatch(OwnNotice notice, @Nullable Track track) {
    if (track == null || (track.pressureFt() == null) == (track.geometricFt() == null)) {
      return false;
    }
    Datum reported = track.pressureFt() == null ? Datum.W84 : Datum.STANDARD_PRESSURE;
    return notice.volumes().stream().anyMatch(each -> each.heights().datum() != reported);
  }

  private static boolean isInside(PlanAdherence state) {
    return state == PlanAdherence.INSIDE || state == PlanAdherence.LEAVING;
  }

  /**
   * Returns whether the track is the same aircraft as before. A missing track does not count as a
   * change of aircraft.
   */
  private boolean isSameAircraft(@Nullable Track track) {
    return track == null || track.id().equals(trackId);
  }

  private Observation compareTrackWithVolumes(
      OwnNotice notice, Match match, FlightCheckContext check) {
    long nowUs = check.nowUs();
    Track matchedTrack = match.track();
    if (notice.volumes().isEmpty()) {
      return Observation.ofState(PlanAdherence.NO_VOLUMES);
    }
    Strip strip = match.strip();
    LastSeen seen = strip == null ? null : strip.seen();
    boolean isLive = matchedTrack != null && matchedTrack.state() == Track.State.LIVE;
    if (strip != null
        && strip.state() == Strip.State.LANDED
        && (isLive || strip.flown().contains(notice.id()))) {
      return Observation.ofState(PlanAdherence.ON_GROUND);
    }
    if (matchedTrack == null && seen != null && match.mayBeFlying()) {
      return new Observation(PlanAdherence.SILENT, seen.heardUs(), null, null);
    }
    if (matchedTrack == null) {
      return Observation.ofState(
          match.several() > 0 ? PlanAdherence.SEVERAL_TRACKS : PlanAdherence.NO_TRACK);
    }
    if (matchedTrack.state() != Track.State.LIVE || matchedTrack.place() == null) {
      return new Observation(
          PlanAdherence.SILENT,
          matchedTrack.place() == null ? matchedTrack.lastUs() : matchedTrack.placeUs(),
          null,
          null);
    }
    if (matchedTrack.onGround() || (strip != null && strip.state() == Strip.State.EXPECTED)) {
      return Observation.ofState(PlanAdherence.ON_GROUND);
    }
    if (matchedTrack.isDoubtful()) {
      return Observation.ofState(PlanAdherence.DOUBTFUL);
    }
    Conformance.Verdict latestVerdict = lastVerdict;
    if (latestVerdict == null || matchedTrack.placeUs() > lastPositionTimeUs) {
      lastPositionTimeUs = matchedTrack.placeUs();
      latestVerdict =
          conformanceChecker.hear(
              toSighting(matchedTrack, matchedTrack.place()),
              check.onTrackClock(notice.volumes()),
              check.toleranceFor(matchedTrack),
              check.datumMarginFt());
      lastVerdict = latestVerdict;
    }
    // A deviation remains known between the reports of a slow feed, but conformance does not.
    if (matchedTrack.isTooOldToPredict(nowUs)
        && !(latestVerdict instanceof Conformance.Verdict.Outside)) {
      return new Observation(PlanAdherence.SILENT, matchedTrack.placeUs(), null, null);
    }
    return switch (latestVerdict) {
      case Conformance.Verdict.Inside(Fit fit) ->
          new Observation(
              PlanAdherence.INSIDE, null, fit instanceof Fit.Outside out ? out : null, null);
      case Conformance.Verdict.Leaving(Fit fit, int inS) ->
          new Observation(
              PlanAdherence.LEAVING,
              null,
              fit instanceof Fit.Outside out ? out : null,
              (int) Math.max(0, inS - (nowUs - lastPositionTimeUs) / MICROS_PER_SECOND));
      case Conformance.Verdict.Outside(Fit.Outside fit, long since) ->
          new Observation(PlanAdherence.OUTSIDE, since, fit, null);
      case Conformance.Verdict.NoHeight _ -> Observation.ofState(PlanAdherence.NO_HEIGHT);
    };
  }

  private static Sighting toSighting(Track track, Place place) {
    Integer speed = track.speedMilliknots();
    Integer heading = track.trackMillidegrees();
    Integer climb = track.climbFpm();
    Integer geometric = track.geometricFt();
    boolean hasValidMotion =
        speed != null
            && heading != null
            && speed >= 0
            && speed * NAUTICAL_MILE_MM / 3_600_000 <= Sighting.Motion.SPEED_MAX
            && (climb == null || Math.abs(climb) <= Sighting.Motion.CLIMB_MAX);
    return new Sighting(
        track.placeUs(),
        new Position(place.latNanodegrees(), place.lngNanodegrees()),
        track.pressureFt() == null ? null : (long) track.pressureFt(),
        geometric == null ? null : geometric * TENTHS_OF_MM_PER_FOOT / 10,
        hasValidMotion && speed != null && heading != null
            ? new Sighting.Motion(
                speed * NAUTICAL_MILE_MM / 3_600_000, heading, climb == null ? 0 : climb)
            : null);
  }

  /**
   * Returns the new notice state to propose to the officer, or null if no change is needed. The
   * proposal is CONTINGENT if the aircraft is missing or stays outside its volumes, NONCONFORMING
   * if it has been outside for the configured time, and ACTIVATED if it is inside.
   */
  private @Nullable NoticeState proposeState(
      NoticeState noticeState,
      Observation observation,
      Match match,
      ConformanceLimits config,
      long nowUs) {
    boolean flying =
        noticeState == NoticeState.ACTIVATED || noticeState == NoticeState.NONCONFORMING;
    if (observation.state == PlanAdherence.SILENT) {
      return flying && match.strip() != null && match.strip().isMissing()
          ? NoticeState.CONTINGENT
          : null;
    }
    if (observation.state == PlanAdherence.OUTSIDE && observation.sinceUs != null) {
      long outsideUs = nowUs - observation.sinceUs;
      if (noticeState == NoticeState.ACTIVATED
          && outsideUs >= config.afterS() * MICROS_PER_SECOND) {
        return NoticeState.NONCONFORMING;
      }
      return noticeState == NoticeState.NONCONFORMING
              && outsideUs >= config.contingentS() * MICROS_PER_SECOND
          ? NoticeState.CONTINGENT
          : null;
    }
    boolean shouldActivate =
        isInside(observation.state)
            && (noticeState == NoticeState.ACCEPTED
                || (noticeState == NoticeState.NONCONFORMING
                    && nowUs - stateSinceUs >= config.afterS() * MICROS_PER_SECOND));
    return shouldActivate ? NoticeState.ACTIVATED : null;
  }
}
