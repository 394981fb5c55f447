package hotline.line.planning;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.terms.AgreedLine;
import hotline.line.terms.AgreedLine.Sort;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsSamples;
import hotline.testkit.Chance;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests which of the boundary lines and corridors named in the terms a flight crosses. The
 * crossings are computed either from its exact volumes or from the grid cells of its extents.
 */
class CrossingsTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long START_US = 1_800_000_000_000_000L;

  /**
   * A boundary line in the terms that runs north along 8° E. Flights that cross it must be declared
   * ten minutes in advance.
   */
  private static final AgreedLine RIVER_BOUNDARY =
      agreedLine(
          "river",
          "the river",
          Sort.LINE,
          0,
          10,
          Optional.empty(),
          positionAt(46, 8),
          positionAt(49, 8));

  /** A corridor that runs east along 47° N and is 20 km wide. */
  private static final AgreedLine EAST_WEST_CORRIDOR =
      agreedLine(
          "gate",
          "the gate",
          Sort.CORRIDOR,
          20_000_000,
          0,
          Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 20_000)),
          positionAt(47, 5),
          positionAt(47, 11));

  private static final Terms TERMS_WITH_BOUNDARY_AND_CORRIDOR =
      TermsSamples.TERMS_WITH_EVERY_CLAUSE
          .toDraft()
          .set(AgreedLine.CLAUSE, List.of(RIVER_BOUNDARY, EAST_WEST_CORRIDOR))
          .build();

  private final Crossings crossings = new Crossings(TERMS_WITH_BOUNDARY_AND_CORRIDOR);

  @Test
  void volumeThatOverlapsBoundaryCrossesItAtVolumesStartTime() {
    LineCrossing river =
        requireSingleCrossing(
            exactCrossings(exactVolume(circle(48.0, 8.01, 5), 5_000, 9_000, null), 0));
    assertThat(river.exact()).isTrue();
    assertThat(river.atUs()).isEqualTo(START_US);
    assertThat(exactCrossings(exactVolume(circle(48.0, 8.1, 5), 5_000, 9_000, null), 0)).isEmpty();
  }

  @Test
  void boundaryCrossingTimeIsComputedFromFlightPath() {
    FlightPath path = tenMinutePath(positionAt(48, 7.8), positionAt(48, 8.2));
    LineCrossing river =
        requireSingleCrossing(
            exactCrossings(exactVolume(outlineAround(path), 5_000, 9_000, path), 4));
    assertThat(river.atUs())
        .isBetween(START_US + 5 * MINUTE_US - 1_000_000, START_US + 5 * MINUTE_US + 1_000_000);
    FlightPath beside = tenMinutePath(positionAt(48, 7.7), positionAt(48, 7.9));
    assertThat(exactCrossings(exactVolume(outlineAround(beside), 5_000, 9_000, beside), 4))
        .isEmpty();
  }

  @Test
  void crossingWithTooLittleLeadTimeIsReportedAsLate() {
    ExactVolume volume = exactVolume(circle(48.0, 8.0, 5), 5_000, 9_000, null);
    assertThat(requireSingleCrossing(exactCrossings(volume, 4)).describe())
        .hasToString("crosses the river: 10 min notice required, 4 min given (late)");
    assertThat(requireSingleCrossing(exactCrossings(volume, 10)).isDeclaredTooLate()).isFalse();
    assertThat(requireSingleCrossing(exactCrossings(volume, 10)).describe())
        .hasToString("crosses the river: 10 min notice required, 10 min given");
    assertThat(
            requireSingleCrossing(
                    crossings.findExactCrossings(List.of(volume), START_US - 10 * MINUTE_US + 1))
                .describe())
        .as("the lead time is never rounded up")
        .hasToString("crosses the river: 10 min notice required, 9 min given (late)");
    assertThat(requireSingleCrossing(exactCrossings(volume, -1)).describe())
        .hasToString("crosses the river: 10 min notice required, none given (late)");
  }

  @Test
  void corridorAppliesOnlyWithinItsHeightBand() {
    LineCrossing corridorCrossing =
        requireSingleCrossing(
            exactCrossings(exactVolume(circle(47.05, 6, 2), 15_000, 16_000, null), 0));
    assertThat(corridorCrossing.line()).isEqualTo(EAST_WEST_CORRIDOR);
    assertThat(corridorCrossing.describe())
        .as("the corridor requires no lead time")
        .hasToString("uses corridor the gate");
    assertThat(exactCrossings(exactVolume(circle(47.05, 6, 2), 20_000, 21_000, null), 0)).isEmpty();
    assertThat(exactCrossings(exactVolume(circle(47.2, 6, 2), 15_000, 16_000, null), 0)).isEmpty();
    assertThat(exactCrossings(exactVolume(circle(47.0, 8, 2), 15_000, 16_000, null), 0))
        .extracting(each -> each.line().name())
        .containsExactly("river", "gate");
  }

  @Test
  void extentsIndicatePossibleCrossingAndDisclosedVolumeConfirmsIt() {
    ExactVolume near = exactVolume(circle(48.0, 8.02, 1), 5_000, 9_000, null);
    var extents =
        Extents.enclosing(List.of(near), TERMS_WITH_BOUNDARY_AND_CORRIDOR.granularity()).list();
    assertThat(exactCrossings(near, 5)).isEmpty();
    LineCrossing possible =
        requireSingleCrossing(crossings.findPossibleCrossings(extents, START_US - 5 * MINUTE_US));
    assertThat(possible.describe())
        .hasToString("may cross the river: 10 min notice required, 5 min given (late)");
    assertThat(
            requireSingleCrossing(
                    crossings.findBestKnownCrossings(extents, List.of(near), START_US))
                .exact())
        .as(
            "a disclosed volume that misses the line does not rule out a crossing by the other"
                + " volumes")
        .isFalse();
    ExactVolume overlapping = exactVolume(circle(48.0, 8.0, 1), 5_000, 9_000, null);
    assertThat(
            requireSingleCrossing(
                    crossings.findBestKnownCrossings(extents, List.of(near, overlapping), START_US))
                .exact())
        .isTrue();
  }

  @Test
  void longBoundariesAndWideCorridorsAreSupported() {
    Terms wide =
        TERMS_WITH_BOUNDARY_AND_CORRIDOR
            .toDraft()
            .set(
                AgreedLine.CLAUSE,
                List.of(
                    agreedLine(
                        "long",
                        "l",
                        Sort.LINE,
                        0,
                        0,
                        Optional.empty(),
                        positionAt(0, -60),
                        positionAt(10, 60)),
                    agreedLine(
                        "wide",
                        "w",
                        Sort.CORRIDOR,
                        200_000_000,
                        0,
                        Optional.empty(),
                        positionAt(60, 5),
                        positionAt(61, 20))))
            .build();
    Crossings wideCrossings = new Crossings(wide);
    ExactVolume middle = exactVolume(circle(60.7, 12, 1), 5_000, 9_000, null);
    assertThat(wideCrossings.findExactCrossings(List.of(middle), START_US)).hasSize(1);
    assertThat(
            new Crossings(
                    TermsSamples.TERMS_WITH_EVERY_CLAUSE
                        .toDraft()
                        .set(AgreedLine.CLAUSE, List.of())
                        .build())
                .hasNoLinesOrCorridors())
        .isTrue();
  }

  @Test
  void crossingsEstimatedFromGridCellsIncludeAllExactCrossings() {
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          ExactVolume volume =
              exactVolume(
                  circle(
                      46.5 + chance.fraction() * 2, 7.5 + chance.fraction(), chance.between(1, 20)),
                  chance.between(0, 20) * 1_000,
                  30_000,
                  null);
          var extents =
              Extents.enclosing(List.of(volume), TERMS_WITH_BOUNDARY_AND_CORRIDOR.granularity())
                  .list();
          assertThat(crossings.findPossibleCrossings(extents, START_US))
              .extracting(LineCrossing::line)
              .containsAll(
                  crossings.findExactCrossings(List.of(volume), START_US).stream()
                      .map(LineCrossing::line)
                      .toList());
        });
  }

  private List<LineCrossing> exactCrossings(ExactVolume volume, long noticeLeadMinutes) {
    return crossings.findExactCrossings(List.of(volume), START_US - noticeLeadMinutes * MINUTE_US);
  }

  private static LineCrossing requireSingleCrossing(List<LineCrossing> foundCrossings) {
    assertThat(foundCrossings).hasSize(1);
    return foundCrossings.getFirst();
  }

  private static AgreedLine agreedLine(
      String name,
      String title,
      Sort sort,
      long widthMm,
      long leadMinutes,
      Optional<HeightBand> band,
      Position... points) {
    return new AgreedLine(
        name,
        title,
        sort,
        List.of(points),
        widthMm,
        band,
        Optional.empty(),
        Optional.empty(),
        leadMinutes * MINUTE_US);
  }

  private static Position positionAt(double latitudeDeg, double longitudeDeg) {
    return new Position(Math.round(latitudeDeg * 1e9), Math.round(longitudeDeg * 1e9));
  }

  private static Footprint circle(double latitudeDeg, double longitudeDeg, long radiusKm) {
    return new Circle(positionAt(latitudeDeg, longitudeDeg), radiusKm * 1_000_000);
  }

  private static Footprint outlineAround(FlightPath path) {
    return Outline.around(path.points().stream().map(PathPoint::position).toList(), 1_000_000);
  }

  private static FlightPath tenMinutePath(Position from, Position to) {
    return new FlightPath(
        List.of(
            new PathPoint(START_US, from, 7_000),
            new PathPoint(START_US + 10 * MINUTE_US, to, 7_000)),
        Datum.STANDARD_PRESSURE);
  }

  private static ExactVolume exactVolume(
      Footprint footprint, long floorFt, long ceilingFt, @Nullable FlightPath path) {
    return new ExactVolume(
        new Volume(
            footprint,
            new HeightBand(Datum.STANDARD_PRESSURE, floorFt, ceilingFt),
            new TimeInterval(START_US, START_US + 10 * MINUTE_US)),
        path);
  }
}
