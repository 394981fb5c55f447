package hotline.traffic.watch;

/**
 * Corrects a reported vertical rate that the heights contradict. The rate is integrated over
 * windows of ten seconds and compared with the change of height, so that a level-off causes no
 * difference. This class is not thread-safe.
 */
final class VerticalRateCheck {
  private static final double WINDOW_S = 9.5;

  /** One window counts for at most this error, so that a single step in height proves nothing. */
  private static final double WINDOW_ERROR_MAX_FT = 200;

  /** The share of the accumulated error that is carried into the next window. */
  private static final double MEMORY = 0.7;

  /** The accumulated error from which the rate is false. An error of 500 ft/min reaches it. */
  private static final double ERROR_MAX_FT = 250;

  private double lastFeet = Double.NaN;
  private double lastFpm;
  private long lastUs;
  private double windowS;
  private double windowErrorFt;
  private double accumulatedErrorFt;
  private double correctionFpm;

  /** Applies a report, and returns the rate to predict with. Unknown values are NaN. */
  double correct(long timeUs, double feet, double reportedFpm) {
    double seconds = (timeUs - lastUs) / 1e6;
    double errorFt = feet - lastFeet - seconds * (reportedFpm + lastFpm) / 120;
    if (Double.isNaN(errorFt) || timeUs - lastUs > Tracker.EXTRAPOLATION_MAX_US) {
      accumulatedErrorFt = 0;
      correctionFpm = 0;
      beginWindow();
    } else {
      windowS += seconds;
      windowErrorFt += errorFt;
    }
    if (windowS >= WINDOW_S) {
      accumulatedErrorFt =
          MEMORY * accumulatedErrorFt
              + Math.clamp(windowErrorFt, -WINDOW_ERROR_MAX_FT, WINDOW_ERROR_MAX_FT);
      boolean isFalse =
          Math.abs(accumulatedErrorFt) > ERROR_MAX_FT
              && Math.abs(windowErrorFt) <= Tracker.MAX_VERTICAL_RATE_FPS * windowS;
      correctionFpm = isFalse ? 60 * windowErrorFt / windowS : 0;
      beginWindow();
    }
    lastFeet = feet;
    lastFpm = reportedFpm;
    lastUs = timeUs;
    return reportedFpm + correctionFpm;
  }

  private void beginWindow() {
    windowS = 0;
    windowErrorFt = 0;
  }
}
