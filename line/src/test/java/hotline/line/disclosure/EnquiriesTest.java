package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Granularity;
import hotline.line.terms.Limits;
import hotline.line.terms.TermsDefaults;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that enquiries stay within the limits of the terms and lead to the disclosure of every
 * conflicting volume.
 */
class EnquiriesTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long DAY_US = 24 * 60 * MINUTE_US;
  private static final Minima MINIMA = TermsDefaults.SEPARATION.minima();
  private static final long MARGIN_FT = MINIMA.datumMarginFeet();
  private static final Granularity DEFAULT = TermsDefaults.GRANULARITY;
  private static final Limits LIMITS = TermsDefaults.LIMITS;

  static LongStream seeds() {
    return Chance.seeds();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyConflictingVolumeIsDisclosedOnceNothingIsUnanswered(long seed) {
    Chance chance = Chance.of(seed);
    Granularity granularity = chance.oneIn(2) ? DEFAULT : new Granularity(12, 32, 1_000, 300, 1);
    Limits limits = new Limits(256, DAY_US, chance.pick(List.of(16, 256)), 2 * MINUTE_US, 600);
    List<ExactVolume> own = Draws.volumes(chance, 4);
    List<ExactVolume> theirs = Draws.volumes(chance, 8);
    Extents recorded = Extents.around(theirs, granularity);
    Extents around = Extents.withinMinima(own, MINIMA, granularity);

    List<Extents> asked = new ArrayList<>(List.of(Extents.around(own, granularity)));
    List<Extent> open = Unanswered.of(around, recorded, flat(asked), MARGIN_FT);
    for (Extents enquiry : Enquiries.covering(open, granularity, limits).orElseThrow()) {
      assertThat(Disclosure.fault(enquiry, granularity, limits)).isEmpty();
      asked.add(enquiry);
    }

    assertThat(Unanswered.of(around, recorded, flat(asked), MARGIN_FT)).isEmpty();
    for (ExactVolume other : theirs) {
      if (own.stream()
          .anyMatch(mine -> mine.protectedBy(MINIMA).conflictsWith(other.protectedBy(MINIMA)))) {
        assertThat(asked).anyMatch(extents -> extents.meets(other, MARGIN_FT));
      }
    }
  }

  private static List<Extent> flat(List<Extents> all) {
    return all.stream().flatMap(each -> each.list().stream()).toList();
  }

  private static Extents block(long radiusMm) {
    Volume volume =
        new Volume(
            new Circle(Position.ofDegrees(47, 8), radiusMm),
            new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 20_000),
            new TimeInterval(Draws.NEW_YEAR_US, Draws.NEW_YEAR_US + DAY_US));
    return Extents.around(List.of(new ExactVolume(volume, null)), DEFAULT);
  }

  @Test
  void aLargeBlockIsSplitAndEveryPartIsNeeded() {
    Extents block = block(200_000_000);
    List<Extents> enquiries = Enquiries.covering(block.list(), DEFAULT, LIMITS).orElseThrow();
    assertThat(enquiries)
        .hasSizeGreaterThan(10)
        .allMatch(each -> Disclosure.fault(each, DEFAULT, LIMITS).isEmpty());
    assertThat(Unanswered.of(block, block, flat(enquiries), MARGIN_FT)).isEmpty();
    for (Extent part : flat(enquiries)) {
      List<Extent> rest = flat(enquiries).stream().filter(each -> !each.equals(part)).toList();
      assertThat(Unanswered.of(block, block, rest, MARGIN_FT)).isNotEmpty();
    }
  }

  @Test
  void areaBeyondLimitsOfTermsYieldsNoEnquiries() {
    assertThat(Enquiries.covering(block(Circle.RADIUS_MAX_MM).list(), DEFAULT, LIMITS)).isEmpty();
    Limits belowOneStep = new Limits(256, DAY_US, 256, MINUTE_US / 2, 600);
    assertThat(Enquiries.covering(block(1_000).list(), DEFAULT, belowOneStep)).isEmpty();
  }
}
