package hotline.flight;

import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.flight.Itinerary.Progress;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.SeparationTerms;
import hotline.planner.Displacement;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Decides what follows from the delay of an aircraft, which an {@link Itinerary} measures: a shift
 * of its flight, a longer stay, or nothing. Times are in microseconds, and an early aircraft has a
 * negative delay.
 */
public final class FlightDelay {
  /** An aircraft that is later or earlier than this is taken to be on another flight. */
  public static final long DELAY_MAX_US = 3_600_000_000L;

  private static final long SECOND_US = 1_000_000;
  private static final long STEP_US = 60_000_000;
  private static final long APPLIED_STEP_US = 10_000_000;

  /**
   * How far a delay must exceed the buffer before a shift is offered. Without it, a shift that is
   * rounded up to a minute could be followed at once by an offer to shift back.
   */
  private static final long MARGIN_US = 15_000_000;

  /** A stay is lengthened in steps of this size, so that one amendment lasts for a while. */
  private static final long STAY_STEP_US = 5 * STEP_US;

  /** How long before a landing the delay is declared for the take-off that follows it. */
  private static final long NEXT_TAKE_OFF_NOTICE_US = 15 * STEP_US;

  private FlightDelay() {}

  /** Returns the delay of an aircraft that is seen once; see {@link Itinerary#measure}. */
  public static OptionalLong measure(
      List<ExactVolume> route,
      Position position,
      int trackMillidegrees,
      long atUs,
      SeparationTerms terms) {
    return Itinerary.of(FlownRoute.of(route))
        .measure(new Itinerary.Fix(position, trackMillidegrees, atUs), null, terms)
        .stream()
        .mapToLong(Progress::delayUs)
        .findAny();
  }

  /**
   * Returns the progress that remains after a flight's route has been replaced, as by a shift or a
   * move. The result is empty if the new route begins at another place, or has other legs.
   */
  public static Optional<Progress> carriedOver(
      Progress progress, FlownRoute earlier, FlownRoute route) {
    return !route.volumes().isEmpty() && outlineOf(earlier).equals(outlineOf(route))
        ? Optional.of(
            new Progress(
                progress.measuredUs() + earlier.startUs() - route.startUs(),
                progress.leg(),
                progress.overstayUs()))
        : Optional.empty();
  }

  /** Returns a value that neither a shift nor a move changes. */
  private static Object outlineOf(FlownRoute route) {
    Sortie sortie = route.sortie();
    return sortie == null
        ? route.volumes().getFirst().volume().footprint()
        : List.of(sortie.origin(), sortie.legs().size(), sortie.endUs() - sortie.startUs());
  }

  /**
   * Returns the further shift by which a broad flight follows its aircraft within its blocks, or 0.
   * The flight follows before the aircraft has left its volumes, because nobody has to act on it.
   */
  public static long localShiftUs(
      FlightAirspace airspace, Progress progress, long nowUs, SeparationTerms terms) {
    long delayUs = progress.delayUs();
    long shiftUs =
        progress.overstayUs() > 0 && delayUs > bufferUs(airspace.flown(), terms) / 2
            ? STEP_US * Math.ceilDiv(delayUs, STEP_US)
            : offeredUs(airspace.flown(), delayUs, terms);
    return airspace.staysInBlocks(shiftUs, nowUs) ? shiftUs : 0;
  }

  /** Returns by how much to lengthen a stay that has made its aircraft late by the given shift. */
  public static long longerStayUs(long shiftUs) {
    return Math.min(DELAY_MAX_US, STAY_STEP_US * Math.ceilDiv(shiftUs + STEP_US, STAY_STEP_US));
  }

  /**
   * Returns the shift, in whole minutes, that a delay calls for. It is 0 within the buffer, and for
   * an aircraft that is more than an hour early.
   */
  public static long roundedUs(FlownRoute route, long delayUs, SeparationTerms terms) {
    return Math.abs(delayUs) <= bufferUs(route, terms) + MARGIN_US || delayUs < -DELAY_MAX_US
        ? 0
        : STEP_US * Math.round((double) delayUs / STEP_US);
  }

  /**
   * Returns whether a delay that a track has shown needs no amendment yet, because the margin has
   * grown enough to cover it. That margin begins again at the next take-off, so this ends shortly
   * before a landing after which the aircraft continues.
   *
   * @param seenUs when the track last showed the delay
   * @param isContinued tells whether another flight of the same aircraft follows this one
   */
  public static boolean isWithinGrownMargin(
      FlownRoute route, Progress progress, long seenUs, long nowUs, BooleanSupplier isContinued) {
    Sortie sortie = route.sortie();
    if (sortie == null || progress.leg() >= sortie.legs().size()) {
      return false;
    }
    List<Sortie.Leg> legs = sortie.legs();
    long plannedUs = Math.min(seenUs - progress.delayUs(), legs.get(progress.leg()).endUs());
    if (Math.abs(progress.delayUs()) > sortie.marginUs(progress.leg(), plannedUs)) {
      return false;
    }
    int last = progress.leg();
    while (last + 1 < legs.size() && !legs.get(last + 1).isOnGround()) {
      last++;
    }
    return nowUs - progress.delayUs() < legs.get(last).endUs() - NEXT_TAKE_OFF_NOTICE_US
        || (last >= route.lastLegInAir() && !isContinued.getAsBoolean());
  }

  private static long offeredUs(FlownRoute route, long delayUs, SeparationTerms terms) {
    return delayUs > DELAY_MAX_US ? 0 : roundedUs(route, delayUs, terms);
  }

  /**
   * Returns the amendment that an officer is offered for a delay. It is {@link #roundedUs} for a
   * delay of up to an hour, but 0 while the blocks of a broad flight cover the rest of the flight.
   */
  public static long shiftUs(
      FlightAirspace airspace, long delayUs, long nowUs, SeparationTerms terms) {
    long shiftUs = offeredUs(airspace.flown(), delayUs, terms);
    return airspace.staysInBlocks(shiftUs, nowUs) ? 0 : shiftUs;
  }

  /**
   * Returns the delay at which a flight is compared with the party's other flights. It is 0 while
   * the volumes allow for the delay, and is otherwise rounded so that noise rarely changes it.
   */
  public static long appliedUs(FlownRoute route, long delayUs, SeparationTerms terms) {
    return appliedUs(delayUs, bufferUs(route, terms));
  }

  /** Returns a rounded delay, or 0 if it is within the tolerance or too large to be applied. */
  public static long appliedUs(long delayUs, long toleranceUs) {
    return Math.abs(delayUs) <= toleranceUs || Math.abs(delayUs) > DELAY_MAX_US
        ? 0
        : APPLIED_STEP_US * Math.round((double) delayUs / APPLIED_STEP_US);
  }

  /**
   * Returns the delays of an aircraft that is flying, and has left at an unknown time. It has left
   * since the time that was planned at first, and so recently that it has not landed. Before that
   * time, it may have left in the last quarter of an hour.
   *
   * @param latestUs the delay of a take-off at the time of the report
   * @param shiftedUs by how much the flight has been shifted since it was first reported as flying
   */
  public static Timing ofUnknownTakeOff(FlownRoute route, long latestUs, long shiftedUs) {
    long plannedUs = -Math.max(0, shiftedUs);
    return latestUs < plannedUs
        ? new Timing(latestUs - Timing.TAXI_MAX_US, 0)
        : new Timing(
            Math.max(plannedUs, latestUs - (route.arrivalUs() - route.startUs())), latestUs);
  }

  /** Returns a timing in whole seconds, or the declared one if the volumes already allow for it. */
  public static Timing amendmentFor(FlownRoute route, Timing timing, SeparationTerms terms) {
    long bufferUs = bufferUs(route, terms);
    return timing.earliestUs() >= -bufferUs && timing.latestUs() <= bufferUs
        ? Timing.DECLARED
        : new Timing(
            SECOND_US * Math.floorDiv(timing.earliestUs(), SECOND_US),
            SECOND_US * Math.floorDiv(timing.latestUs(), SECOND_US));
  }

  /**
   * Returns the timing that adds a delay to the times that a route already allows. The result is
   * empty for a single block, whose margin could not be told from its duration afterwards.
   */
  public static Optional<Timing> keepingDeclaredTimes(
      FlownRoute route, long delayUs, SeparationTerms terms) {
    long excessUs = Math.abs(delayUs) - (bufferUs(route, terms) - terms.bufferTimeUs());
    long addedUs = Long.signum(delayUs) * Math.max(STEP_US, excessUs);
    return Optional.of(new Timing(Math.min(0, addedUs), Math.max(0, addedUs)))
        .filter(_ ->
            route.sortie() != null
                || route.volumes().size() > 1
                || route.volumes().getFirst().path() != null);
  }

  /** Returns volumes whose aircraft may be earlier or later by a further time. */
  public static List<ExactVolume> widened(List<ExactVolume> volumes, long marginUs) {
    return volumes.stream()
        .map(each ->
            new ExactVolume(
                new Volume(
                    each.volume().footprint(),
                    each.volume().heights(),
                    each.volume().times().widenedBy(marginUs)),
                each.path()))
        .toList();
  }

  /** Returns some volumes at the time at which an aircraft with the given delay flies them. */
  public static List<ExactVolume> delayed(List<ExactVolume> volumes, long delayUs) {
    return delayUs == 0
        ? volumes
        : MovedVolumes.of(volumes, new Displacement(0, delayUs)).orElse(volumes);
  }

  /** Returns how early or late a take-off may be. */
  static long bufferUs(FlownRoute route, SeparationTerms terms) {
    Sortie sortie = route.sortie();
    if (sortie != null) {
      return sortie.assumptions().timeMarginUs();
    }
    List<ExactVolume> volumes = route.volumes();
    // The blocks of a route with a band of levels overlap by twice their buffer.
    long ofBlocksUs =
        volumes.size() > 1 && volumes.getFirst().path() == null
            ? (volumes.getFirst().volume().times().endUs()
                    - volumes.get(1).volume().times().startUs())
                / 2
            : 0;
    return volumes.stream()
        .filter(each -> (each.path() == null) == (volumes.getFirst().path() == null))
        .mapToLong(each -> each.timeBufferUs(Math.max(terms.bufferTimeUs(), ofBlocksUs)))
        .min()
        .orElse(DELAY_MAX_US);
  }
}
