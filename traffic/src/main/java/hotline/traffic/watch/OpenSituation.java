package hotline.traffic.watch;

/** The mutable state of a situation, or of a prediction that is not confirmed yet. */
final class OpenSituation {
  final Standing standing;
  long number;
  Situation.State state = Situation.State.PREDICTED;
  long beginsUs;
  private Cause cause = Cause.STRAIGHT;
  private double closestM = Double.POSITIVE_INFINITY;
  private double closestFt;
  private HeightBasis heights = HeightBasis.PRESSURE;

  OpenSituation(long timeUs) {
    standing = new Standing(timeUs);
  }

  boolean isPast() {
    return state == Situation.State.PAST;
  }

  void predict(Predictor.Prediction predicted, long nowUs, long lastUpdateUs) {
    standing.update(predicted, nowUs, lastUpdateUs);
    if (state != Situation.State.CURRENT) {
      beginsUs = nowUs + Math.round(predicted.inS() * 1e6);
      cause = predicted.cause();
    }
  }

  /** Records that separation is lost, which raises the alert whatever was predicted. */
  void recordLoss(long nowUs) {
    if (state != Situation.State.CURRENT) {
      beginsUs = nowUs;
    }
    state = Situation.State.CURRENT;
    if (standing.isRaised()) {
      standing.hold(nowUs);
    } else {
      standing.raise(nowUs, nowUs, Cause.CURRENT);
      cause = Cause.CURRENT;
    }
  }

  /** Records the present distance between the two aircraft. */
  void recordDistance(double metres, double feet, HeightBasis basis) {
    heights = basis;
    if (metres < closestM) {
      closestM = metres;
      closestFt = feet;
    }
  }

  Situation toSituation(String first, String second) {
    return new Situation(
        number,
        first,
        second,
        state,
        cause,
        standing.firstUs(),
        standing.lastUs(),
        beginsUs,
        Math.round(closestM * 1000),
        (int) Math.round(closestFt),
        heights);
  }
}
