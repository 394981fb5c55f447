package hotline.line.casefile;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.base.NoticeRef;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.ThirdPartyBody;
import hotline.line.body.ThirdPartyBody.Step;
import hotline.line.body.ThirdPartyBody.To;
import hotline.line.body.ThirdPartyBody.What;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.thirdparty.Relay;
import hotline.line.thirdparty.ThirdPartyEffect;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the statements in which a party reports whether it can reach a third party, and which
 * messages and notices it has passed on to that third party.
 */
class ThirdPartyTest {
  private static final To CIVIL_RECIPIENT = new To.ThirdParty("civil");
  private static final To TOWER_RECIPIENT = new To.Unit("Tower 2");

  private final TestLine line = TestLine.createWithParties(false, "east", "north", "south");

  @Test
  void latestReachabilityStatementOfEachPartyApplies() {
    assertThat(line.state.thirdParties().findReachability("north", "civil")).isEmpty();
    line.submitAccepted("north", new ThirdPartyBody.Reach("civil", true, "by telephone"));
    line.submitAccepted("north", new ThirdPartyBody.Reach("civil", false, "the line is dead"));
    line.submitAccepted("south", new ThirdPartyBody.Reach("civil", true, ""));
    assertThat(
            line.state
                .thirdParties()
                .findReachability("north", "civil")
                .orElseThrow()
                .content()
                .can())
        .isFalse();
    assertThat(line.state.thirdParties().reachabilityReports()).hasSize(2);
    assertThat(line.submit("north", new ThirdPartyBody.Reach("moon", true, "")).code())
        .isEqualTo("third-party-unknown");
    TestSigner north = line.nodeSigner("north");
    ThirdPartyBody.Reach drill = new ThirdPartyBody.Reach("civil", true, "");
    assertThat(line.submit(north, line.draft(north, drill).withMode(Mode.EXERCISE)).code())
        .isEqualTo("wrong-mode");
  }

  @Test
  void noticeCanBeRelayedOnlyToThirdPartiesThatItsOwnerAllows() {
    line.submitAccepted("south", noticeThatMayBeRelayedTo(1, List.of("civil")));
    NoticeRef notice = new NoticeRef(AirspaceSamples.entityId(1), 1);
    assertThat(submitRelay("north", new What.Declared(notice), CIVIL_RECIPIENT, Step.HANDED_ON))
        .isEqualTo("ok");
    assertThat(
            submitRelay(
                "north", new What.Declared(notice), new To.ThirdParty("rescue"), Step.HANDED_ON))
        .isEqualTo("not-released");
    assertThat(
            submitRelay(
                "north", new What.Declared(notice), new To.ThirdParty("moon"), Step.HANDED_ON))
        .isEqualTo("third-party-unknown");
    assertThat(submitRelay("north", new What.Declared(notice), TOWER_RECIPIENT, Step.HANDED_ON))
        .as("a party may relay to its own unit")
        .isEqualTo("ok");
    assertThat(submitRelay("south", new What.Declared(notice), CIVIL_RECIPIENT, Step.HANDED_ON))
        .isEqualTo("own-item");
    NoticeRef later = new NoticeRef(AirspaceSamples.entityId(1), 2);
    assertThat(submitRelay("east", new What.Declared(later), CIVIL_RECIPIENT, Step.HANDED_ON))
        .isEqualTo("version-old");
    NoticeRef unknown = new NoticeRef(AirspaceSamples.entityId(9), 1);
    assertThat(submitRelay("east", new What.Declared(unknown), CIVIL_RECIPIENT, Step.HANDED_ON))
        .isEqualTo("notice-unknown");
  }

  @Test
  void relayOfNoticeCanBeConfirmedAfterNoticeHasEnded() {
    line.submitAccepted("south", noticeThatMayBeRelayedTo(1, List.of("civil")));
    What notice = new What.Declared(new NoticeRef(AirspaceSamples.entityId(1), 1));
    submitRelay("north", notice, CIVIL_RECIPIENT, Step.HANDED_ON);
    line.submitAccepted("south", new NoticeBody.End(AirspaceSamples.entityId(1), 1));
    assertThat(submitRelay("north", notice, CIVIL_RECIPIENT, Step.CONFIRMED)).isEqualTo("ok");
    assertThat(submitRelay("east", notice, CIVIL_RECIPIENT, Step.HANDED_ON))
        .isEqualTo("notice-ended");
    assertThat(line.state.thirdParties().relaysOf(notice))
        .extracting(each -> each.content().step())
        .containsExactly(Step.CONFIRMED);
  }

  @Test
  void onlyAddresseesCanRelayMessage() {
    What stop =
        new What.Message(DisputeSamples.statementId(line.submitAccepted("south", stopMessage())));
    Outcome outcome =
        line.submit(
            "north",
            new ThirdPartyBody.Relay(stop, TOWER_RECIPIENT, Step.HANDED_ON, Optional.of("read")));
    assertThat(outcome.effects())
        .anySatisfy(effect -> assertThat(effect).isInstanceOf(ThirdPartyEffect.Relayed.class));
    assertThat(submitRelay("south", stop, TOWER_RECIPIENT, Step.HANDED_ON))
        .isEqualTo("not-addressed");
    assertThat(submitRelay("east", stop, TOWER_RECIPIENT, Step.COULD_NOT)).isEqualTo("ok");
    assertThat(line.state.thirdParties().relaysOf(stop))
        .extracting(each -> each.said().party())
        .containsExactly("north", "east");
    What unknownMessage = new What.Message(StatementId.of(new byte[32]));
    assertThat(submitRelay("north", unknownMessage, TOWER_RECIPIENT, Step.HANDED_ON))
        .isEqualTo("message-unknown");
  }

  @Test
  void limitOnRelayRecipientsIsPerParty() {
    What stop =
        new What.Message(DisputeSamples.statementId(line.submitAccepted("south", stopMessage())));
    for (int i = 0; i < 16; i++) {
      assertThat(submitRelay("north", stop, new To.Unit("Tower " + i), Step.HANDED_ON))
          .isEqualTo("ok");
    }
    assertThat(submitRelay("north", stop, new To.Unit("Tower 16"), Step.HANDED_ON))
        .isEqualTo("relayed-enough");
    assertThat(submitRelay("north", stop, new To.Unit("Tower 3"), Step.CONFIRMED)).isEqualTo("ok");
    assertThat(submitRelay("east", stop, new To.Unit("Tower 16"), Step.HANDED_ON)).isEqualTo("ok");
  }

  @GateTest
  @Test
  void floodOfRelayReportsDoesNotEvictReportsOfOtherParties() {
    What first =
        new What.Message(DisputeSamples.statementId(line.submitAccepted("south", stopMessage())));
    submitRelay("north", first, TOWER_RECIPIENT, Step.HANDED_ON);
    submitRelay("east", first, TOWER_RECIPIENT, Step.HANDED_ON);
    for (int i = 0; i < 625; i++) {
      What stop =
          new What.Message(DisputeSamples.statementId(line.submitAccepted("south", stopMessage())));
      for (int tower = 0; tower < 16; tower++) {
        submitRelay("north", stop, new To.Unit("Tower " + tower), Step.HANDED_ON);
      }
    }
    assertThat(line.state.thirdParties().relaysOf(first))
        .extracting(Relay::said)
        .extracting("party")
        .containsExactly("east");
  }

  private static MessageBody.Message stopMessage() {
    return MessageBody.Message.withoutContent(Kind.STOP);
  }

  private static NoticeBody.Declare noticeThatMayBeRelayedTo(
      long version, List<String> thirdPartyNames) {
    NoticeBody.Declare plain =
        AirspaceSamples.noticeDeclaration(1, version, AirspaceSamples.extent(46, 8, 10, 0));
    return new NoticeBody.Declare(
        plain.entity(),
        version,
        plain.category(),
        plain.extents(),
        plain.commitment(),
        plain.leaves(),
        plain.answers(),
        thirdPartyNames);
  }

  private String submitRelay(String party, What relayedItem, To recipient, Step step) {
    return line.submit(
            party, new ThirdPartyBody.Relay(relayedItem, recipient, step, Optional.empty()))
        .code();
  }
}
