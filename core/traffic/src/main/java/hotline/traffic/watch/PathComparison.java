package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.watch.PathGenerator.SampledPath;

/**
 * Measures how close two paths come. A distance is a <em>share</em> of the minima, as in {@link
 * Minima#share}, so separation is lost below 1.
 *
 * @param eastM an offset that is added to the second path, as are {@code northM} and {@code upFt}
 */
record PathComparison(Minima minima, double eastM, double northM, double upFt) {
  /**
   * The largest distance that is reported. Aircraft that are further apart are well separated, so
   * their exact distance does not matter.
   */
  static final double AMPLE = 1.25;

  /**
   * The factor by which {@link #closest(SampledPath, SampledPath)} lengthens the last leg. Aircraft
   * that converge slowly may reach their closest approach only after the paths end.
   */
  private static final int LAST_LEG_EXTENSION = 60;

  private static final int SEARCH_STEPS = 14;

  /** Returns a comparison in which the second path is displaced further. */
  PathComparison displaced(double moreEastM, double moreNorthM, double moreUpFt) {
    return new PathComparison(minima, eastM + moreEastM, northM + moreNorthM, upFt + moreUpFt);
  }

  /** Returns a comparison whose vertical minimum is larger by the given height. */
  PathComparison withLargerVerticalMinimum(double moreFt) {
    return new PathComparison(minima.widened(0, moreFt), eastM, northM, upFt);
  }

  /** Returns a comparison whose horizontal minimum is multiplied by the given factor. */
  PathComparison withScaledHorizontalMinimum(double factor) {
    long horizontalMm = (long) Math.ceil(minima.horizontalMm() * factor);
    return new PathComparison(new Minima(horizontalMm, minima.verticalFeet()), eastM, northM, upFt);
  }

  /** Returns a comparison in which a difference of heights gives practically no separation. */
  PathComparison horizontal() {
    return new PathComparison(new Minima(minima.horizontalMm(), 100_000), eastM, northM, upFt);
  }

  /** Returns the same comparison for the paths in the opposite order. */
  PathComparison reversed() {
    return new PathComparison(minima, -eastM, -northM, -upFt);
  }

  /** Returns the least distance, at most {@link #AMPLE}, including the extension of the paths. */
  double closest(SampledPath one, SampledPath other) {
    return closest(one, other, one.legCount(), LAST_LEG_EXTENSION);
  }

  /** Returns the least distance, at most {@link #AMPLE}, on the first legs. */
  double closestWithin(SampledPath one, SampledPath other, int legs) {
    return closest(one, other, legs, 1);
  }

  /** Returns the fraction of the paths during which the aircraft are separated. */
  double separatedFraction(SampledPath one, SampledPath other) {
    double horizontalM = minima.horizontalMm() / 1000.0;
    int separated = 0;
    for (int step = 1; step <= one.legCount(); step++) {
      double east = east(one, other, step);
      double north = north(one, other, step);
      if (Math.abs(up(one, other, step)) >= minima.verticalFeet()
          || east * east + north * north >= horizontalM * horizontalM) {
        separated++;
      }
    }
    return separated / (double) one.legCount();
  }

  private double closest(SampledPath one, SampledPath other, int legs, int lastLegExtension) {
    double perMetre = 1000.0 / minima.horizontalMm();
    double perFoot = 1.0 / minima.verticalFeet();
    // The ends of the legs give a bound that excludes most legs from the exact search.
    double leastSquared = AMPLE * AMPLE;
    for (int step = 0; step <= legs; step++) {
      double x = east(one, other, step) * perMetre;
      double y = north(one, other, step) * perMetre;
      double z = up(one, other, step) * perFoot;
      leastSquared = Math.min(leastSquared, Math.max(x * x + y * y, z * z));
    }
    double least = Math.sqrt(leastSquared);
    double nextX = east(one, other, 0) * perMetre;
    double nextY = north(one, other, 0) * perMetre;
    double nextZ = up(one, other, 0) * perFoot;
    for (int leg = 1; leg <= legs; leg++) {
      double x = nextX;
      double y = nextY;
      double z = nextZ;
      nextX = east(one, other, leg) * perMetre;
      nextY = north(one, other, leg) * perMetre;
      nextZ = up(one, other, leg) * perFoot;
      if (leg < legs
          && (staysBeyond(z, nextZ, least)
              || staysBeyond(x, nextX, least)
              || staysBeyond(y, nextY, least))) {
        continue;
      }
      int length = leg == legs ? lastLegExtension : 1;
      least =
          closestOnLeg(
              x, y, z, (nextX - x) * length, (nextY - y) * length, (nextZ - z) * length, least);
    }
    return least;
  }

  private static boolean staysBeyond(double from, double to, double limit) {
    return (from >= limit && to >= limit) || (from <= -limit && to <= -limit);
  }

  /** Returns the least distance on a leg, or {@code limit} if that is less. */
  private static double closestOnLeg(
      double x, double y, double z, double dx, double dy, double dz, double limit) {
    double verticalAt = dz == 0 ? 0 : Math.clamp(-z / dz, 0, 1);
    if (Math.abs(z + dz * verticalAt) >= limit) {
      return limit;
    }
    double squared = dx * dx + dy * dy;
    double horizontalAt = squared == 0 ? 0 : Math.clamp(-(x * dx + y * dy) / squared, 0, 1);
    double leastHorizontal = share(x + dx * horizontalAt, y + dy * horizontalAt, 0);
    if (leastHorizontal >= limit || leastHorizontal >= Math.abs(z + dz * horizontalAt)) {
      return Math.min(limit, leastHorizontal);
    }
    // The distance is the larger of the horizontal and the vertical separation. Between the points
    // at which each of them is least, one grows while the other shrinks. The distance is therefore
    // least where they are equal, or else at one of these points. Bisection finds that place.
    for (int i = 0; i < SEARCH_STEPS && dz != 0; i++) {
      double at = (horizontalAt + verticalAt) / 2;
      if (share(x + dx * at, y + dy * at, 0) > Math.abs(z + dz * at)) {
        verticalAt = at;
      } else {
        horizontalAt = at;
      }
    }
    return Math.min(
        limit, share(x + dx * horizontalAt, y + dy * horizontalAt, z + dz * horizontalAt));
  }

  private static double share(double x, double y, double z) {
    return Math.max(Math.sqrt(x * x + y * y), Math.abs(z));
  }

  private double east(SampledPath one, SampledPath other, int step) {
    return other.eastM()[step] + eastM - one.eastM()[step];
  }

  private double north(SampledPath one, SampledPath other, int step) {
    return other.northM()[step] + northM - one.northM()[step];
  }

  private double up(SampledPath one, SampledPath other, int step) {
    return other.heightFt()[step] + upFt - one.heightFt()[step];
  }
}
