package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.UnrecordedStatementApi.Unrecorded;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.PartyState;
import hotline.api.view.UnrecordedState;
import hotline.api.view.Views;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerProblems;
import hotline.node.scenario.TwoNodes;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that status changes, questions and answers are also delivered directly between nodes, so
 * that a host cannot suppress them by not recording them.
 */
@GateTest
@RatisInGate
class DirectDeliveryTest {
  private static final Request SUSPEND_REQUEST =
      new StatusRequest.State(PartyState.SUSPENDED, null, null, "after an incident");
  private static final Request RESTORE_REQUEST =
      new StatusRequest.State(PartyState.IN_FORCE, null, null, "resumed");
  private static final Request QUERY_REQUEST =
      MessageRequest.Send.toAll(MessageKind.QUERY, "Is this your aircraft?", "en");

  private TwoNodes line;

  @BeforeEach
  void startLine(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
    line.awaitAllEntriesConfirmedAtSouth();
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  @Test
  void suspensionArrivesWhileTheSequencerIsStoppedAndIsShownOnceWhenRecorded() {
    assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
    String id = submitAndGetId(line.south(), SUSPEND_REQUEST);

    awaitWarning(line.north(), "direct-suspension-south");
    Unrecorded arrived = unrecordedStatements(line.north()).getFirst();
    assertThat(arrived.id()).isEqualTo(id);
    assertThat(arrived.state()).isEqualTo(UnrecordedState.PENDING);
    assertThat(Objects.requireNonNull(arrived.status()).words()).isEqualTo("after an incident");
    byte[] evidence = line.north().unrecordedStatements().unrecordedStatement(id).orElseThrow();
    assertThat(((Statement) Statements.parse(evidence)).id()).hasToString(id);

    line.advanceClockMinutes(2);
    assertThat(unrecordedStatements(line.north()).getFirst().state())
        .isEqualTo(UnrecordedState.OVERDUE);
    awaitWarning(line.north(), "direct-overdue-south");
    awaitWarning(line.south(), "not-ordered");
    assertThat(warningText(line.south(), "not-ordered")).doesNotContain("Direct delivery");

    assertSucceeded(line.north().submit(new RecordRequest.Sequencer(true)));
    line.waitUntil(
        () -> southStatusSeenByNorth() == PartyState.SUSPENDED, "the suspension is recorded");
    assertThat(unrecordedStatements(line.north())).isEmpty();
    line.waitUntil(
        () -> !warningCodes(line.south()).contains("not-ordered"), "south's warning ends");
    line.waitUntil(
        () -> warningCodes(line.north()).stream().noneMatch(code -> code.startsWith("direct-")),
        "north's warnings end");
    assertThat(line.peerEndpoints(NORTH).post(Call.DIRECT, evidence).status()).isEqualTo(204);
    assertThat(unrecordedStatements(line.north())).as("after a replay").isEmpty();
  }

  @Test
  void restorationHasNoEffectUntilItIsRecorded() {
    assertSucceeded(line.south().submit(SUSPEND_REQUEST));
    line.waitUntil(
        () -> southStatusSeenByNorth() == PartyState.SUSPENDED, "the suspension is recorded");
    blockSouthSubmissions();

    submitAndGetId(line.south(), RESTORE_REQUEST);

    line.waitUntil(() -> unrecordedStatements(line.north()).size() == 1, "the restoration arrives");
    assertThat(southStatusSeenByNorth()).isEqualTo(PartyState.SUSPENDED);
  }

  /**
   * The host records its answer before it records South's question. At that position in the record
   * the answer has no effect, so it must take effect once the question is recorded.
   */
  @Test
  void answerRecordedBeforeItsQuestionIsShownAndTakesEffectLater() throws IOException {
    blockSouthSubmissions();
    String question = submitAndGetId(line.south(), QUERY_REQUEST);
    line.waitUntil(
        () -> line.north().messages().message(question).isPresent(), "the question arrives");
    assertThat(findMessage(line.north(), question).index()).isNull();

    assertSucceeded(
        line.north().submit(new MessageRequest.Answer(question, AnswerWord.AFFIRM, "Ours.")));
    assertThat(
            line.north()
                .submit(new MessageRequest.Answer(question, AnswerWord.NEGATIVE, null))
                .code())
        .isEqualTo("answered-otherwise");
    line.waitUntil(() -> unrecordedStatements(line.south()).size() == 1, "the answer arrives");
    assertThat(unrecordedStatements(line.south()).getFirst().word()).isEqualTo(AnswerWord.AFFIRM);
    assertThat(findMessage(line.south(), question).delivery().answered()).isNull();

    line.stop(NORTH);
    line.start(NORTH);
    line.interceptNorth(honest -> honest);

    line.waitUntil(
        () -> findMessage(line.south(), question).delivery().answered() != null,
        "the answer takes effect");
    assertThat(findMessage(line.south(), question).answers())
        .extracting(MessagingViews.PartyAnswer::text)
        .containsExactly("Ours.");
    assertThat(unrecordedStatements(line.south())).isEmpty();
    assertThat(unrecordedStatements(line.north())).isEmpty();
    assertThat(line.north().messages().messages(10))
        .extracting(MessagingViews.Message::id)
        .containsOnlyOnce(question);
  }

  @Test
  void statementThatTheHostRefusesToAdmitIsDeliveredAcrossRestarts() throws IOException {
    Set<Call> allowedCalls = Set.of(Call.URGENT, Call.ADD_CHECKPOINT);
    stubNorthResponses(call ->
        allowedCalls.contains(call)
            ? 0
            : call == Call.STATEMENTS ? 422 : call == Call.DIRECT ? 503 : 404);
    Reply refused = line.south().submit(SUSPEND_REQUEST);
    assertThat(refused.state()).as("the refusal is unsigned").isEqualTo(Reply.State.QUEUED);
    line.waitUntil(() -> directCallReceived, "south tries to deliver it");

    line.stop(SOUTH);
    stubNorthResponses(call -> call == Call.STATEMENTS ? 422 : 0);
    line.start(SOUTH);
    line.waitUntil(() -> unrecordedStatements(line.north()).size() == 1, "the suspension arrives");
    // Deliver the statement again, because that call returns only once North has written the
    // statement to disk.
    byte[] bytes =
        line.north()
            .unrecordedStatements()
            .unrecordedStatement(Objects.requireNonNull(refused.id()))
            .orElseThrow();
    assertThat(line.peerEndpoints(NORTH).post(Call.DIRECT, bytes).status()).isEqualTo(204);

    line.stop(SOUTH);
    line.stop(NORTH);
    line.start(NORTH);
    line.advanceClockMinutes(3 * 24 * 60);
    assertThat(unrecordedStatements(line.north()))
        .singleElement()
        .matches(Unrecorded::announcesSuspension);
  }

  @Test
  void senderIsWarnedIfHostPromisesButRejectsDirectDelivery() {
    // North records the statement and returns a promise, but South cannot download the entry before
    // it. North also answers direct deliveries with HTTP 404.
    line.unreachableTargets.put(NORTH + " FILES", true);
    var _ =
        submitAndGetId(line.north(), MessageRequest.Send.toAll(MessageKind.TEXT, "Hello.", "en"));
    stubNorthResponses(call -> call == Call.DIRECT ? 404 : 0);
    assertThat(line.south().submit(SUSPEND_REQUEST).state()).isEqualTo(Reply.State.QUEUED);
    line.waitUntil(() -> directCallReceived, "south tries to deliver it");

    line.advanceClockMinutes(1);

    awaitWarning(line.south(), "not-ordered");
    assertThat(warningText(line.south(), "not-ordered"))
        .contains("Direct delivery to north has failed");
  }

  private volatile boolean directCallReceived;

  /**
   * Makes North reject the statements that South submits for the record, while it still handles
   * South's other calls.
   */
  private void blockSouthSubmissions() {
    Set<Call> allowedCalls = Set.of(Call.URGENT, Call.DIRECT, Call.ADD_CHECKPOINT, Call.DETAILS);
    stubNorthResponses(call -> allowedCalls.contains(call) ? 0 : 503);
  }

  /**
   * Makes North answer each call with the HTTP status that the function returns. If that is 0,
   * North's node handles the call normally.
   */
  private void stubNorthResponses(Function<Call, Integer> httpStatusForCall) {
    line.interceptNorth(honest ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            if (call == Call.DIRECT) {
              directCallReceived = true;
            }
            int chosen = httpStatusForCall.apply(call);
            return chosen == 0
                ? honest.post(call, body)
                : PeerProblems.problem(chosen, "bad-signature", "The host declines.");
          }

          @Override
          public PeerReply serveFile(Log log, String path) {
            return honest.serveFile(log, path);
          }
        });
  }

  private static String submitAndGetId(LineApi api, Request request) {
    return Objects.requireNonNull(assertSucceeded(api.submit(request)).id());
  }

  private PartyState southStatusSeenByNorth() {
    return line.north().line().parties().getLast().state();
  }

  private static List<Unrecorded> unrecordedStatements(LineApi api) {
    return api.unrecordedStatements().unrecorded();
  }

  private static MessagingViews.Message findMessage(LineApi api, String id) {
    return api.messages().message(id).orElseThrow();
  }

  private static List<String> warningCodes(LineApi api) {
    return api.line().troubles().stream().map(Views.Trouble::code).toList();
  }

  private static String warningText(LineApi api, String code) {
    return api.line().troubles().stream()
        .filter(each -> each.code().equals(code))
        .findFirst()
        .orElseThrow()
        .sentence()
        .toString();
  }

  private void awaitWarning(LineApi api, String code) {
    line.waitUntil(() -> warningCodes(api).contains(code), "the warning " + code);
  }
}
