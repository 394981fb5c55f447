package hotline.node.scenario.trust;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.trust.Interception.stateOf;
import static hotline.node.scenario.trust.Interception.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.scenario.DetailRequestClient;
import hotline.node.scenario.TwoNodes;
import hotline.node.stick.OfflineTransferFile;
import hotline.record.merkle.Merkle;
import hotline.record.signature.Signer;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a host that holds one of South's statements back, and records it when it chooses. */
@GateTest
@RatisInGate
class HeldStatementTest {
  private static final Request OPEN =
      new StatusRequest.State(PartyState.IN_FORCE, null, null, "open");
  private static final Request SUSPEND =
      new StatusRequest.State(PartyState.SUSPENDED, null, null, "after an incident");

  @TempDir private Path folder;
  private final AtomicReference<Statement> held = new AtomicReference<>();
  private volatile Function<Statement, PeerReply> falseReply =
      _ -> PeerProblems.problem(409, "gap", "Please try again.");
  private TwoNodes line;

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"ONE", "THREE"})
  void falselyRefusedRestorationDoesNotUndoALaterSuspension(RulesVersion rules) throws IOException {
    startLine(rules);
    holdFirst(Kind.STATUS);
    assertThat(line.south().submit(OPEN).state()).isEqualTo(Reply.State.QUEUED);
    line.waitUntil(
        () -> line.south().line().outbox().statements().toString().contains("Please try again."),
        "South quotes the host");
    suspendSouth();

    releaseHeldStatement();

    assertSouthIsSuspended();
  }

  /** The host refuses nothing here, so it is not enough for a node to ignore refusals. */
  @Test
  void promisedRestorationFromBeforeARestartDoesNotUndoALaterSuspension() throws IOException {
    startLine(RulesVersion.TWO);
    falseReply = promiseOfADistantIndex();
    holdFirst(Kind.STATUS);
    Reply _ = line.south().submit(OPEN);
    line.stop(SOUTH);
    line.start(SOUTH);
    suspendSouth();
    line.waitUntil(
        () -> warnings(line.north()).contains("direct-suspension-south"), "direct delivery");
    assertThat(stateOf(SOUTH, line.north()))
        .as("the host cannot record the later chain first")
        .isNotEqualTo(PartyState.SUSPENDED);

    releaseHeldStatement();

    assertSouthIsSuspended();
    assertThat(warnings(line.south())).doesNotContain("suspension-repeated");
  }

  @Test
  void transferFileRevealsALaterChainOnlyIfTheHostCannotBeReached() throws IOException {
    startLine(RulesVersion.TWO);
    holdFirst(Kind.STATUS);
    Reply _ = line.south().submit(OPEN);
    line.stop(SOUTH);
    line.start(SOUTH);
    suspendSouth();
    line.waitUntil(
        () -> line.south().line().outbox().statements().toString().contains("Please try again."),
        "South quotes the host");

    assertThat(exportedKinds()).contains(Kind.STATUS.code()).doesNotContain(Kind.BEGIN.code());

    line.unreachableTargets.put(NORTH, true);
    line.waitUntil(() -> exportedKinds().contains(Kind.BEGIN.code()), "the file has both chains");
  }

  private List<Integer> exportedKinds() {
    byte[] bytes = line.south().offlineTransfer().exportTransferFile(1).orElseThrow();
    return ((OfflineTransferFile.ParseResult.Intact) OfflineTransferFile.read(bytes))
        .file().statements().stream().map(each -> each.header().kind()).toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"TWO", "THREE"})
  void restorationFromALostOutboxDoesNotUndoALaterSuspension(RulesVersion rules)
      throws IOException {
    startLine(rules);
    assertSucceeded(line.south().submit(SUSPEND));
    holdFirst(Kind.STATUS);
    Reply _ = line.south().submit(OPEN);
    line.waitUntil(() -> held.get() != null, "the host has the statement");
    line.stop(SOUTH);
    Files.delete(line.dataFolder(SOUTH).resolve("outbox"));
    line.start(SOUTH);
    suspendSouth();
    line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "the suspension is recorded");
    line.unreachableTargets.put(NORTH, true);

    assertThat(line.peerEndpoints(NORTH).post(Call.STATEMENTS, held.get().bytes()).status())
        .isEqualTo(200);

    if (rules == RulesVersion.THREE) {
      assertThat(line.north().record().entries(0, 100))
          .anyMatch(each -> each.code().equals("overtaken"));
    } else {
      line.waitUntil(
          () -> warnings(line.north()).contains("suspension-undone-south"), "North is warned");
      line.unreachableTargets.remove(NORTH);
      line.waitUntil(
          () -> warnings(line.south()).contains("suspension-repeated"), "South suspends again");
      line.waitUntil(
          () -> !warnings(line.north()).contains("suspension-undone-south"), "the warning ends");
    }
    assertSouthIsSuspended();
  }

  @Test
  void falselyRefusedAcceptanceOfAnOfferDoesNotUndoALaterSuspension() throws IOException {
    startLine(RulesVersion.TWO);
    String offer =
        Objects.requireNonNull(
            assertSucceeded(line.north().submit(new StatusRequest.Offer(null, "resume", 86_400)))
                .id());
    line.awaitAllEntriesConfirmedAtSouth();
    holdFirst(Kind.OFFER_ACCEPT);
    Reply _ = line.south().submit(new StatusRequest.Decide(offer, StatusRequest.Verb.ACCEPT, null));
    suspendSouth();

    releaseHeldStatement();

    assertSouthIsSuspended();
  }

  @Test
  void falselyRefusedEndOfAFlightIsNotReportedAsRefused() throws IOException {
    startLine(RulesVersion.NEWEST);
    assertSucceeded(line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 9_000, 30)));
    String flight = line.south().notices().notices(false).getFirst().entity();
    holdFirst(Kind.NOTICE_END);
    Reply reply = line.south().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ENDED));
    Reply _ = line.south().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));

    releaseHeldStatement();

    assertThat(reply.state()).isEqualTo(Reply.State.QUEUED);
    assertThat(line.south().notices().notices(false)).isEmpty();
  }

  @Test
  void falselyRefusedSignatureOnTermsIsNotReportedAsRefused() throws IOException {
    startLine(RulesVersion.NEWEST);
    Terms next = line.defaultTerms().draftSuccessor().build();
    String hash = next.hash().hex();
    assertSucceeded(line.north().submit(new TermsRequest.Propose(next.encode())));
    line.awaitAllEntriesConfirmedAtSouth();
    holdFirst(Kind.TERMS_SIGN);
    Reply reply = line.south().submit(new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, ""));

    releaseHeldStatement();

    assertThat(reply.state()).isEqualTo(Reply.State.QUEUED);
    assertThat(line.south().terms().currentTerms())
        .singleElement()
        .matches(each -> each.hash().equals(hash));
  }

  @ParameterizedTest
  @ValueSource(strings = {"taken-back", "key-revoked"})
  void queuedFlightDoesNotVanishWhateverCodeTheHostSends(String code) throws IOException {
    startLine(RulesVersion.NEWEST);
    falseReply = _ -> PeerProblems.problem(422, code, "Nothing to see.");
    holdFirst(Kind.NOTICE);
    Reply reply = line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 9_000, 30));
    line.waitUntil(
        () -> line.south().line().outbox().statements().toString().contains("Nothing to see."),
        "South has received the refusal");
    assertThat(reply.state()).isEqualTo(Reply.State.QUEUED);

    line.interceptNorth(honest -> honest);

    line.waitUntil(() -> line.north().notices().notices(false).size() == 1, "the retry succeeds");
  }

  @Test
  void receiverSubmitsAStatementThatItsSignerSentOnlyDirectly() throws IOException {
    startLine(RulesVersion.NEWEST);
    Statement begin = signAsSouth(null, new ChainBody.Begin(List.of(), Optional.empty()));
    Statement query = signAsSouth(begin, MessageBody.Message.withoutContent(Kind.QUERY));
    assertThat(line.peerEndpoints(NORTH).post(Call.DIRECT, query.bytes()).status()).isEqualTo(204);
    line.advanceClockMinutes(2);
    line.waitUntil(() -> warnings(line.north()).contains("direct-overdue-south"), "it is overdue");
    assertThat(line.north().line().troubles())
        .as("the host cannot record it without its BEGIN")
        .noneMatch(each -> each.sentence().toString().contains("The host may be holding it back"));

    assertThat(line.peerEndpoints(NORTH).post(Call.STATEMENTS, begin.bytes()).status())
        .isEqualTo(200);

    line.waitUntil(() -> line.north().unrecordedStatements().unrecorded().isEmpty(), "recorded");
    assertThat(line.north().messages().message(query.id().toString()).orElseThrow().index())
        .isNotNull();
  }

  private Statement signAsSouth(@Nullable Statement previous, Body body) throws IOException {
    Header header =
        new Header(
            new LineFolder(line.dataFolder(SOUTH)).readGenesis().orElseThrow().lineId(),
            new Chain(SOUTH, "a", new Incarnation(7, 7), Lane.ROUTINE),
            previous == null ? 0 : previous.header().sequence() + 1,
            previous == null ? null : previous.id(),
            null,
            null,
            Mode.LIVE,
            body.kind().code(),
            Micros.fromInstant(line.clock.instant()));
    PartyKeys keys = PartyKeys.openOrGenerate(line.dataFolder(SOUTH).resolve("keys"), line.random);
    return Statements.sign(keys.node(), header, body.content());
  }

  private void startLine(RulesVersion rules) throws IOException {
    line = new TwoNodes(folder, rules).start().agreeOnTerms();
    line.awaitAllEntriesConfirmedAtSouth();
  }

  /** Makes the host keep the next statement of a kind, and answer falsely whenever it is sent. */
  private void holdFirst(Kind kind) {
    line.interceptNorth(
        Interception.ofPosts((honest, call, body) -> {
          List<Statement> submitted = Interception.submittedBy(call, body);
          for (Statement each : submitted) {
            if (each.header().kind() == kind.code()) {
              held.compareAndSet(null, each);
            }
            if (held.get() != null && held.get().id().equals(each.id())) {
              return call == Call.STATEMENTS ? falseReply.apply(each) : PeerReply.empty(422);
            }
          }
          return honest.post(call, body);
        }));
  }

  /** Returns valid promises for an index that the record will never reach. */
  private Function<Statement, PeerReply> promiseOfADistantIndex() throws IOException {
    Signer logKey =
        PartyKeys.openOrGenerate(line.dataFolder(NORTH).resolve("keys"), line.random).log();
    Document.Header header =
        new DetailRequestClient(line).newHeader(NORTH, SOUTH, DocumentType.PROMISE, Duration.ZERO);
    return statement ->
        PeerReply.cose(
            200,
            Document.sign(
                    logKey,
                    header,
                    new InclusionPromise(
                            1, 1_000_000_000, Merkle.leaf(statement.bytes()), header.timeUs())
                        .toPayload())
                .bytes());
  }

  /** Suspends the line. A correct node may queue the suspension behind the held statement. */
  private void suspendSouth() {
    assertSucceeded(line.south().submit(SUSPEND));
  }

  /** Records the held statement if the chain still admits it, and then behaves honestly. */
  private void releaseHeldStatement() {
    line.waitUntil(() -> held.get() != null, "the host has the statement");
    PeerReply _ = line.peerEndpoints(NORTH).post(Call.STATEMENTS, held.get().bytes());
    line.interceptNorth(honest -> honest);
    line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "nothing waits");
    line.awaitAllEntriesConfirmedAtSouth();
  }

  private void assertSouthIsSuspended() {
    line.waitUntil(
        () ->
            stateOf(SOUTH, line.south()) == PartyState.SUSPENDED
                && stateOf(SOUTH, line.north()) == PartyState.SUSPENDED,
        "both nodes show South's suspension");
  }
}
