package hotline.line.planning;

import hotline.airspace.AgreedMinima;
import hotline.airspace.ClosestApproach;
import hotline.airspace.Datum;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.NoticeRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the conflicting volumes of two notices, and combines them into one {@link Conflict}. */
final class ConflictBuilder {
  private final Flight own;
  private final Flight other;
  private final long agreedBufferUs;
  private final List<VolumePair> conflictingPairs = new ArrayList<>();
  private boolean bothFollowPaths = true;

  /** A notice and its known volumes. */
  record Flight(NoticeRef notice, List<DeclaredVolume> volumes) {}

  ConflictBuilder(Flight own, Flight other, long agreedBufferUs) {
    this.own = own;
    this.other = other;
    this.agreedBufferUs = agreedBufferUs;
  }

  /** Two volumes in conflict, and the interval during which both may be occupied. */
  private record VolumePair(
      DeclaredVolume ours,
      DeclaredVolume theirs,
      TimeInterval times,
      AgreedMinima.Applied applied) {
    Volume own() {
      return ours.volume();
    }

    Volume other() {
      return theirs.volume();
    }

    long startUs() {
      return times.startUs();
    }

    long endUs() {
      return times.endUs();
    }

    /**
     * Returns the heights at which the two volumes conflict. If their height bands overlap, this is
     * the overlap. Otherwise it is the gap between them, widened by half the vertical separation
     * minimum. If their datums differ, it is the height band of this party's volume.
     */
    HeightBand conflictHeights() {
      long verticalMinimumFeet = applied.minima().verticalFeet();
      HeightBand ownHeights = own().heights();
      if (datumsDiffer()) {
        return ownHeights;
      }
      Datum datum = ownHeights.datum();
      long floor = Math.max(ownHeights.floor(), other().heights().floor());
      long ceiling = Math.min(ownHeights.highest(), other().heights().highest());
      boolean isOneLevel =
          floor == ceiling
              && (ownHeights.ceiling() > ceiling && other().heights().ceiling() > ceiling);
      if (floor < ceiling || isOneLevel) {
        return new HeightBand(datum, floor, Math.max(ceiling, floor + 1));
      }
      long halfVerticalMinimum =
          datum.isInFeet()
              ? Math.ceilDiv(verticalMinimumFeet, 2)
              : Math.ceilDiv(verticalMinimumFeet * Datum.TENTHS_OF_MM_PER_FOOT, 20);
      return new HeightBand(
          datum,
          Math.max(datum.least(), floor - halfVerticalMinimum),
          Math.min(datum.most(), ceiling + halfVerticalMinimum));
    }

    boolean datumsDiffer() {
      return own().heights().datum() != other().heights().datum();
    }

    boolean bothContain(Position position) {
      return own().footprint().contains(position) && other().footprint().contains(position);
    }
  }

  void addConflictingPair(DeclaredVolume ownVolume, DeclaredVolume otherVolume) {
    bothFollowPaths &= ownVolume.path() != null && otherVolume.path() != null;
    conflictingPairs.add(
        new VolumePair(
            ownVolume,
            otherVolume,
            ownVolume.times().common(otherVolume.times()).orElseThrow(),
            ownVolume.minimaWith(otherVolume, 0)));
  }

  Conflict build() {
    conflictingPairs.sort(
        Comparator.comparingLong(VolumePair::startUs).thenComparingLong(VolumePair::endUs));
    VolumePair first = conflictingPairs.getFirst();
    HeightBand heights = first.conflictHeights();
    for (VolumePair pair : conflictingPairs) {
      heights = heights.including(pair.conflictHeights());
    }
    AgreedMinima.Applied applied =
        conflictingPairs.stream()
            .map(VolumePair::applied)
            .reduce(AgreedMinima.Applied::larger)
            .orElseThrow();
    ClosestApproach closest = findClosestApproach(applied.minima()).orElse(null);
    var estimate = new ExpectedMeeting(own.volumes(), other.volumes());
    conflictingPairs.forEach(pair -> estimate.add(pair.ours(), pair.theirs(), pair.times()));
    Optional<ExpectedMeeting.Point> expected = estimate.find();
    return new Conflict(
        own.notice(),
        other.notice(),
        new TimeInterval(
            first.startUs(),
            conflictingPairs.stream().mapToLong(VolumePair::endUs).max().orElseThrow()),
        heights,
        conflictingPairs.stream().anyMatch(VolumePair::datumsDiffer),
        Optional.ofNullable(closest)
            .flatMap(this::findMidpointInsideBothVolumes)
            .or(() -> expected.map(ExpectedMeeting.Point::position))
            .orElseGet(
                () -> CommonPosition.find(first.own().footprint(), first.other().footprint())),
        closest,
        closest == null ? expected.map(ExpectedMeeting.Point::timeUs).orElse(null) : null,
        applied,
        bothFollowPaths
            && TimeMargins.keepPathsApart(own.volumes(), other.volumes(), agreedBufferUs),
        findMeetings());
  }

  /** Joins the periods of the conflicting pairs, which must be sorted, where they touch. */
  private List<TimeInterval> findMeetings() {
    List<TimeInterval> meetings = new ArrayList<>();
    for (VolumePair pair : conflictingPairs) {
      if (meetings.isEmpty() || pair.startUs() > meetings.getLast().endUs()) {
        meetings.add(pair.times());
      } else {
        TimeInterval last = meetings.removeLast();
        meetings.add(new TimeInterval(last.startUs(), Math.max(last.endUs(), pair.endUs())));
      }
    }
    return List.copyOf(meetings);
  }

  /**
   * Returns the point midway between the two aircraft at their closest approach, provided that it
   * lies within both volumes of some conflicting pair.
   */
  private Optional<Position> findMidpointInsideBothVolumes(ClosestApproach closest) {
    Position a = closest.positionOfA();
    Position b = closest.positionOfB();
    Position middle = a.toward(a.initialBearingMillidegrees(b), a.distanceMm(b) / 2);
    return conflictingPairs.stream().anyMatch(pair -> pair.bothContain(middle))
        ? Optional.of(middle)
        : Optional.empty();
  }

  /**
   * Returns the closest approach between the flight paths of the two notices, with distances
   * measured as a fraction of the separation minima. If several approaches are equally close,
   * returns the earliest.
   */
  private Optional<ClosestApproach> findClosestApproach(Minima minima) {
    return flightPaths(own)
        .flatMap(ownPath ->
            flightPaths(other)
                .map(otherPath -> FlightPath.closestApproach(ownPath, otherPath, minima))
                .flatMap(Optional::stream))
        .min(
            Comparator.comparingDouble((ClosestApproach each) -> fractionOfMinima(each, minima))
                .thenComparingLong(ClosestApproach::timeUs));
  }

  private static Stream<FlightPath> flightPaths(Flight notice) {
    return notice.volumes().stream().map(DeclaredVolume::path).filter(Objects::nonNull);
  }

  private static double fractionOfMinima(ClosestApproach approach, Minima minima) {
    return minima.share((double) approach.horizontalMm(), (double) approach.verticalFeet());
  }
}
