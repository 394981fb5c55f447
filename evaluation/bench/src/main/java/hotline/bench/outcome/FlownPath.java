package hotline.bench.outcome;

import hotline.airspace.Position;
import java.util.Arrays;

/**
 * Where an aircraft truly is in each second of its flight. The geometry uses nothing of the
 * product. Times are in seconds since 1970 UTC. Instances are immutable.
 */
final class FlownPath {
  /** The result of {@link #entryS} for paths that stay apart. */
  static final long NEVER = Long.MAX_VALUE;

  static final double METRES_PER_DEGREE = 111_200;
  static final double SPEED_MAX_MPS = 330;
  private static final double GRAVITY_MPS2 = 9.81;
  private static final int PREDICTED_S = 75;

  /** The distances within which two aircraft pass. */
  record Box(double metres, double feet) {
    static final Box NEAR_COLLISION = new Box(152.4, 100);

    /** A pass within three times the distances of a near collision. */
    static final Box NEAR_PASS = NEAR_COLLISION.times(3);

    /** The default minima, less the jitter of two recorded heights. */
    static final Box MINIMA = new Box(9_260, 900);

    Box times(double factor) {
      return new Box(factor * metres, factor * feet);
    }
  }

  final long startS;
  private final double[] lat;
  private final double[] lng;
  private final double[] feet;
  private final double metresPerDegreeEast;
  private final double lowestFt;
  final double highestFt;

  FlownPath(long startS, double[] lat, double[] lng, double[] feet) {
    this.startS = startS;
    this.lat = lat;
    this.lng = lng;
    this.feet = feet;
    metresPerDegreeEast = metresPerDegreeEastAt(lat.length / 2);
    lowestFt = Arrays.stream(feet).min().orElseThrow();
    highestFt = Arrays.stream(feet).max().orElseThrow();
  }

  private FlownPath(long startS, FlownPath other) {
    this.startS = startS;
    lat = other.lat;
    lng = other.lng;
    feet = other.feet;
    metresPerDegreeEast = other.metresPerDegreeEast;
    lowestFt = other.lowestFt;
    highestFt = other.highestFt;
  }

  long endS() {
    return startS + lat.length - 1;
  }

  /** Returns whether the aircraft flies from this second to the next. */
  boolean isFlying(long atS) {
    return startS <= atS && atS < endS();
  }

  Position positionAt(long atS, double eastM, double northM) {
    int i = (int) (atS - startS);
    return Position.ofDegrees(
        lat[i] + northM / METRES_PER_DEGREE, lng[i] + eastM / metresPerDegreeEastAt(i));
  }

  double feetAt(long atS) {
    return feet[(int) (atS - startS)];
  }

  boolean hasHeightsOf(FlownPath other) {
    return Arrays.equals(feet, other.feet);
  }

  /** Returns whether the height has changed by less than 200 ft in the last half minute. */
  boolean isLevelAt(long atS) {
    return Math.abs(feetAt(atS) - feetAt(atS - 30)) < 200;
  }

  double speedMpsAt(long atS) {
    int i = (int) (atS - startS);
    return Math.hypot(eastMps(i), northMps(i));
  }

  double trackDegreesAt(long atS) {
    int i = (int) (atS - startS);
    return Math.toDegrees(Math.atan2(eastMps(i), northMps(i)));
  }

  private double eastMps(int i) {
    return (lng[i + 1] - lng[i]) * metresPerDegreeEastAt(i);
  }

  private double northMps(int i) {
    return (lat[i + 1] - lat[i]) * METRES_PER_DEGREE;
  }

  private double metresPerDegreeEastAt(int i) {
    return METRES_PER_DEGREE * Math.cos(Math.toRadians(lat[i]));
  }

  FlownPath delayed(long byS) {
    return new FlownPath(startS + byS, this);
  }

  /**
   * Returns this path at another level, which is reached at once if the change precedes it. In
   * flight, the change uses only the part of the usual rate that the recorded one leaves.
   */
  FlownPath raised(double byFt, long fromS) {
    double[] next = feet.clone();
    double reachedFt = fromS < startS ? Math.abs(byFt) : 0;
    for (int i = 0; i < next.length; i++) {
      if (i > 0 && startS + i > fromS) {
        double recordedFt = Math.signum(byFt) * (feet[i] - feet[i - 1]);
        reachedFt += Math.clamp(Premises.CLIMB_FT_PER_S - recordedFt, 0, Premises.CLIMB_FT_PER_S);
      }
      next[i] += Math.clamp(byFt, -reachedFt, reachedFt);
    }
    return new FlownPath(startS, lat, lng, next);
  }

  /**
   * Returns the path on which the pilot aims for another height in each second. The pilot catches
   * up at the usual rate, or at one and a half times the recorded rate if that is faster.
   */
  FlownPath following(double[] targetsFt) {
    double[] next = targetsFt.clone();
    for (int i = 1; i < next.length; i++) {
      double rate = Math.max(Premises.CLIMB_FT_PER_S, 1.5 * Math.abs(feet[i] - feet[i - 1]));
      next[i] = Math.clamp(targetsFt[i], next[i - 1] - rate, next[i - 1] + rate);
    }
    return new FlownPath(startS, lat, lng, next);
  }

  /** Returns the path on which the aircraft flies to a level, and stays there. */
  FlownPath toLevel(double levelFt, long fromS) {
    double[] next = feet.clone();
    int from = (int) (fromS - startS);
    double presentRate = Math.signum(levelFt - feet[from]) * (feet[from + 1] - feet[from]);
    double rate = Math.max(Premises.CLIMB_FT_PER_S, presentRate);
    for (int i = from + 1; i < next.length; i++) {
      next[i] = next[i - 1] + Math.clamp(levelFt - next[i - 1], -rate, rate);
    }
    return new FlownPath(startS, lat, lng, next);
  }

  /** Returns the path on which the aircraft turns right by an angle, and then flies straight. */
  FlownPath turned(double degrees, long fromS) {
    var next = new FlownPath(startS, lat.clone(), lng.clone(), feet);
    double firstTrack = trackDegreesAt(fromS);
    double sidewaysMps2 = GRAVITY_MPS2 * Math.tan(Math.toRadians(Premises.BANK_MAX_DEGREES));
    double degreesPerS =
        Math.min(Premises.TURN_DEGREES_PER_S, Math.toDegrees(sidewaysMps2 / speedMpsAt(fromS)));
    for (long atS = fromS; atS < endS(); atS++) {
      double turnedMax = (atS - fromS + 0.5) * degreesPerS;
      double track = Math.toRadians(firstTrack + Math.clamp(degrees, -turnedMax, turnedMax));
      int i = (int) (atS - startS);
      double metres = speedMpsAt(atS);
      next.lat[i + 1] = next.lat[i] + metres * Math.cos(track) / METRES_PER_DEGREE;
      next.lng[i + 1] = next.lng[i] + metres * Math.sin(track) / next.metresPerDegreeEastAt(i);
    }
    return next;
  }

  boolean collidesWith(FlownPath other) {
    return entryS(other, Box.NEAR_COLLISION) != NEVER;
  }

  /** Returns false only if no shift of the other path by up to {@code shiftS} nearly collides. */
  boolean mayCollide(FlownPath other, int shiftS) {
    double reachM = Box.NEAR_COLLISION.metres + (shiftS + 2) * SPEED_MAX_MPS;
    long endS =
        staysAboveOrBelow(other, Box.NEAR_COLLISION) ? 0 : Math.min(endS(), other.endS() + shiftS);
    long atS = Math.max(startS, other.startS - shiftS) + Premises.RUN_UP_S;
    while (atS < endS) {
      int j = Math.clamp(atS - other.startS, 0, other.lat.length - 1);
      double clearM = metresTo(other, (int) (atS - startS), j) - reachM;
      if (clearM <= 0) {
        return true;
      }
      atS += Math.max(1, (long) (clearM / (2 * SPEED_MAX_MPS)));
    }
    return false;
  }

  private boolean staysAboveOrBelow(FlownPath other, Box box) {
    return Math.max(lowestFt - other.highestFt, other.lowestFt - highestFt) >= box.feet;
  }

  private double metresTo(FlownPath other, int i, int j) {
    double east = (lng[i] - other.lng[j]) * metresPerDegreeEast;
    double north = (lat[i] - other.lat[j]) * METRES_PER_DEGREE;
    return Math.sqrt(east * east + north * north);
  }

  /** Returns the first second after the run-up in which the aircraft are within a box. */
  long entryS(FlownPath other, Box box) {
    return entryS(other, box, 0, NEVER);
  }

  /** Returns the first second of a period in which the aircraft are within a box. */
  long entryS(FlownPath other, Box box, long fromS, long untilS) {
    if (staysAboveOrBelow(other, box)) {
      return NEVER;
    }
    long endS = Math.min(untilS, Math.min(endS(), other.endS()));
    long atS = Math.max(fromS, Math.max(startS, other.startS) + Premises.RUN_UP_S);
    while (atS < endS) {
      int i = (int) (atS - startS);
      int j = (int) (atS - other.startS);
      long clearS = (long) ((metresTo(other, i, j) - box.metres) / (2 * SPEED_MAX_MPS));
      if (clearS <= 0 && isWithinDuringSecond(other, i, j, box)) {
        return atS;
      }
      atS += Math.max(1, clearS);
    }
    return NEVER;
  }

  private boolean isWithinDuringSecond(FlownPath other, int i, int j, Box box) {
    double up = feet[i] - other.feet[j];
    double upRate = feet[i + 1] - other.feet[j + 1] - up;
    // These are the shares of the second between which the heights are close enough.
    double first = upRate == 0 ? 0 : Math.max(0, (-Math.copySign(box.feet, upRate) - up) / upRate);
    double last = upRate == 0 ? 1 : Math.min(1, (Math.copySign(box.feet, upRate) - up) / upRate);
    if (first >= last || (upRate == 0 && Math.abs(up) >= box.feet)) {
      return false;
    }
    double east = (lng[i] - other.lng[j]) * metresPerDegreeEast;
    double north = (lat[i] - other.lat[j]) * METRES_PER_DEGREE;
    double eastRate = (lng[i + 1] - other.lng[j + 1]) * metresPerDegreeEast - east;
    double northRate = (lat[i + 1] - other.lat[j + 1]) * METRES_PER_DEGREE - north;
    double squared = eastRate * eastRate + northRate * northRate;
    double nearest =
        Math.clamp(
            squared == 0 ? 0 : -(east * eastRate + north * northRate) / squared, first, last);
    return Math.hypot(east + eastRate * nearest, north + northRate * nearest) < box.metres;
  }

  /** Returns the least distance in a period, as a share of the minima and at most 1. */
  double leastShare(FlownPath other, long fromS, long untilS) {
    double within = 1;
    double clear = 0;
    while (within - clear > 0.005) {
      double share = (within + clear) / 2;
      if (entryS(other, Box.MINIMA.times(share), fromS, untilS) == NEVER) {
        clear = share;
      } else {
        within = share;
      }
    }
    return within;
  }

  /**
   * Returns when the aircraft are closest if they lose separation. Otherwise, returns the time of a
   * loss that straight flight would predict, or {@link #NEVER}.
   */
  long closestS(FlownPath other) {
    return entryS(other, Box.MINIMA) == NEVER
        ? predictedLossS(other)
        : entryS(other, Box.MINIMA.times(leastShare(other, 0, NEVER)));
  }

  /**
   * Returns the time of the first loss of separation that straight flight would lead to, if any.
   */
  private long predictedLossS(FlownPath other) {
    long endS = Math.min(endS(), other.endS());
    for (long atS = Math.max(startS, other.startS) + Premises.RUN_UP_S; atS < endS; atS += 10) {
      int i = (int) (atS - startS);
      int j = (int) (atS - other.startS);
      for (int aheadS = 5; aheadS <= PREDICTED_S && atS + aheadS < endS; aheadS += 5) {
        if (Math.abs(ahead(feet, i, aheadS) - ahead(other.feet, j, aheadS)) < Box.MINIMA.feet
            && Math.hypot(
                    (ahead(lng, i, aheadS) - ahead(other.lng, j, aheadS)) * metresPerDegreeEast,
                    (ahead(lat, i, aheadS) - ahead(other.lat, j, aheadS)) * METRES_PER_DEGREE)
                < Box.MINIMA.metres) {
          return atS + aheadS;
        }
      }
    }
    return NEVER;
  }

  private static double ahead(double[] values, int i, int seconds) {
    return values[i] + seconds * (values[i + 1] - values[i]);
  }
}
