package hotline.node.scenario.party;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.request.TermsRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.line.evidence.bundle.BundleCheck;
import hotline.line.terms.Membership;
import hotline.line.terms.Terms;
import hotline.node.bundle.Archive;
import hotline.node.keys.LineFolder;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.casefile.BundleTest;
import hotline.record.signature.PublicKey;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a line of two parties that another party joins while it is running, and that one of the
 * parties then leaves.
 */
@LongTest
class MembershipChangeTest {
  private static final String EAST = "east";

  @TempDir private Path folder;

  private static void assertWarningMessageIsDelivered(
      TwoNodes line, String senderParty, List<String> recipientParties) {
    Reply reply =
        assertSucceeded(
            line.api(senderParty).submit(messageRequest("WARNING", "From " + senderParty)));
    for (String party : recipientParties) {
      line.waitUntil(
          () ->
              line.api(party).messages().messages(50).stream()
                  .anyMatch(each -> each.id().equals(reply.id())),
          party + " receives the warning from " + senderParty);
    }
    line.waitUntil(
        () -> areAllEntriesConfirmed(line.api(senderParty)),
        "all entries of " + senderParty + " are confirmed");
  }

  private static MessageRequest.Send messageRequest(String kind, @Nullable String text) {
    return MessageRequest.Send.toAll(RequestEnumParser.parse(MessageKind.class, kind), text, null);
  }

  private static boolean areAllEntriesConfirmed(LineApi api) {
    Views.RecordState record = api.line().record();
    return record.confirmedSize() == record.size();
  }

  private static void restartNodes(TwoNodes line, List<String> parties) throws IOException {
    for (String party : parties) {
      line.stop(party);
    }
    for (String party : parties) {
      line.start(party);
    }
  }

  private static Terms termsInForce(TwoNodes line) {
    return Terms.decode(
            line.north()
                .terms()
                .termsBytes(line.north().terms().currentTerms().getFirst().hash())
                .orElseThrow())
        .toOptional()
        .orElseThrow();
  }

  private static void agreeOnTerms(TwoNodes line, Terms nextTerms, List<String> signingParties) {
    String hash = nextTerms.hash().hex();
    assertSucceeded(line.north().submit(new TermsRequest.Propose(nextTerms.encode())));
    for (String party : signingParties) {
      line.waitUntil(
          () -> line.api(party).terms().termsBytes(hash).isPresent(), party + " sees the proposal");
      assertSucceeded(
          line.api(party).submit(new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, "")));
    }
    line.waitUntil(
        () ->
            signingParties.stream()
                .allMatch(
                    party -> line.api(party).terms().currentTerms().getFirst().hash().equals(hash)),
        "the terms are in force");
  }

  @Test
  void warningsReachAllPartiesAsOneJoinsAndAnotherLeavesAndRejoins() throws Exception {
    try (TwoNodes line = new TwoNodes(folder)) {
      line.extraPeerNames.add(EAST);
      line.start().agreeOnTerms();
      line.joinAsGuest(EAST);
      line.start(EAST);
      line.waitUntil(() -> !line.api(EAST).terms().currentTerms().isEmpty(), "east follows");

      agreeOnTerms(
          line,
          Membership.withParty(
              termsInForce(line).draftSuccessor().build(),
              LineFolder.toPartyTerms(line.partyFile(EAST))),
          List.of(SOUTH, EAST));
      for (String party : List.of(NORTH, SOUTH, EAST)) {
        assertThat(line.api(party).line().parties())
            .extracting(Views.PartyStatus::party)
            .containsExactly(NORTH, SOUTH, EAST);
      }
      assertWarningMessageIsDelivered(line, EAST, List.of(NORTH, SOUTH));
      restartNodes(line, List.of(NORTH, SOUTH, EAST));
      assertWarningMessageIsDelivered(line, EAST, List.of(NORTH, SOUTH));
      assertWarningMessageIsDelivered(line, SOUTH, List.of(NORTH, EAST));
      assertWarningMessageIsDelivered(line, NORTH, List.of(EAST, SOUTH));

      String incident = BundleTest.openIncident(line.south(), -2, -1);
      agreeOnTerms(
          line,
          Membership.withoutParty(termsInForce(line).draftSuccessor().build(), SOUTH),
          List.of(EAST, SOUTH));
      assertWarningMessageIsDelivered(line, EAST, List.of(NORTH));
      assertThat(line.south().submit(messageRequest("STOP", null)).code()).isEqualTo("party-left");
      Files.delete(line.dataFolder(NORTH).resolve("parties").resolve(SOUTH + ".party"));
      restartNodes(line, List.of(NORTH, EAST));
      assertWarningMessageIsDelivered(line, NORTH, List.of(EAST));
      assertWarningMessageIsDelivered(line, EAST, List.of(NORTH));
      assertThat(line.north().line().troubles()).noneMatch(each -> each.code().contains(SOUTH));
      assertFormerPartysStatementsStillVerify(line, incident);

      agreeOnTerms(
          line,
          Membership.withParty(
              termsInForce(line).draftSuccessor().build(),
              LineFolder.toPartyTerms(line.partyFile(SOUTH))),
          List.of(SOUTH, EAST));
      assertWarningMessageIsDelivered(line, SOUTH, List.of(NORTH, EAST));
      assertWarningMessageIsDelivered(line, NORTH, List.of(SOUTH, EAST));
    }
  }

  @Test
  void stopInEffectAppliesToAPartyThatJoinsLater() throws Exception {
    try (TwoNodes line = new TwoNodes(folder)) {
      line.extraPeerNames.add(EAST);
      line.start().agreeOnTerms();
      String stop =
          String.valueOf(assertSucceeded(line.north().submit(messageRequest("STOP", null))).id());
      String ended =
          String.valueOf(
              assertSucceeded(line.north().submit(messageRequest("STOP", "Ended."))).id());
      line.waitUntil(
          () -> line.south().messages().message(stop).isPresent(), "South has received the STOP");
      assertSucceeded(line.south().submit(new MessageRequest.Answer(stop, AnswerWord.WILCO, null)));
      String lifting = String.valueOf(line.north().submit(new MessageRequest.Lift(ended)).id());
      line.waitUntil(
          () -> findMessage(line.north(), stop).delivery().answered() != null,
          "all parties have answered");
      line.waitUntil(
          () -> findMessage(line.north(), lifting).delivery().recorded() != null,
          "the lifting is recorded");
      line.advanceClockMinutes(11);
      line.joinAsGuest(EAST);
      line.start(EAST);
      LineApi east = line.api(EAST);
      line.waitUntil(() -> east.messages().message(lifting).isPresent(), "East follows");
      assertThat(east.messages().openMessages()).isEmpty();

      agreeOnTerms(
          line,
          Membership.withParty(
              termsInForce(line).draftSuccessor().build(),
              LineFolder.toPartyTerms(line.partyFile(EAST))),
          List.of(SOUTH, EAST));

      assertThat(east.messages().openMessages())
          .extracting(MessagingViews.Message::id)
          .containsExactly(stop);
      line.waitUntil(() -> east.line().unacceptedAlarms() > 0, "the late STOP sounds");
      assertThat(east.messages().alarms())
          .extracting(MessagingViews.Message::id)
          .containsExactly(stop);
      assertThat(findMessage(line.north(), stop).delivery().answered()).isNull();
      assertThat(findMessage(line.north(), stop).understood().awaited()).containsExactly(EAST);
      assertThat(findMessage(line.north(), ended).to()).containsExactly(SOUTH);

      assertSucceeded(east.submit(new MessageRequest.Accept(stop, "duty", "Eve")));
      assertSucceeded(east.submit(new MessageRequest.Answer(stop, AnswerWord.WILCO, null)));
      line.waitUntil(
          () -> findMessage(line.north(), stop).delivery().answered() != null, "East has answered");
      assertWarningMessageIsDelivered(line, EAST, List.of(NORTH));
      line.waitUntil(
          () -> east.line().record().size() == line.north().line().record().size(),
          "East has caught up");
      assertThat(east.line().troubles()).noneMatch(each -> each.code().startsWith("refused-"));

      assertSucceeded(line.north().submit(new MessageRequest.Lift(stop)));
      line.waitUntil(
          () -> findMessage(east, stop).understood().lifted() != null,
          "East sees that the STOP is lifted");
      assertThat(east.messages().openMessages()).noneMatch(each -> each.id().equals(stop));
      assertThat(findMessage(line.north(), stop).answers()).hasSize(2);
    }
  }

  /** The STOP arrives while East is not yet a party, so East must send its receipt afterwards. */
  @Test
  void stopIsReportedAsDeliveredToAPartyThatReceivedItBeforeJoining() throws Exception {
    try (TwoNodes line = new TwoNodes(folder)) {
      line.extraPeerNames.add(EAST);
      line.start().agreeOnTerms();
      line.joinAsGuest(EAST);
      LineApi east = line.start(EAST).api();
      line.waitUntil(() -> !east.terms().currentTerms().isEmpty(), "East follows");
      line.unreachableTargets.put(EAST + " " + PeerEndpoints.Call.URGENT, true);
      String stop =
          String.valueOf(assertSucceeded(line.north().submit(messageRequest("STOP", null))).id());
      line.waitUntil(() -> east.messages().message(stop).isPresent(), "East has read the STOP");

      agreeOnTerms(
          line,
          Membership.withParty(
              termsInForce(line).draftSuccessor().build(),
              LineFolder.toPartyTerms(line.partyFile(EAST))),
          List.of(SOUTH, EAST));

      line.waitUntil(
          () -> {
            MessagingViews.Message message = findMessage(line.north(), stop);
            return message.to().contains(EAST) && message.delivery().delivered() != null;
          },
          "North has the receipts of South and East");
    }
  }

  private static MessagingViews.Message findMessage(LineApi node, String id) {
    return node.messages().message(id).orElseThrow();
  }

  @Test
  void stopFromDepartedPartyStaysOpenForOneDutyShift() throws Exception {
    try (TwoNodes line = new TwoNodes(folder)) {
      line.extraPeerNames.add(EAST);
      line.start().agreeOnTerms();
      line.joinAsGuest(EAST);
      line.start(EAST);
      agreeOnTerms(
          line,
          Membership.withParty(
              termsInForce(line).draftSuccessor().build(),
              LineFolder.toPartyTerms(line.partyFile(EAST))),
          List.of(SOUTH, EAST));
      String stop =
          String.valueOf(assertSucceeded(line.south().submit(messageRequest("STOP", null))).id());
      line.waitUntil(
          () ->
              line.north()
                  .messages()
                  .message(stop)
                  .map(each -> each.delivery().recorded())
                  .isPresent(),
          "the STOP is recorded");
      assertSucceeded(line.north().submit(new MessageRequest.Accept(stop, "duty", "Ann")));
      agreeOnTerms(
          line,
          Membership.withoutParty(termsInForce(line).draftSuccessor().build(), SOUTH),
          List.of(EAST, SOUTH));
      assertThat(line.north().line().parties())
          .extracting(Views.PartyStatus::party)
          .doesNotContain(SOUTH);
      assertThat(line.north().messages().openMessages())
          .extracting(MessagingViews.Message::id)
          .containsExactly(stop);
      line.advanceClockMinutes(13 * 60);
      assertThat(line.north().messages().openMessages()).isEmpty();
    }
  }

  private void assertFormerPartysStatementsStillVerify(TwoNodes line, String incident)
      throws Exception {
    line.waitUntil(
        () -> BundleTest.tryExportBundle(line.api(EAST), incident).isPresent(),
        "East can export the bundle");
    Map<String, PublicKey> roots = BundleTest.rootKeys(folder);
    roots.put(EAST, line.partyFile(EAST).root());
    SortedMap<String, byte[]> files =
        Archive.unpack(BundleTest.tryExportBundle(line.api(EAST), incident).orElseThrow());
    BundleCheck.Result result = new BundleCheck(files, roots).run();
    assertThat(result.fault()).isNull();
    assertThat(result.held())
        .contains(
            "the root key of east is the one given", "the root key of south is the one given");
    roots.put(EAST, line.partyFile(SOUTH).root());
    assertThat(new BundleCheck(files, roots).run().fault()).contains("root key of east");
  }
}
