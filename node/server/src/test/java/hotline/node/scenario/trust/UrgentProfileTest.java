package hotline.node.scenario.trust;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.FlightCheck;
import hotline.api.query.LineApi;
import hotline.api.request.CallRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.Certainty;
import hotline.api.view.MessageKind;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the host of a line whose other party answers urgent calls only. */
@GateTest
class UrgentProfileTest {
  private static final String SENTENCE =
      "South receives urgent messages only. It does not see your flights, and you do not see its"
          + " flights.";

  @TempDir private Path folder;

  /** The calls to South that the urgent profile does not include. */
  private final Set<String> otherCalls = ConcurrentHashMap.newKeySet();

  private TwoNodes startLine() throws IOException {
    TwoNodes line = new TwoNodes(folder);
    line.southHasUrgentProfile = true;
    line.interceptSouth(node ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            return call == Call.URGENT ? node.post(call, body) : notFound(call.path());
          }

          @Override
          public PeerReply serveFile(Log log, String path) {
            return notFound(path);
          }

          private PeerReply notFound(String path) {
            otherCalls.add(path);
            return PeerProblems.problem(404, "not-found", "There is no such call.");
          }
        });
    return line.start().agreeOnTerms();
  }

  @Test
  void worksAloneAndContinuesWithAFullNode() throws IOException {
    try (TwoNodes line = startLine()) {
      LineApi north = line.north();
      assertSucceeded(north.submit(new WatchRequest.Take("duty", "Anna")));
      var flight = line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 60);
      FlightCheck check = north.flightChecks().checkFlight(flight);
      assertThat(check.free()).isFalse();
      assertThat(check.summary()).hasToString(SENTENCE);
      Reply declared = assertSucceeded(north.submit(flight));
      assertThat(declared.sentence().toString()).contains(SENTENCE).doesNotContain("confirmed");

      Terms later =
          line.defaultTerms()
              .draftSuccessor()
              .set(Clauses.EFFECTIVE_US, Optional.of(4_000_000_000_000_000L))
              .build();
      List<Request> excluded =
          List.of(
              MessageRequest.Send.toAll(MessageKind.TEXT, "Hello", null),
              MessageRequest.Send.toAll(MessageKind.QUERY, "Ready?", null),
              new StatusRequest.State(PartyState.SUSPENDED, null, null, "weather"),
              new CallRequest.RingParty(SOUTH, "duty", "Anna"),
              new TermsRequest.Propose(later.encode()));
      assertThat(north.submitAll(excluded))
          .extracting(Reply::code)
          .hasSameSizeAs(excluded)
          .containsOnly(RefusalCodes.URGENT_PROFILE);
      assertThatThrownBy(() -> north.offlineTransfer().exportTransferFile(1))
          .isInstanceOf(RefusedException.class);

      // The host records after a restart without waiting for a copy that does not exist.
      line.stop(SOUTH);
      line.stop(NORTH);
      line.start(NORTH);
      assertThat(line.north().submit(new WatchRequest.Take("duty", "Ben")).state())
          .isEqualTo(Reply.State.RECORDED);
      assertThat(line.north().line().record().confirmedSize()).isZero();
      assertThat(otherCalls).isEmpty();

      line.southHasUrgentProfile = false;
      line.interceptSouth(node -> node);
      line.start(SOUTH);
      line.nodes.get(NORTH).reload(() -> line.config(NORTH));
      long size = line.north().line().record().size();
      line.waitUntil(
          () -> line.north().line().record().confirmedSize() >= size, "the history is confirmed");
      assertThat(line.north().line().urgentProfile()).isNull();
      assertThat(line.south().notices().notices(false)).hasSize(1);
    }
  }

  @Test
  void stopIsStillDeliveredAfterAnOutageOfMoreThanADay() throws IOException {
    try (TwoNodes line = startLine()) {
      line.unreachableTargets.put(SOUTH, true);
      line.unreachableTargets.put(NORTH, true);
      Reply stop =
          assertSucceeded(
              line.north().submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)));
      String id = Objects.requireNonNull(stop.id());
      line.waitUntil(
          () ->
              line.north()
                  .messages()
                  .message(id)
                  .filter(each -> each.delivery().recorded() != null)
                  .isPresent(),
          "the STOP is recorded");
      line.stop(NORTH);
      line.advanceClockMinutes(25 * 60);
      line.unreachableTargets.remove(SOUTH);
      line.start(NORTH);
      line.waitUntil(() -> line.south().messages().message(id).isPresent(), "the STOP arrives");
    }
  }

  @Test
  @LongTest
  void flightOfThatPartyRaisesAWarningAndRemainsAPossibleConflict() throws IOException {
    try (TwoNodes line = startLine()) {
      var flight = line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 60);
      assertSucceeded(line.north().submit(flight));
      assertSucceeded(line.south().submit(flight));
      line.waitUntil(() -> !line.north().conflicts().conflicts(false).isEmpty(), "a conflict");
      line.waitUntil(
          () ->
              line.south().conflicts().conflicts(false).stream()
                  .anyMatch(each -> each.certainty() == Certainty.EXACT),
          "North has answered South's request for details");

      assertThat(line.north().conflicts().conflicts(false).getFirst().certainty())
          .isEqualTo(Certainty.POSSIBLE);
      assertThat(line.north().line().troubles())
          .extracting(Views.Trouble::code)
          .contains("profile-exceeded-south");
      assertThat(otherCalls).isEmpty();
    }
  }
}
