package hotline.line.arrangement;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.Arrangement.EndReason;
import hotline.line.message.Arrangement.Region;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ConflictAreaTest {
  private static final long NM = 1_852_000;
  private static final long MINUTE_US = 60_000_000;
  private static final AgreedMinima MINIMA = AgreedMinima.uniform(new Minima(5 * NM, 1_000, 3_000));
  private static final Position HERE = Position.ofDegrees(47, 8);

  /** Draws pairs of positions that are closer than the minimum, without using the area's method. */
  @Test
  void smallestProposedPlaceContainsBothAircraftWheneverTheyAreTooClose() {
    var random = new Random(1);
    int losses = 0;
    for (int i = 0; i < 40; i++) {
      Position near = Position.ofDegrees(random.nextDouble(-70, 70), i % 4 == 0 ? 180 : 8);
      Footprint one = someFootprint(near, random);
      Footprint other = someFootprint(near, random);
      Optional<ConflictArea> area = areaOf(block(one, 100, 60), block(other, 100, 60));
      if (area.isEmpty()) {
        continue;
      }
      assertThat(areaOf(block(other, 100, 60), block(one, 100, 60)).orElseThrow().largestRegion())
          .as("the other party's result")
          .isEqualTo(area.get().largestRegion());
      Circle place = area.get().candidateRegions().getLast().place();
      for (int k = 0; k < 1_500; k++) {
        Position a = near.toward(random.nextLong(360_000), random.nextLong(60 * NM));
        Position b = a.toward(random.nextLong(360_000), 5 * NM - 1_000);
        if (one.contains(a) && other.contains(b)) {
          losses++;
          assertThat(Math.max(place.distanceMm(a), place.distanceMm(b))).as("case " + i).isZero();
        }
      }
    }
    assertThat(losses).isGreaterThan(1_000);
  }

  private static Footprint someFootprint(Position near, Random random) {
    Position centre = near.toward(random.nextLong(360_000), random.nextLong(20 * NM));
    return random.nextBoolean()
        ? new Circle(centre, random.nextLong(NM, 40 * NM))
        : Outline.around(
            List.of(centre, centre.toward(random.nextLong(360_000), 40 * NM)),
            random.nextLong(NM, 8 * NM));
  }

  @Test
  void largeBlocksThatMeetAtTheirEdgesHaveASmallPlace() {
    ConflictArea area =
        areaOf(
                block(new Circle(HERE, 100 * NM), 100, 60),
                block(new Circle(HERE.toward(90_000, 204 * NM), 100 * NM), 100, 60))
            .orElseThrow();

    assertThat(area.largestRegion().place().radiusMm()).isLessThan(50 * NM);
  }

  @Test
  void regionMayExceedTheConflictByTheMinimaAndFifteenMinutes() {
    var orbit = new Circle(HERE, 8 * NM);
    ConflictArea area = areaOf(block(orbit, 140, 60), block(orbit, 150, 70)).orElseThrow();
    Region largest = area.largestRegion();

    assertThat(largest.band()).isEqualTo(band(140, 170));
    assertThat(largest.period()).isEqualTo(minutes(55, 135));
    assertThat(area.isExceededBy(largest)).isFalse();
    assertThat(area.findDepartureFrom(largest)).isEmpty();
    var shifted = new Circle(HERE.toward(0, 12 * NM), largest.place().radiusMm());
    assertThat(
            List.of(
                new Region(shifted, largest.band(), largest.period()),
                new Region(largest.place(), band(140, 171), largest.period()),
                new Region(largest.place(), largest.band(), minutes(55, 136))))
        .allMatch(area::isExceededBy);
    assertThat(area.findDepartureFrom(new Region(shifted, largest.band(), largest.period())))
        .contains(EndReason.LEFT_PLACE);
    assertThat(
            area.findDepartureFrom(new Region(largest.place(), band(151, 170), largest.period())))
        .contains(EndReason.LEFT_BAND);
    assertThat(
            area.findDepartureFrom(new Region(largest.place(), largest.band(), minutes(71, 135))))
        .contains(EndReason.LEFT_PERIOD);
  }

  private static Optional<ConflictArea> areaOf(ExactVolume one, ExactVolume other) {
    return ConflictArea.of(List.of(one), List.of(other), MINIMA);
  }

  /** Returns a block that is 2,000 ft deep and lasts an hour. */
  private static ExactVolume block(Footprint footprint, int level, int minute) {
    return new ExactVolume(
        new Volume(footprint, band(level, level + 20), minutes(minute, minute + 60)), null);
  }

  private static HeightBand band(int floorLevel, int ceilingLevel) {
    return new HeightBand(Datum.STANDARD_PRESSURE, 100L * floorLevel, 100L * ceilingLevel);
  }

  private static TimeInterval minutes(int start, int end) {
    return new TimeInterval(start * MINUTE_US, end * MINUTE_US);
  }
}
