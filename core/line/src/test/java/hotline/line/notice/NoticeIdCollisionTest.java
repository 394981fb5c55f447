package hotline.line.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Extent;
import hotline.line.Outcome;
import hotline.line.base.Correction;
import hotline.line.base.EntityId;
import hotline.line.base.RulesVersion;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.record.merkle.Merkle;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that a party cannot take over another party's notice by declaring the same id first. */
class NoticeIdCollisionTest {
  private static final Extent SAMPLE_EXTENT = AirspaceSamples.extent(46, 8, 10, 0);
  private static final Extent DISTANT_EXTENT = AirspaceSamples.extent(-40, 170, 10, 0);

  private final TestLine line = TestLine.createWithParties(false, "east", "north", "south");

  private static NoticeBody.Declare declarationBody(EntityId noticeId, Extent extent) {
    return new NoticeBody.Declare(
        noticeId, 1, "transit", List.of(extent), Merkle.EMPTY_ROOT, 4, Optional.empty());
  }

  private String submitAndGetOutcomeCode(String party, NoticeBody body) {
    return line.submit(party, body).code();
  }

  /**
   * Checks that a party cannot block a notice by declaring the same id first. The host could try
   * this, because it sees North's signed notice before recording it.
   */
  @Test
  void declarationsOfSameIdByTwoPartiesAreBothAccepted() {
    for (RulesVersion rules : RulesVersion.values()) {
      TestLine each = TestLine.createWithRules(rules);
      var northNotice =
          each.draft(
                  each.nodeSigner("north"), AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT))
              .sign();
      each.submitAccepted("south", AirspaceSamples.noticeDeclaration(1, 1, DISTANT_EXTENT));
      assertThat(each.appendEntry(northNotice).code())
          .isEqualTo(rules.has(Correction.OWN_NOTICE_IDS) ? "ok" : "not-owner");
    }
  }

  @Test
  void idUsedByTwoPartiesRefersToEachPartysOwnNotice() {
    line.submitAccepted("south", AirspaceSamples.noticeDeclaration(1, 1, DISTANT_EXTENT));
    line.submitAccepted("north", AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
    Notice northNotice = onlyLiveNoticeOf("north");

    assertThat(
            submitAndGetOutcomeCode(
                "north", AirspaceSamples.noticeDeclaration(1, 2, SAMPLE_EXTENT)))
        .isEqualTo("ok");
    assertThat(
            submitAndGetOutcomeCode(
                "north",
                new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 2, NoticeState.ACTIVATED)))
        .isEqualTo("ok");
    assertThat(onlyLiveNoticeOf("north").state()).isEqualTo(NoticeState.ACTIVATED);
    assertThat(onlyLiveNoticeOf("south").state()).isEqualTo(NoticeState.ACCEPTED);
    assertThat(submitAndGetOutcomeCode("south", new NoticeBody.End(AirspaceSamples.entityId(1), 1)))
        .isEqualTo("ok");
    assertThat(
            submitAndGetOutcomeCode(
                "north", AirspaceSamples.noticeDeclaration(1, 3, SAMPLE_EXTENT)))
        .isEqualTo("ok");
    assertThat(submitAndGetOutcomeCode("north", new NoticeBody.End(northNotice.entity(), 3)))
        .isEqualTo("ok");
    assertThat(submitAndGetOutcomeCode("north", new NoticeBody.End(AirspaceSamples.entityId(1), 3)))
        .isEqualTo("notice-ended");
    assertThat(
            submitAndGetOutcomeCode(
                "north", AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT)))
        .isEqualTo("notice-ended");
  }

  /**
   * Checks that two notices declared with the same id are stored under different ids, so that other
   * parties can refer to each of them unambiguously.
   */
  @Test
  void otherPartiesReferToNoticeByItsStoredId() {
    line.submitAccepted("south", AirspaceSamples.noticeDeclaration(1, 1, DISTANT_EXTENT));
    line.submitAccepted("north", AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
    EntityId northNotice = onlyLiveNoticeOf("north").entity();
    assertThat(northNotice).isNotEqualTo(AirspaceSamples.entityId(1));

    assertThat(submitAndGetOutcomeCode("east", disputeBody(northNotice))).isEqualTo("ok");
    assertThat(submitAndGetOutcomeCode("east", disputeBody(AirspaceSamples.entityId(1))))
        .isEqualTo("ok");
    assertThat(onlyLiveNoticeOf("north").disputes()).hasSize(1);
    assertThat(onlyLiveNoticeOf("south").disputes()).hasSize(1);
    assertThat(submitAndGetOutcomeCode("south", disputeBody(AirspaceSamples.entityId(1))))
        .as("a dispute refers to the other party's notice with this id")
        .isEqualTo("ok");
    assertThat(onlyLiveNoticeOf("north").disputes()).hasSize(2);
  }

  @Test
  void reservedIdCannotBeUsedByAnotherParty() {
    EntityId reserved = AirspaceSamples.entityId(7).deriveIdReservedTo("north");
    assertThat(reserved.isReservedTo("north")).isTrue();
    assertThat(reserved.isReservedTo("south")).isFalse();

    Outcome taken = line.submit("south", declarationBody(reserved, DISTANT_EXTENT));

    assertThat(taken.code()).isEqualTo("not-owner");
    assertThat(taken.sentence()).contains("north");
    assertThat(submitAndGetOutcomeCode("north", declarationBody(reserved, SAMPLE_EXTENT)))
        .isEqualTo("ok");
    assertThat(onlyLiveNoticeOf("north").entity()).isEqualTo(reserved);
  }

  private static NoticeBody.Dispute disputeBody(EntityId noticeId) {
    return new NoticeBody.Dispute(noticeId, 1, NoticeBody.Ground.TIME, "too early");
  }

  private Notice onlyLiveNoticeOf(String party) {
    return line.state.notices().liveNotices().stream()
        .filter(each -> each.party().equals(party))
        .reduce((_, _) -> {
          throw new AssertionError("the party has more than one live notice");
        })
        .orElseThrow();
  }
}
