package hotline.simulator.sky;

import hotline.api.request.NoticeRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A sortie of the {@link DenseSlice}. Its pilot steers for each point in turn, and flies moves and
 * waits, but neither arrangements nor avoiding action.
 */
final class DenseFlight extends WorkedFlight {
  static final int GROUND_FT = 1_000;

  private static final int STEPS_PER_S = 5;
  private static final double STEP_S = 1.0 / STEPS_PER_S;

  /** A place in NM east and north of 35N 40E. */
  record Spot(double x, double y) {
    double lat() {
      return 35 + y / 60;
    }

    double lng() {
      return 40 + x / 60 / StrictMath.cos(Math.toRadians(35));
    }

    String typed() {
      return String.format(Locale.ROOT, "%.4fN %.4fE", lat(), lng());
    }
  }

  /** A leg. A stay at its end has a band of 1,000 ft above the given level. */
  record Leg(Spot to, int feet, int stayMinutes, int radiusNm) {}

  /** The cruising speed, and the slowest rates that are declared. */
  record Performance(int knots, int climbFpm, int descentFpm) {}

  /** How a sortie departs from the ordinary. */
  enum Habit {
    /** It begins and ends in the air. */
    STAYS_IN_THE_AIR,
    /** The other party's feed does not show it. */
    HIDDEN,
    LANDS_OUT_OF_COVER,
    RETURNS_EARLY,
    CUTS_FIRST_CORNER,
    CUTS_LAST_CORNER,
    DRIFTS,
    LEAVES_ITS_LEVELS,
    AVOIDS_WEATHER
  }

  private enum Phase {
    ROLLING,
    FLYING,
    DOWN
  }

  private final Performance type;
  private final List<Leg> legs;
  private final Spot origin;
  private final Set<Habit> habits = EnumSet.noneOf(Habit.class);
  private Phase phase = Phase.ROLLING;
  private int legIndex;
  private int steps;
  private double x;
  private double y;
  private double track;
  private double knots;
  private double feet = GROUND_FT;
  private double climbFpm;
  private double driftNm;
  private double airborneS;

  // These are NaN until their event has occurred, so that every comparison with them is false.
  private double stayStartS = Double.NaN;
  private double stayEndS = Double.NaN;
  private double correctedS = Double.NaN;
  private double weatherTrack = Double.NaN;

  DenseFlight(
      String party, String callsign, Style style, Performance type, Spot origin, List<Leg> legs) {
    super(party, callsign, "patrol", style);
    this.type = type;
    this.legs = legs;
    this.origin = origin;
    x = origin.x;
    y = origin.y;
    track = bearingTo(legs.getFirst().to);
  }

  void has(Habit... added) {
    habits.addAll(List.of(added));
  }

  @Override
  String route() {
    boolean lands = !habits.contains(Habit.STAYS_IN_THE_AIR);
    var text = new StringBuilder(origin.typed());
    text.append(lands ? " [take off " + GROUND_FT + " ft, " : " [")
        .append(type.knots + " kt, climb " + type.climbFpm + " ft/min, ")
        .append("descent " + type.descentFpm + " ft/min]");
    for (Leg each : legs) {
      text.append(" to " + each.to.typed() + " [")
          .append(each.feet < 5_000 ? each.feet + " ft AMSL" : "FL" + levelOf(each.feet));
      if (each.stayMinutes > 0) {
        text.append("-" + levelOf(each.feet + 1_000))
            .append(", stay " + each.stayMinutes + " min, " + each.radiusNm + " NM");
      } else if (lands && each.equals(legs.getLast())) {
        text.append(", land " + GROUND_FT + " ft");
      }
      text.append(']');
    }
    return text.toString();
  }

  /** Returns the request that declares a scramble to the place and level of the first leg. */
  NoticeRequest.Scramble asScramble(long strip) {
    Leg first = legs.getFirst();
    return new NoticeRequest.Scramble(strip, first.to.typed(), "FL" + levelOf(first.feet), null);
  }

  private static String levelOf(int feet) {
    return String.format(Locale.ROOT, "%03d", feet / 100);
  }

  @Override
  @Nullable Fix flyUntil(int second) {
    if (leftS == null) {
      return null;
    }
    for (; steps < (second - leftS) * STEPS_PER_S; steps++) {
      step(leftS + steps * STEP_S);
    }
    int reportsForS = habits.contains(Habit.STAYS_IN_THE_AIR) ? -1 : TAXI_S;
    var here = new Spot(x, y);
    return steps == 0 || (landedS != null && second > landedS + reportsForS)
        ? null
        : new Fix(here.lat(), here.lng(), feet, knots, track, climbFpm);
  }

  private void step(double nowS) {
    switch (phase) {
      case ROLLING -> {
        boolean isInTheAir = habits.contains(Habit.STAYS_IN_THE_AIR);
        knots = isInTheAir ? type.knots : knots + 7 * STEP_S;
        feet = isInTheAir ? legs.getFirst().feet + raisedFt : GROUND_FT;
        phase = knots >= slowestKnots() ? Phase.FLYING : Phase.ROLLING;
        airborneS = nowS;
      }
      case FLYING -> fly(nowS);
      case DOWN -> knots = Math.max(0, knots - 6 * STEP_S);
    }
    x += StrictMath.sin(Math.toRadians(track)) * knots * STEP_S / 3_600;
    y += StrictMath.cos(Math.toRadians(track)) * knots * STEP_S / 3_600;
  }

  private double slowestKnots() {
    return type.knots <= 130 ? 40 : type.knots <= 150 ? 80 : 140;
  }

  private void fly(double nowS) {
    Leg leg = legs.get(legIndex);
    var target = new Spot(leg.to.x, leg.to.y - driftNm);
    double farNm = Math.hypot(target.x - x, target.y - y);
    double goal = bearingTo(target);
    double level = leg.feet + raisedFt;
    double goalKnots = type.knots;
    double descentFpm = type.descentFpm;
    if ((habits.contains(Habit.CUTS_FIRST_CORNER) && legIndex == 0 && nowS > airborneS + 45)
        || (habits.contains(Habit.CUTS_LAST_CORNER) && legIndex == 1)) {
      legIndex++;
    } else if (leg.stayMinutes > 0) {
      goal += orbit(leg, farNm, nowS);
      if (habits.contains(Habit.LEAVES_ITS_LEVELS)) {
        level += nowS > stayStartS + 180 && !isCorrectedAt(nowS) ? 2_000 : 1_000;
      }
    } else if (legIndex < legs.size() - 1) {
      legIndex += farNm < type.knots / 300.0 ? 1 : 0;
    } else if (habits.contains(Habit.STAYS_IN_THE_AIR) ? farNm < 1 : isAtTouchDown(farNm)) {
      phase = Phase.DOWN;
      landedS = (int) nowS;
      feet = GROUND_FT;
      climbFpm = 0;
      return;
    } else if (!habits.contains(Habit.STAYS_IN_THE_AIR)) {
      double finalNm = Math.max(0, farNm - 0.5);
      double slowest = slowestKnots();
      boolean isLinedUp = farNm > 3 || Math.abs(Math.IEEEremainder(goal - track, 360)) < 40;
      goalKnots =
          isLinedUp
              ? Math.min(goalKnots, Math.sqrt(slowest * slowest + finalNm * 36_000))
              : slowest;
      level = Math.min(level, GROUND_FT + finalNm * descentFpm * 60 / type.knots);
      descentFpm *= 1.4;
    }
    if (habits.contains(Habit.AVOIDS_WEATHER) && nowS > airborneS + 150) {
      weatherTrack = Double.isNaN(weatherTrack) ? goal + 45 : weatherTrack;
      if (nowS < airborneS + 250) {
        goal = weatherTrack;
      } else {
        legIndex = legs.size() - 1;
      }
    }
    double turn = (type.knots == 320 ? 3 : 5) * STEP_S;
    track = (track + 360 + Math.clamp(Math.IEEEremainder(goal - track, 360), -turn, turn)) % 360;
    knots += Math.clamp(goalKnots - knots, -6 * STEP_S, 7 * STEP_S);
    double wantedFpm = Math.clamp((level - feet) * 15, -descentFpm, 1.15 * type.climbFpm);
    climbFpm += Math.clamp(wantedFpm - climbFpm, -900 * STEP_S, 900 * STEP_S);
    feet = Math.max(GROUND_FT, feet + climbFpm * STEP_S / 60);
  }

  private boolean isAtTouchDown(double farNm) {
    return farNm < 0.4 && feet < GROUND_FT + 300;
  }

  /** Continues a stay, and returns the angle between its centre and the course to steer. */
  private double orbit(Leg leg, double farNm, double nowS) {
    double ringNm = 0.7 * leg.radiusNm;
    if (Double.isNaN(stayStartS)) {
      if (farNm >= ringNm + 1) {
        return 0;
      }
      stayStartS = nowS;
      stayEndS = nowS + farNm / type.knots * 3_600 + 60 * leg.stayMinutes;
    }
    if (habits.contains(Habit.DRIFTS) && nowS > stayStartS + 60) {
      driftNm = Math.clamp(driftNm + (isCorrectedAt(nowS) ? -STEP_S / 30 : STEP_S / 40), 0, 10);
    }
    legIndex += nowS >= stayEndS ? 1 : 0;
    return Math.clamp((farNm - ringNm) * 45 + 12, -60, 80) - 90;
  }

  private boolean isCorrectedAt(double nowS) {
    return nowS > correctedS;
  }

  private double bearingTo(Spot target) {
    return (Math.toDegrees(StrictMath.atan2(target.x - x, target.y - y)) + 360) % 360;
  }

  @Override
  boolean isAirborne() {
    return phase == Phase.FLYING;
  }

  /** Below 500 ft, only the aircraft's own party sees it. */
  @Override
  boolean isSeenBy(String observer, int second) {
    boolean isLow = feet < GROUND_FT + 500;
    return observer.equals(party)
        ? !(isLow && habits.contains(Habit.LANDS_OUT_OF_COVER) && second > airborneS + 120)
        : !isLow && !habits.contains(Habit.HIDDEN);
  }

  @Override
  boolean asksToReturn(int second) {
    boolean asks = second > stayStartS + 150 && habits.remove(Habit.RETURNS_EARLY);
    stayEndS = asks ? second + 20 : stayEndS;
    return asks;
  }

  @Override
  void correct(int second) {
    if (Double.isNaN(correctedS) && second > stayStartS + 60) {
      correctedS = second + 60;
    }
  }
}
