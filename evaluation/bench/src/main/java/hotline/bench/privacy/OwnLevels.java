package hotline.bench.privacy;

import hotline.airspace.Cells;
import hotline.airspace.LevelTable;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelBand;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.planner.CruisingLevel;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Gives North and South alternate pairs of levels over Switzerland, and puts flights on them. */
final class OwnLevels {
  private static final List<Position> CORNERS =
      List.of(
          Position.ofDegrees(45, 5),
          Position.ofDegrees(45, 11.5),
          Position.ofDegrees(48.5, 11.5),
          Position.ofDegrees(48.5, 5));

  private OwnLevels() {}

  /** Returns the pairs of a party up to FL390. They are 2,000 ft from those of the other party. */
  private static List<LevelBand> bandsOf(String party) {
    return IntStream.iterate(party.equals("north") ? 200 : 230, low -> low < 400, low -> low + 60)
        .mapToObj(low -> new LevelBand(low, low + 10))
        .toList();
  }

  static Terms allocate(Terms terms) {
    Cells cells = Cells.covering(new Outline(CORNERS), 10, 64);
    List<Zone> zones = terms.zones();
    for (String party : terms.partyNames()) {
      zones = LevelAllocation.add(zones, party, bandsOf(party), cells, CORNERS);
    }
    return terms.toDraft().set(Zone.CLAUSE, zones).build();
  }

  /** Returns a track at the party's level for its direction that is nearest to its mean height. */
  static RecordedTrack levelled(RecordedTrack track, String party) {
    List<TrackPoint> points = track.points();
    double meanFt = points.stream().mapToInt(TrackPoint::heightFt).average().orElseThrow();
    var direction =
        CruisingLevel.Direction.between(
            positionOf(points.getFirst()), positionOf(points.getLast()));
    int feet =
        bandsOf(party).stream()
            .flatMap(band -> List.of(100 * band.lowest(), 100 * band.highest()).stream())
            .filter(
                each -> !new CruisingLevel(each, direction).isOpposedAfter(0, LevelTable.WITH_RVSM))
            .min(Comparator.comparingDouble(each -> Math.abs(each - meanFt)))
            .orElseThrow();
    return new RecordedTrack(
        track.aircraft(),
        track.callsign(),
        points.stream()
            .map(at -> new TrackPoint(at.timeUs(), at.latNanodegrees(), at.lngNanodegrees(), feet))
            .toList());
  }

  private static Position positionOf(TrackPoint point) {
    return new Position(point.latNanodegrees(), point.lngNanodegrees());
  }
}
