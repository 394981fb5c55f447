package hotline.planner;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.Minima;
import hotline.airspace.ProtectedVolume;
import hotline.airspace.TimeInterval;
import java.util.ArrayList;
import java.util.List;

/**
 * The protected airspace of one flight, prepared for comparison under many moves.
 *
 * @param times from the start of the first volume to the end of the last, as declared
 */
record FlightGeometry(
    List<DeclaredVolume> volumes, List<Part> parts, TimeInterval times, BoundingBall boundingBall) {

  /** Applies the minima to the volumes, of which there is at least one. */
  static FlightGeometry of(List<FlightVolume> declared, AgreedMinima minima) {
    List<DeclaredVolume> volumes = new ArrayList<>();
    List<Part> parts = new ArrayList<>();
    long startUs = Long.MAX_VALUE;
    long endUs = 0;
    for (FlightVolume each : declared) {
      DeclaredVolume volume = new DeclaredVolume(each.volume(), each.path(), minima);
      volumes.add(volume);
      List<ProtectedVolume.Part> largest = volume.protectedBy(volume.largestMinima(0)).parts();
      for (int i = 0; i < largest.size(); i++) {
        ProtectedVolume.Part part = largest.get(i);
        parts.add(
            new Part(volume, i, part.times(), BoundingBall.of(part.centre(), part.radiusMm())));
      }
      startUs = Math.min(startUs, each.volume().times().startUs());
      endUs = Math.max(endUs, each.volume().times().endUs());
    }
    return new FlightGeometry(
        volumes,
        parts,
        new TimeInterval(startUs, endUs),
        BoundingBall.enclosing(parts.stream().map(Part::boundingBall).toList()));
  }

  /** Returns the largest minima between any volume of this flight and any of the other. */
  Minima largestMinimaWith(FlightGeometry other) {
    return volumes.stream()
        .flatMap(own -> other.volumes.stream().map(each -> own.minimaWith(each, 0).minima()))
        .reduce(Minima::larger)
        .orElseThrow();
  }

  /** Returns false if no relative move in the grid brings the two flights into conflict. */
  boolean mayConflictWith(FlightGeometry other, MoveGrid relativeGrid) {
    return boundingBall.intersects(other.boundingBall) && mayCoincideWith(other, relativeGrid);
  }

  /** Returns whether a relative move in the grid lets the two flights exist at the same time. */
  boolean mayCoincideWith(FlightGeometry other, MoveGrid relativeGrid) {
    return times.startUs() + relativeGrid.timeSteps().first() * relativeGrid.stepUs()
            <= other.times.endUs()
        && times.endUs() + relativeGrid.timeSteps().last() * relativeGrid.stepUs()
            >= other.times.startUs();
  }

  boolean conflictsWith(FlightGeometry other) {
    return times.meets(other.times)
        && boundingBall.intersects(other.boundingBall)
        && volumes.stream()
            .anyMatch(ownVolume -> other.volumes.stream().anyMatch(ownVolume::conflictsWith));
  }

  /**
   * One part of a protected volume, with a bounding ball for a fast preliminary test.
   *
   * @param index the position of the part in {@link ProtectedVolume#parts}
   */
  record Part(DeclaredVolume volume, int index, TimeInterval times, BoundingBall boundingBall) {
    ProtectedVolume.Part protectedBy(Minima minima) {
      return volume.protectedBy(minima).parts().get(index);
    }

    /** Returns the relative changes of time under which the two parts exist at the same time. */
    StepRange conflictingTimeSteps(Part other, MoveGrid relativeGrid) {
      return StepRange.strictlyBetween(
          other.times.startUs() - times.endUs(),
          other.times.endUs() - times.startUs(),
          relativeGrid.stepUs(),
          relativeGrid.timeSteps());
    }

    /**
     * Returns the minima after this part has changed its level relative to the other.
     *
     * <p>If both flights may move, the relative change does not determine their levels. The minima
     * of their present levels are then used, including those above FL410 if either part is there.
     * {@link MoveClearance} checks the moves that take a flight to levels with other minima.
     */
    Minima minimaWith(Part other, long climbFeet, boolean bothFlightsMayMove) {
      return bothFlightsMayMove
          ? volume.minimaIfNear(other.volume)
          : volume.minimaWith(other.volume, climbFeet).minima();
    }
  }
}
