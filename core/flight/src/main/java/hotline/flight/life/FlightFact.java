package hotline.flight.life;

import hotline.airspace.Position;

/**
 * Something that has happened to a flight, and that the record does not show. The presses and
 * {@link Seen} are stored as JSON, so their names and those of their components must not change.
 */
public sealed interface FlightFact {
  /** What an officer or a program has said about the take-off. */
  sealed interface Press extends FlightFact {
    /** Returns when it was said, or 0 if an earlier release has stored it. */
    long madeUs();
  }

  /** A press that implies that the aircraft is on the ground. */
  sealed interface OnGroundPress extends Press {}

  /** An officer has pressed <i>Ready</i>. */
  record FoundReady(long madeUs) implements OnGroundPress {}

  /**
   * An officer has accepted a wait. It is stored before the flight is amended, so it counts only
   * while the flight has this take-off time.
   *
   * @param version the version of the notice once the wait has been applied
   */
  record WaitAccepted(long madeUs, long version, long takeOffUs) implements OnGroundPress {}

  /**
   * An officer has accepted an immediate take-off. Like {@link WaitAccepted}, it counts only while
   * the flight has this take-off time.
   */
  record ReleaseAccepted(long madeUs, long version, long takeOffUs) implements OnGroundPress {}

  /** An officer has said that the aircraft is still on the ground. */
  record DidNotTakeOff(long madeUs) implements OnGroundPress {}

  /**
   * The aircraft has taken off.
   *
   * @param origin where the flight's route began at that time
   * @param isCertain false if the time is merely that of a report, such as an activation for
   *     taxiing. The flight is not amended to such a time
   */
  record TookOff(long madeUs, long atUs, Position origin, boolean isCertain) implements Press {}

  /** The aircraft is flying, and nobody knows when it left. */
  record TimeUnknown(long madeUs) implements Press {}

  /** The time of the take-off has been retracted, without saying whether the aircraft has left. */
  record Retracted(long madeUs) implements Press {}

  /**
   * A trusted track shows the aircraft on its route.
   *
   * @param strip the number of the aircraft's strip, which outlasts its tracks
   * @param sinceUs when that aircraft was first seen on the route. An aircraft that joins a
   *     formation which is already being followed has the formation's value, as it has for {@code
   *     leftBase}
   * @param leftBase whether it was then near the place of the take-off, and on its way out
   * @param version the version of the notice on whose route it was measured
   * @param realStartUs when that route would begin if it had the measured delay
   * @param leg the index of the aircraft's leg in a sortie
   * @param overstayUs how much longer than planned it has remained in that leg
   */
  record Seen(
      long strip,
      String track,
      long sinceUs,
      boolean leftBase,
      long version,
      long realStartUs,
      int leg,
      long overstayUs)
      implements FlightFact {
    /** Returns this measurement with the {@code sinceUs} and {@code leftBase} of an earlier one. */
    public Seen withFirstSighting(Seen first) {
      return new Seen(
          strip, track, first.sinceUs, first.leftBase, version, realStartUs, leg, overstayUs);
    }
  }

  /** The track that was {@link Seen} no longer gives a delay. */
  record LeftRoute() implements FlightFact {}

  /** All aircraft of the flight are seen on the ground at its landing place, after its last leg. */
  record LandingSeen() implements FlightFact {}

  /** The flight has been declared with the times that follow from the latest press. */
  record RealTimeDeclared() implements FlightFact {}

  /** The node is about to amend the flight without a press. */
  record AmendedAutomatically() implements FlightFact {}
}
