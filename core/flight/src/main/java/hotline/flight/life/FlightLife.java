package hotline.flight.life;

import hotline.flight.life.FlightEvidence.Aircraft;
import hotline.flight.life.FlightEvidence.Report;
import hotline.flight.life.FlightFact.AmendedAutomatically;
import hotline.flight.life.FlightFact.DidNotTakeOff;
import hotline.flight.life.FlightFact.FoundReady;
import hotline.flight.life.FlightFact.LandingSeen;
import hotline.flight.life.FlightFact.LeftRoute;
import hotline.flight.life.FlightFact.OnGroundPress;
import hotline.flight.life.FlightFact.Press;
import hotline.flight.life.FlightFact.RealTimeDeclared;
import hotline.flight.life.FlightFact.ReleaseAccepted;
import hotline.flight.life.FlightFact.Retracted;
import hotline.flight.life.FlightFact.Seen;
import hotline.flight.life.FlightFact.TimeUnknown;
import hotline.flight.life.FlightFact.TookOff;
import hotline.flight.life.FlightFact.WaitAccepted;
import hotline.flight.life.FlightPhase.Airborne;
import hotline.flight.life.FlightPhase.Doubt;
import hotline.flight.life.FlightPhase.Landed;
import hotline.flight.life.FlightPhase.MayBeAirborne;
import hotline.flight.life.FlightPhase.OnGround;
import hotline.flight.life.FlightPhase.Releasing;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The state that results from the facts about one flight. It is stored as JSON, so the names of its
 * components must not change.
 *
 * @param press the latest report about the take-off that is still in effect, or null
 * @param departureVersion the latest version that was declared for a wait or a take-off, or 0
 * @param owesAmendment whether the record may lack the times that follow from that press
 * @param seen the latest measurement of a track on the route, or null
 * @param automaticAmendments how often the node has amended the flight by itself
 */
public record FlightLife(
    @Nullable Press press,
    long departureVersion,
    boolean owesAmendment,
    @Nullable Seen seen,
    Tracking tracking,
    int automaticAmendments) {

  /** The life of a flight to which nothing has happened. */
  public static final FlightLife NEW = new FlightLife(null, 0, false, null, Tracking.NONE, 0);

  /**
   * How long before its end a wait counts as over. If an officer presses <i>Ready</i> within this
   * time, no reminder follows, and an aircraft that leaves within it does not contradict the wait.
   */
  private static final long WAIT_LEAD_US = 60_000_000;

  /** The largest difference at which an observed take-off agrees with a reported one. */
  private static final long AGREEING_US = 300_000_000;

  /** What has become of the track that was last {@link Seen}. */
  public enum Tracking {
    NONE,
    ON_ROUTE,
    OFF_ROUTE,
    LANDED
  }

  /** Returns this life after a further fact. */
  public FlightLife after(FlightFact fact) {
    return switch (fact) {
      case FoundReady ready -> withPress(pressAfter(ready), departureVersion, owesAmendment);
      case WaitAccepted wait -> withPress(wait, wait.version(), false);
      case ReleaseAccepted release -> withPress(release, release.version(), false);
      case DidNotTakeOff denial -> withPress(denial, departureVersion, false);
      case Retracted retraction -> withPress(retraction, departureVersion, false);
      case TookOff takeOff -> withPress(takeOff, departureVersion, takeOff.isCertain());
      case TimeUnknown unknown -> withPress(unknown, departureVersion, true);
      case RealTimeDeclared _ -> withPress(press, departureVersion, false);
      case Seen next -> withTrack(next, Tracking.ON_ROUTE);
      case LeftRoute _ ->
          tracking == Tracking.ON_ROUTE ? withTrack(seen, Tracking.OFF_ROUTE) : this;
      case LandingSeen _ -> seen == null ? this : withTrack(seen, Tracking.LANDED);
      case AmendedAutomatically _ ->
          new FlightLife(
              press, departureVersion, owesAmendment, seen, tracking, automaticAmendments + 1);
    };
  }

  /** <i>Ready</i> is only a question, so it never takes back a take-off or an accepted option. */
  private Press pressAfter(FoundReady ready) {
    return switch (press) {
      case null -> ready;
      case FoundReady _ -> ready;
      case DidNotTakeOff _ -> new DidNotTakeOff(ready.madeUs());
      case WaitAccepted wait ->
          wait.takeOffUs() <= ready.madeUs() + WAIT_LEAD_US
              ? new DidNotTakeOff(ready.madeUs())
              : wait;
      case ReleaseAccepted _, TookOff _, TimeUnknown _, Retracted _ -> press;
    };
  }

  /** Returns this life with the press of an earlier one, after an amendment has been refused. */
  public FlightLife withPressOf(FlightLife earlier) {
    return withPress(earlier.press, earlier.departureVersion, earlier.owesAmendment);
  }

  private FlightLife withPress(@Nullable Press next, long version, boolean owes) {
    return new FlightLife(next, version, owes, seen, tracking, automaticAmendments);
  }

  private FlightLife withTrack(@Nullable Seen next, Tracking state) {
    return new FlightLife(press, departureVersion, owesAmendment, next, state, automaticAmendments);
  }

  /** Returns whether an officer or a program has stated when the aircraft took off. */
  public boolean hasCertainTakeOff() {
    return press instanceof TookOff takeOff && takeOff.isCertain();
  }

  /**
   * Returns whether a press or a track suggests that the aircraft has left. Unlike the phase, this
   * does not depend on the flight's route, which may have expired.
   */
  public boolean hasSignOfTakeOff() {
    return seen != null
        || switch (press) {
          case null -> false;
          case FoundReady _, WaitAccepted _, DidNotTakeOff _ -> false;
          case ReleaseAccepted _, TookOff _, TimeUnknown _, Retracted _ -> true;
        };
  }

  /** Returns the phase. Evidence that the aircraft has left overrides every earlier press. */
  public FlightPhase phase(FlightEvidence known) {
    boolean isTracked = tracking == Tracking.ON_ROUTE || tracking == Tracking.LANDED;
    boolean isTrackDenied = seen != null && saysOnGroundSince(seen.sinceUs());
    if ((isTracked && !isTrackDenied) || hasLeftByReport(known)) {
      return tracking == Tracking.LANDED && !isTrackDenied && known.aircraft() != Aircraft.FLYING
          ? new Landed()
          : new Airborne();
    }
    if (tracking == Tracking.ON_ROUTE) {
      return new MayBeAirborne(Doubt.CONTRADICTED);
    }
    if (press instanceof Retracted) {
      return new MayBeAirborne(Doubt.RETRACTED);
    }
    if (known.aircraft() == Aircraft.FLYING
        || (seen != null && !isTrackDenied)
        || (known.aircraft() == Aircraft.HAS_FLOWN && !(press instanceof OnGroundPress))) {
      return new MayBeAirborne(Doubt.OFF_ROUTE);
    }
    if (known.recoveredUs() >= 0 && !saysOnGroundSince(known.recoveredUs() + 1)) {
      return new MayBeAirborne(Doubt.DATA_LOST);
    }
    if (press instanceof WaitAccepted wait && wait.takeOffUs() == known.plannedUs()) {
      return new OnGround(OptionalLong.of(wait.takeOffUs()));
    }
    if (isReleased(known) && !known.isBroad()) {
      return new Releasing();
    }
    // The blocks say nothing about the aircraft, which can leave without any further press.
    return known.isBroad() && known.report() != Report.NONE && known.nowUs() >= known.plannedUs()
        ? new MayBeAirborne(Doubt.BLOCKS_ACTIVE)
        : new OnGround(OptionalLong.empty());
  }

  /** Returns whether a press or the record says that the aircraft has left. */
  private boolean hasLeftByReport(FlightEvidence known) {
    if (press instanceof TookOff
        || press instanceof TimeUnknown
        || known.report() == Report.DEVIATING) {
      return true;
    }
    return known.isBroad()
        ? isReleased(known)
        : known.report() == Report.ACTIVATED
            && !(press instanceof Retracted)
            && (press instanceof FoundReady || !saysOnGroundSince(Math.max(1, known.reportedUs())));
  }

  private boolean isReleased(FlightEvidence known) {
    return press instanceof ReleaseAccepted release
        && release.takeOffUs() == known.plannedUs()
        && (known.isBroad() || release.version() == known.version());
  }

  private boolean saysOnGroundSince(long sinceUs) {
    return press instanceof OnGroundPress && press.madeUs() >= sinceUs;
  }

  /**
   * Returns whether a track has left the flight's base, and contradicts no press. Only such a track
   * may change what is declared, because a call sign can be forged.
   */
  public boolean mayFollow(Seen track) {
    long sinceUs = track.sinceUs();
    return track.leftBase()
        && switch (press) {
          case null -> true;
          // After an uncertain report, the aircraft may have taxied or waited for any time.
          case TookOff takeOff ->
              sinceUs >= takeOff.atUs() - AGREEING_US
                  && (sinceUs <= takeOff.atUs() + AGREEING_US || !takeOff.isCertain());
          case TimeUnknown unknown -> sinceUs <= unknown.madeUs() + AGREEING_US;
          case WaitAccepted wait ->
              wait.madeUs() < sinceUs && sinceUs >= wait.takeOffUs() - WAIT_LEAD_US;
          case FoundReady _, ReleaseAccepted _, DidNotTakeOff _, Retracted _ ->
              press.madeUs() < sinceUs;
        };
  }
}
