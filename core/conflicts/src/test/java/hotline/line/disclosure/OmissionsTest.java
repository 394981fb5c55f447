package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Granularity;
import hotline.line.terms.TermsDefaults;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that honest answers are never taken for omissions, and that most omissions are provable.
 */
@GateTest
class OmissionsTest {
  private static final Granularity GRANULARITY = TermsDefaults.GRANULARITY;

  @Test
  void honestAnswersAreBelievedAndMostOmissionsAreProvable() {
    Chance chance = Chance.of(1);
    int disclosedCount = 0;
    int provableCount = 0;
    for (int round = 0; round < 200; round++) {
      List<ExactVolume> volumes = RandomVolumes.randomVolumes(chance, 8);
      Extents notice = Extents.enclosing(volumes, GRANULARITY);
      Extents request = Extents.enclosing(RandomVolumes.randomVolumes(chance, 8), GRANULARITY);
      List<ExactVolume> honest =
          volumes.stream().filter(each -> request.intersects(each, 0)).toList();
      List<ExactVolume> required =
          volumes.stream().filter(each -> Omissions.mustBeDisclosed(request.list(), each)).toList();
      assertThat(honest).containsAll(required);
      assertThat(Omissions.leavesCoveredExtentEmpty(request.list(), notice, honest)).isFalse();
      assertThat(Omissions.leavesCoveredExtentEmpty(notice.list(), notice, volumes)).isFalse();
      assertThat(Omissions.leavesCoveredExtentEmpty(notice.list(), notice, List.of())).isTrue();
      assertThat(Omissions.coversWholeNotice(notice.list(), notice)).isTrue();
      disclosedCount += honest.size();
      provableCount += required.size();
    }
    assertThat(provableCount).isGreaterThan(disclosedCount / 2);
  }
}
