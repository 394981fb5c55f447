package hotline.node.details;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import org.junit.jupiter.api.Test;

class AccusationQuotaTest {
  private final AccusationQuota quota = new AccusationQuota();

  @Test
  void exhaustedQuotaForOnePartyDoesNotBlockAccusationsAgainstAnother() {
    for (int version = 1; version <= AccusationQuota.ACCUSED_NOTICES_PER_PARTY_MAX; version++) {
      assertThat(quota.tryCountAccusation("south", noticeRefWithVersion(version))).isTrue();
    }
    assertThat(quota.tryCountAccusation("south", noticeRefWithVersion(100))).isFalse();
    assertThat(quota.tryCountAccusation("east", noticeRefWithVersion(101))).isTrue();
  }

  @Test
  void onlyOneAccusationIsAllowedPerNoticeVersion() {
    assertThat(quota.tryCountAccusation("south", noticeRefWithVersion(1))).isTrue();
    assertThat(quota.tryCountAccusation("south", noticeRefWithVersion(1))).isFalse();
  }

  private static NoticeRef noticeRefWithVersion(int version) {
    return new NoticeRef(new EntityId(new byte[EntityId.LENGTH_BYTES]), version);
  }
}
