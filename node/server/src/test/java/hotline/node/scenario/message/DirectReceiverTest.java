package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.UnrecordedStatementApi.Unrecorded;
import hotline.api.request.StatusRequest;
import hotline.api.view.PartyState;
import hotline.api.view.UnrecordedState;
import hotline.api.view.Views;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.body.Word;
import hotline.node.base.Micros;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.scenario.TwoNodes;
import hotline.record.merkle.Hash;
import hotline.record.signature.Signer;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how North handles directly delivered statements, which the test signs with South's key. */
@GateTest
class DirectReceiverTest {
  private static final Body QUERY_BODY = MessageBody.Message.withoutContent(Kind.QUERY);

  private TwoNodes line;
  private LineId lineId;
  private Hash termsHash;
  private Signer southKey;
  private Mode signingMode = Mode.LIVE;
  private long createdChainCount;
  private long signingClockErrorUs;

  @BeforeEach
  void startLine(@TempDir Path folder) throws IOException {
    // The statements of this test have no basis, so rules 3 would refuse a restoration.
    line = new TwoNodes(folder, RulesVersion.TWO).start().agreeOnTerms();
    lineId = new LineFolder(line.dataFolder(SOUTH)).readGenesis().orElseThrow().lineId();
    southKey = PartyKeys.openOrGenerate(line.dataFolder(SOUTH).resolve("keys"), line.random).node();
    termsHash = line.defaultTerms().hash();
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  @Test
  void withdrawnRefusedOrReplacedStatementsRaiseWarningsAndAreRetained() throws IOException {
    Statement first = beginAndRecordNewChain();
    Statement withdrawn = sign(first, suspensionBody(Scope.WHOLE_LINE));
    Statement second = beginAndRecordNewChain();
    Statement replaced = sign(second, suspensionBody(Scope.WHOLE_LINE));
    Statement refused =
        sign(
            beginAndRecordNewChain(),
            suspensionBody(new Scope(Optional.of("nowhere"), Optional.empty())));
    Statement waiting = sign(beginAndRecordNewChain(), QUERY_BODY);
    for (Statement each : List.of(withdrawn, replaced, refused, waiting)) {
      assertThat(deliverDirectly(each).status()).isEqualTo(204);
    }

    submitToRecord(sign(first, new ChainBody.Withdraw(withdrawn.id())));
    submitToRecord(sign(second, QUERY_BODY));
    submitToRecord(refused);
    // A WITHDRAW with a different sequence number has no effect, whichever statement it names.
    submitToRecord(sign(beginAndRecordNewChain(), new ChainBody.Withdraw(waiting.id())));

    line.waitUntil(
        () ->
            northWarningCodes()
                    .containsAll(List.of("direct-withdrawn-south", "direct-refused-south"))
                && !northWarningCodes().contains("direct-suspension-south"),
        "the expected warnings are raised");
    line.waitUntil(
        () ->
            unrecordedStatementsAtNorth().stream()
                .anyMatch(each -> each.state() == UnrecordedState.REFUSED),
        "the refusal is shown");
    line.stop(NORTH);
    line.start(NORTH);
    // The background task that raises this warning also stores the time at which each statement was
    // withdrawn, replaced or refused.
    line.waitUntil(
        () -> northWarningCodes().contains("direct-refused-south"),
        "the warning is raised again after the restart");
    assertThat(unrecordedStatementsAtNorth())
        .extracting(Unrecorded::state)
        .containsExactly(
            UnrecordedState.WITHDRAWN,
            UnrecordedState.ABANDONED,
            UnrecordedState.REFUSED,
            UnrecordedState.PENDING);
    line.advanceClockMinutes(25 * 60);
    assertThat(unrecordedStatementsAtNorth()).hasSize(4).noneMatch(Unrecorded::open);
    assertThat(line.north().unrecordedStatements().unrecordedStatement(withdrawn.id().toString()))
        .hasValue(withdrawn.bytes());
  }

  @Test
  void invalidStatementsAreRefusedAndFloodOfQuestionsDoesNotBlockSuspension() {
    Statement begin = beginAndRecordNewChain();
    assertThat(deliverAndGetErrorCode(sign(begin, MessageBody.Message.withoutContent(Kind.TEXT))))
        .isEqualTo("malformed");
    Body answer =
        new MessageBody.Answer(begin.id(), Word.AFFIRM, Optional.empty(), Optional.empty());
    assertThat(deliverAndGetErrorCode(sign(begin, answer))).isEqualTo("not-addressed");
    signingMode = Mode.EXERCISE;
    assertThat(deliverAndGetErrorCode(sign(begin, QUERY_BODY))).isEqualTo("wrong-mode");
    signingMode = Mode.LIVE;
    Signer real = southKey;
    southKey = SigningKey.generate(line.random);
    assertThat(deliverAndGetErrorCode(sign(begin, QUERY_BODY))).isEqualTo("signature");
    southKey = real;
    assertThat(unrecordedStatementsAtNorth()).isEmpty();

    Statement last = begin;
    int status = 204;
    for (int i = 0; i < 300 && status == 204; i++) {
      last = sign(last, QUERY_BODY);
      status = deliverDirectly(last).status();
    }

    assertThat(status).isEqualTo(429);
    Statement suspension = sign(last, suspensionBody(Scope.WHOLE_LINE));
    for (int i = 0; i < 100; i++) {
      assertThat(deliverDirectly(suspension).status()).isEqualTo(204);
    }
    assertThat(unrecordedStatementsAtNorth())
        .filteredOn(Unrecorded::announcesSuspension)
        .hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {-900_000_000, 900_000_000})
  void suspensionWithWrongTimestampStaysOpenUntilLaterStatusIsRecorded(long errorUs) {
    setSouthStatusToOpen();
    line.advanceClockMinutes(1);
    Statement begin = beginChainWithClockError(errorUs);

    // Its predecessor is missing, so North cannot submit the suspension to the record itself.
    Statement suspension = sign(sign(begin, QUERY_BODY), suspensionBody(Scope.WHOLE_LINE));
    assertThat(deliverDirectly(suspension).status()).isEqualTo(204);
    assertThat(unrecordedStatementsAtNorth()).singleElement().matches(Unrecorded::open);

    line.advanceClockMinutes(1);
    setSouthStatusToOpen();
    assertThat(unrecordedStatementsAtNorth()).singleElement().matches(each -> !each.open());
  }

  @Test
  void suspensionIsNotEndedByEarlierRestorationWithFutureTimestamp() {
    Statement begin = beginChainWithClockError(900_000_000);
    Statement restoration =
        sign(
            begin,
            new StatusBody.State(
                ChannelState.IN_FORCE,
                begin.header().timeUs(),
                Optional.empty(),
                "x",
                Scope.WHOLE_LINE));
    Statement suspension = sign(beginChainWithClockError(0), suspensionBody(Scope.WHOLE_LINE));
    assertThat(deliverDirectly(suspension).status()).isEqualTo(204);

    submitToRecord(restoration);

    awaitSouthStatusRecorded(restoration.id().toString());
    assertThat(unrecordedStatementsAtNorth()).singleElement().matches(Unrecorded::open);
  }

  private void setSouthStatusToOpen() {
    line.awaitAllEntriesConfirmedAtSouth();
    StatusRequest.State restore = new StatusRequest.State(PartyState.IN_FORCE, null, null, "x");
    awaitSouthStatusRecorded(TwoNodes.assertSucceeded(line.south().submit(restore)).id());
  }

  private void awaitSouthStatusRecorded(@Nullable String statementId) {
    line.waitUntil(
        () -> Objects.equals(line.north().line().parties().getLast().statementId(), statementId),
        "the restoration is recorded");
  }

  private Statement beginChainWithClockError(long errorUs) {
    signingClockErrorUs = errorUs;
    return beginAndRecordNewChain();
  }

  private Body suspensionBody(Scope scope) {
    long nowUs = Micros.fromInstant(line.clock.instant());
    return new StatusBody.State(ChannelState.SUSPENDED, nowUs, Optional.empty(), "x", scope);
  }

  private Statement beginAndRecordNewChain() {
    Chain chain = new Chain(SOUTH, "a", new Incarnation(1, ++createdChainCount), Lane.ROUTINE);
    Statement begin = sign(chain, 0, null, new ChainBody.Begin(List.of(), Optional.empty()));
    submitToRecord(begin);
    return begin;
  }

  private Statement sign(Statement previous, Body body) {
    return sign(previous.header().chain(), previous.header().sequence() + 1, previous.id(), body);
  }

  private Statement sign(Chain chain, long sequence, @Nullable StatementId previous, Body body) {
    long nowUs = Micros.fromInstant(line.clock.instant()) + signingClockErrorUs;
    Header header =
        new Header(
            lineId,
            chain,
            sequence,
            previous,
            null,
            termsHash,
            signingMode,
            body.kind().code(),
            nowUs);
    return Statements.sign(southKey, header, body.content());
  }

  private void submitToRecord(Statement statement) {
    assertThat(line.peerEndpoints(NORTH).post(Call.STATEMENTS, statement.bytes()).status())
        .isEqualTo(200);
  }

  private PeerReply deliverDirectly(Statement statement) {
    return line.peerEndpoints(NORTH).post(Call.DIRECT, statement.bytes());
  }

  private String deliverAndGetErrorCode(Statement statement) {
    return PeerProblems.code(deliverDirectly(statement));
  }

  private List<Unrecorded> unrecordedStatementsAtNorth() {
    return line.north().unrecordedStatements().unrecorded();
  }

  private List<String> northWarningCodes() {
    return line.north().line().troubles().stream().map(Views.Trouble::code).toList();
  }
}
