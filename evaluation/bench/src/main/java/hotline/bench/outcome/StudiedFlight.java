package hotline.bench.outcome;

import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.planner.Displacement;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * One flight of a day, as it stands in one arm of the study.
 *
 * @param flown how it will be flown without advice
 * @param airspace what is declared for it; {@link FlightAirspace#UNKNOWN} if nothing is
 * @param moved the sum of the moves that count towards the terms' limits
 * @param waitedS how long it has waited for its take-off after it was ready
 */
record StudiedFlight(
    Draw draw, FlownPath flown, FlightAirspace airspace, Displacement moved, long waitedS) {
  /**
   * What has been drawn for a flight, which is the same in every arm.
   *
   * @param address its transponder address, which is unique within the day
   * @param lateMinutes the delay that the officer learns at the take-off
   * @param lateSeconds the rest of the delay, on which no officer acts. Without a drift, it is from
   *     -30 to 29.
   * @param pair the number of the drawn near collision to which it belongs, or -1
   */
  record Draw(
      RecordedFlight recorded,
      int address,
      boolean isNorth,
      Conduct conduct,
      long takeOffS,
      int lateMinutes,
      int lateSeconds,
      int pair) {
    /** Returns the flight as it is flown without a line. */
    FlownPath path() {
      return recorded.path().delayed(takeOffS);
    }

    /** Returns this flight with the same plan and path, of whose delay a drift is a part. */
    Draw withDrift() {
      int minutes = conduct.driftMinutes();
      return new Draw(
          recorded,
          address,
          isNorth,
          conduct,
          takeOffS,
          lateMinutes - minutes,
          lateSeconds + 60 * minutes,
          pair);
    }

    int lateS() {
      return 60 * lateMinutes + lateSeconds;
    }

    /** Returns the route of this flight, or of a variant of it, at the planned time. */
    FlownRoute plannedRouteOf(RecordedFlight variant) {
      return atPlannedTime(variant.route());
    }

    FlownRoute atPlannedTime(FlownRoute route) {
      return route.shifted((takeOffS - lateS() - SortiePlan.START_S) * 1_000_000).orElseThrow();
    }

    /** Returns whether the flight has not been timed for a near collision. */
    boolean isOrdinary() {
      return pair < 0;
    }
  }

  /**
   * How a flight and its officer behave.
   *
   * @param acceptsAnswers whether its officer accepts the answers of <em>Ready</em>, the offer for
   *     a late flight, and the moves after the day has begun. One draw decides all of them.
   * @param levelLot a number from 0 to 1. The flight keeps its party's levels if the share of such
   *     flights exceeds it.
   * @param driftMinutes the time that it loses unnoticed, in the arm in which flights drift
   */
  record Conduct(boolean isDeclared, boolean acceptsAnswers, double levelLot, int driftMinutes) {
    boolean keepsLevelsUnder(Arm.Procedure procedure) {
      return levelLot < procedure.levelKeepingShare();
    }
  }

  StudiedFlight(Draw draw) {
    this(draw, draw.path(), FlightAirspace.UNKNOWN, Displacement.NONE, 0);
  }

  StudiedFlight with(FlightAirspace next) {
    return new StudiedFlight(draw, flown, next, moved, waitedS);
  }

  StudiedFlight along(FlownPath next) {
    return new StudiedFlight(draw, next, airspace, moved, waitedS);
  }

  StudiedFlight delayed(long byS) {
    return along(flown.delayed(byS));
  }

  StudiedFlight waiting(long forS) {
    return new StudiedFlight(draw, flown.delayed(forS), airspace, moved, waitedS + forS);
  }

  /** Returns the flight after a move. An airborne pilot begins it at the given time. */
  StudiedFlight after(Displacement move, FlightAirspace next, long fromS) {
    return new StudiedFlight(
        draw,
        flown.delayed(move.us() / 1_000_000).raised((double) move.feet(), fromS),
        next,
        moved.plus(move),
        waitedS);
  }

  boolean isDeclared() {
    return !airspace.declared().isEmpty();
  }

  boolean acceptsAnswers() {
    return draw.conduct().acceptsAnswers();
  }

  /** Returns the time of the take-off without the seconds, on which no plan may depend. */
  long readyS() {
    return flown.startS - draw.lateSeconds();
  }

  boolean changesLevel() {
    return !flown.hasHeightsOf(draw.recorded().path());
  }

  boolean changesTime() {
    return flown.startS != draw.takeOffS();
  }

  boolean isNorth() {
    return draw.isNorth();
  }

  String party() {
    return isNorth() ? "north" : "south";
  }

  String address() {
    return HexFormat.of().toHexDigits(draw.address(), 6);
  }

  NoticeRef ref() {
    return new NoticeRef(
        new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(draw.address()).array()), 1);
  }
}
