package hotline.node.scenario.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@GateTest
class QueuedStatementExpiryTest {
  @TempDir Path folder;

  private static boolean hasWithdrawalWarning(LineApi node) {
    return node.line().troubles().stream()
        .map(Views.Trouble::code)
        .anyMatch("notice-taken-back"::equals);
  }

  @Test
  void noticeQueuedTooLongIsWithdrawnAndLaterStatementsProceed() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.unreachableTargets.put(TwoNodes.NORTH, true);
      Reply queued = line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 60));
      assertThat(queued.state()).isEqualTo(Reply.State.QUEUED);
      Reply text =
          line.south().submit(MessageRequest.Send.toAll(MessageKind.TEXT, "still here", "en"));
      assertThat(text.state()).isEqualTo(Reply.State.QUEUED);
      assertThat(hasWithdrawalWarning(line.south())).isFalse();
      line.advanceClockMinutes(2);
      line.waitUntil(() -> hasWithdrawalWarning(line.south()), "the warning is raised");
      line.unreachableTargets.clear();
      String sent = Objects.requireNonNull(text.id());
      line.waitUntil(
          () -> line.north().messages().message(sent).isPresent(), "the later message arrives");
      line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "the outbox is empty");
      List<String> kinds =
          line.north().record().entries(0, 1000).stream()
              .filter(each -> each.party().equals(TwoNodes.SOUTH))
              .map(Views.Entry::kind)
              .toList();
      assertThat(kinds).contains("WITHDRAW").doesNotContain("NOTICE");
      assertThat(line.north().notices().notices(true)).isEmpty();

      Reply redeclared = line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 60));
      assertThat(redeclared.done()).as(redeclared.sentence().toString()).isTrue();
      line.waitUntil(() -> !hasWithdrawalWarning(line.south()), "the warning is cleared");
      line.waitUntil(
          () -> line.north().notices().notices(false).size() == 1, "North sees the new notice");
    }
  }

  /**
   * An officer who was told that a statement is queued no longer waits for the result, so the node
   * must raise a warning if the statement is refused later.
   */
  @Test
  void refusalOfAQueuedStatementRaisesAWarning() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      StatusRequest.Offer offerRequest = new StatusRequest.Offer(null, "As before.", 600);
      String offer =
          Objects.requireNonNull(TwoNodes.assertSucceeded(line.north().submit(offerRequest)).id());
      line.waitUntil(
          () -> line.south().restorationOffers().offers().size() == 1, "south sees the offer");
      line.unreachableTargets.put(TwoNodes.NORTH, true);
      assertThat(
              line.south()
                  .submit(new StatusRequest.Decide(offer, StatusRequest.Verb.ACCEPT, ""))
                  .state())
          .isEqualTo(Reply.State.QUEUED);
      TwoNodes.assertSucceeded(
          line.north().submit(new StatusRequest.Decide(offer, StatusRequest.Verb.WITHDRAW, "")));
      assertThat(line.south().line().troubles())
          .noneMatch(QueuedStatementExpiryTest::isRefusedAcceptanceWarning);
      line.unreachableTargets.clear();
      line.waitUntil(
          () ->
              line.south().line().troubles().stream()
                  .anyMatch(QueuedStatementExpiryTest::isRefusedAcceptanceWarning),
          "the warning is raised");
      assertThat(
              line.south().line().troubles().stream()
                  .filter(QueuedStatementExpiryTest::isRefusedAcceptanceWarning))
          .allMatch(each -> each.sentence().toString().contains("The offer has been withdrawn."));
      String other =
          Objects.requireNonNull(TwoNodes.assertSucceeded(line.north().submit(offerRequest)).id());
      line.waitUntil(
          () -> line.south().restorationOffers().offers().size() == 2,
          "south sees the other offer");
      TwoNodes.assertSucceeded(
          line.south().submit(new StatusRequest.Decide(other, StatusRequest.Verb.ACCEPT, "")));
      line.waitUntil(
          () ->
              line.south().line().troubles().stream()
                  .noneMatch(QueuedStatementExpiryTest::isRefusedAcceptanceWarning),
          "the warning is cleared");
    }
  }

  private static boolean isRefusedAcceptanceWarning(Views.Trouble trouble) {
    return trouble.code().equals("refused-offer-accept");
  }
}
