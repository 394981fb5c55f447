package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.ProtectedVolume;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Granularity;
import hotline.line.terms.Limits;
import hotline.line.terms.TermsDefaults;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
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
  private static final Minima DEFAULT_MINIMA = TermsDefaults.SEPARATION.minima();
  private static final long DATUM_MARGIN_FT = DEFAULT_MINIMA.datumMarginFeet();
  private static final Granularity DEFAULT_GRANULARITY = TermsDefaults.GRANULARITY;
  private static final Limits DEFAULT_LIMITS = TermsDefaults.LIMITS;

  static LongStream seeds() {
    return Chance.seeds();
  }

  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void answeredEnquiriesDiscloseEveryConflictingVolume(long seed) {
    Chance chance = Chance.of(seed);
    Granularity granularity =
        chance.oneIn(2) ? DEFAULT_GRANULARITY : new Granularity(12, 32, 1_000, 300, 1);
    Limits limits = new Limits(256, DAY_US, chance.pick(List.of(16, 256)), 2 * MINUTE_US, 600);
    List<ExactVolume> ownVolumes = RandomVolumes.randomVolumes(chance, 4);
    List<ExactVolume> otherVolumes = RandomVolumes.randomVolumes(chance, 8);
    Extents recordedExtents = Extents.enclosing(otherVolumes, granularity);
    Extents protectedExtents =
        Extents.enclosingWithMinima(ownVolumes, AgreedMinima.uniform(DEFAULT_MINIMA), granularity);

    List<Extents> requestedExtents =
        new ArrayList<>(List.of(Extents.enclosing(ownVolumes, granularity)));
    List<Extent> unansweredExtents =
        UnansweredExtents.findUnansweredParts(
            protectedExtents, recordedExtents, flattenExtents(requestedExtents), DATUM_MARGIN_FT);
    for (Extents enquiry :
        Enquiries.planEnquiriesCovering(unansweredExtents, granularity, limits).orElseThrow()) {
      assertThat(DisclosurePolicy.checkEnquiryLimits(enquiry, granularity, limits)).isEmpty();
      requestedExtents.add(enquiry);
    }

    assertThat(
            UnansweredExtents.findUnansweredParts(
                protectedExtents,
                recordedExtents,
                flattenExtents(requestedExtents),
                DATUM_MARGIN_FT))
        .isEmpty();
    for (ExactVolume other : otherVolumes) {
      if (ownVolumes.stream()
          .anyMatch(ownVolume ->
              ProtectedVolume.of(ownVolume.volume(), ownVolume.path(), DEFAULT_MINIMA)
                  .conflictsWith(
                      ProtectedVolume.of(other.volume(), other.path(), DEFAULT_MINIMA)))) {
        assertThat(requestedExtents)
            .anyMatch(extents -> extents.intersects(other, DATUM_MARGIN_FT));
      }
    }
  }

  private static List<Extent> flattenExtents(List<Extents> extentSets) {
    return extentSets.stream().flatMap(each -> each.list().stream()).toList();
  }

  private static Extents circularBlockExtents(long radiusMm) {
    Volume volume =
        new Volume(
            new Circle(Position.ofDegrees(47, 8), radiusMm),
            new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 20_000),
            new TimeInterval(
                RandomVolumes.START_OF_2026_US, RandomVolumes.START_OF_2026_US + DAY_US));
    return Extents.enclosing(List.of(new ExactVolume(volume, null)), DEFAULT_GRANULARITY);
  }

  @Test
  void largeAreaIsSplitIntoEnquiriesWithoutRedundantParts() {
    Extents block = circularBlockExtents(200_000_000);
    List<Extents> enquiries =
        Enquiries.planEnquiriesCovering(block.list(), DEFAULT_GRANULARITY, DEFAULT_LIMITS)
            .orElseThrow();
    assertThat(enquiries)
        .hasSizeGreaterThan(10)
        .allMatch(each ->
            DisclosurePolicy.checkEnquiryLimits(each, DEFAULT_GRANULARITY, DEFAULT_LIMITS)
                .isEmpty());
    assertThat(
            UnansweredExtents.findUnansweredParts(
                block, block, flattenExtents(enquiries), DATUM_MARGIN_FT))
        .isEmpty();
    for (Extent part : flattenExtents(enquiries)) {
      List<Extent> rest =
          flattenExtents(enquiries).stream().filter(each -> !each.equals(part)).toList();
      assertThat(UnansweredExtents.findUnansweredParts(block, block, rest, DATUM_MARGIN_FT))
          .isNotEmpty();
    }
  }

  @Test
  void areaBeyondLimitsOfTermsYieldsNoEnquiries() {
    assertThat(
            Enquiries.planEnquiriesCovering(
                circularBlockExtents(Circle.RADIUS_MAX_MM).list(),
                DEFAULT_GRANULARITY,
                DEFAULT_LIMITS))
        .isEmpty();
    Limits belowOneStep = new Limits(256, DAY_US, 256, MINUTE_US / 2, 600);
    assertThat(
            Enquiries.planEnquiriesCovering(
                circularBlockExtents(1_000).list(), DEFAULT_GRANULARITY, belowOneStep))
        .isEmpty();
  }
}
