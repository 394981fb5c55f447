package hotline.node.scenario.record;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.RecordRequest;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.InclusionPromise;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.StatementBatch;
import hotline.node.scenario.EvidenceAssertions;
import hotline.node.scenario.TwoNodes;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Merkle;
import hotline.record.signature.Signer;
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
import hotline.testkit.RatisInGate;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests invalid statements submitted to a real host. Each is rejected with a clear error, and
 * nothing is recorded.
 */
@GateTest
@RatisInGate
class BadStatementsTest {
  private static final Body BEGIN_BODY = new ChainBody.Begin(List.of(), Optional.empty());
  private static final Body TEXT_BODY = MessageBody.Message.withoutContent(Kind.TEXT);

  @TempDir Path folder;
  private final SecureRandom random = new SecureRandom();
  private Chain southChain = new Chain("south", "a", new Incarnation(7, 7), Lane.ROUTINE);

  private static Header header(
      LineId line, Chain southChain, long sequence, @Nullable StatementId previous, Body body) {
    long nowUs = ChronoUnit.MICROS.between(Instant.EPOCH, TwoNodes.START);
    return new Header(
        line, southChain, sequence, previous, null, null, Mode.LIVE, body.kind().code(), nowUs);
  }

  private static Statement sign(
      Signer key,
      LineId line,
      Chain southChain,
      long sequence,
      @Nullable StatementId previous,
      Body body) {
    return Statements.sign(key, header(line, southChain, sequence, previous, body), body.content());
  }

  private static String submitAndDescribeReply(TwoNodes line, byte[] statementBytes) {
    PeerEndpoints.PeerReply answer =
        line.peerEndpoints(TwoNodes.NORTH).post(PeerEndpoints.Call.STATEMENTS, statementBytes);
    return answer.status() == 200
        ? "200"
        : answer.status() + " " + PeerProblems.code(answer) + ": " + PeerProblems.detail(answer);
  }

  @Test
  void invalidStatementsAreRejectedWithoutConsumingASequenceNumber() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PartyKeys south =
          PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.SOUTH).resolve("keys"), random);
      PartyKeys north =
          PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.NORTH).resolve("keys"), random);
      LineId id = LineId.of(HexFormat.of().parseHex(line.north().line().lineId()));
      Statement begin = sign(south.node(), id, southChain, 0, null, BEGIN_BODY);
      assertThat(submitAndDescribeReply(line, begin.bytes())).isEqualTo("200");
      assertThat(submitAndDescribeReply(line, begin.bytes()))
          .as("a replayed statement is accepted again")
          .isEqualTo("200");
      long size = line.north().line().record().size();

      byte[] flipped = begin.bytes();
      flipped[flipped.length - 1] ^= 1;
      LineId other = LineId.of(Merkle.plain(new byte[] {1}).bytes());
      StatementId unknownId = StatementId.of(new byte[StatementId.BYTES]);
      Chain northChain = new Chain("north", "a", new Incarnation(7, 7), Lane.ROUTINE);
      Chain unknownPartyChain = new Chain("east", "a", new Incarnation(7, 7), Lane.ROUTINE);
      StatementId head = begin.id();
      assertRefused(line, new byte[0], "422 malformed");
      assertRefused(line, new byte[] {1, 2, 3}, "422 malformed");
      assertRefused(line, Arrays.copyOf(begin.bytes(), begin.bytes().length - 1), "422 malformed");
      assertRefused(line, Arrays.copyOf(begin.bytes(), begin.bytes().length + 1), "422 malformed");
      assertRefused(line, new byte[20_000], "413 too-large");
      assertRefused(line, flipped, "422 bad-signature");
      assertRefused(
          line,
          sign(south.node(), other, southChain, 1, head, TEXT_BODY).bytes(),
          "422 wrong-line");
      assertRefused(
          line, sign(south.node(), id, northChain, 0, null, BEGIN_BODY).bytes(), "409 unknown-key");
      assertRefused(
          line, sign(north.node(), id, southChain, 1, head, TEXT_BODY).bytes(), "409 unknown-key");
      assertRefused(
          line,
          sign(south.node(), id, unknownPartyChain, 0, null, BEGIN_BODY).bytes(),
          "409 unknown-key");
      assertRefused(line, sign(south.node(), id, southChain, 2, head, TEXT_BODY).bytes(), "409 ");
      assertRefused(
          line, sign(south.node(), id, southChain, 1, unknownId, TEXT_BODY).bytes(), "409 ");
      assertRefused(line, sign(south.node(), id, southChain, 0, null, TEXT_BODY).bytes(), "4");

      assertThat(line.north().line().record().size()).isEqualTo(size);
      // The sequence number that the rejected statements claimed is still free.
      assertThat(
              submitAndDescribeReply(
                  line, sign(south.node(), id, southChain, 1, head, TEXT_BODY).bytes()))
          .isEqualTo("200");
    }
  }

  @Test
  void batchIsAcceptedUpToItsFirstInvalidStatement() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Signer key =
          PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.SOUTH).resolve("keys"), random).node();
      LineId id = LineId.of(HexFormat.of().parseHex(line.north().line().lineId()));
      List<Statement> good =
          new ArrayList<>(List.of(sign(key, id, southChain, 0, null, BEGIN_BODY)));
      for (int i = 1; i < StatementBatch.STATEMENT_COUNT_MAX; i++) {
        good.add(sign(key, id, southChain, i, good.getLast().id(), TEXT_BODY));
      }
      byte[] flipped = good.get(50).bytes();
      flipped[flipped.length - 1] ^= 1;
      List<Statement> bad = new ArrayList<>(good);
      bad.set(50, (Statement) Statements.parse(flipped));

      assertThat(postBatch(line, List.of()).status()).isEqualTo(422);
      assertThat(postBatch(line, good.reversed()).status()).isEqualTo(422);
      assertThat(StatementBatch.longestBatchPrefix(good.reversed())).hasSize(1);
      assertThat(PeerProblems.code(postBatch(line, good.subList(1, 9)))).isEqualTo("not-placed");
      assertThat(submitBatchAndGetPromisedEntry(line, bad)).isEqualTo(good.get(49).bytes());
      assertThat(line.north().messages().message(good.get(50).id().toString())).isEmpty();
      assertThat(submitBatchAndGetPromisedEntry(line, good)).isEqualTo(good.getLast().bytes());
      assertThat(submitBatchAndGetPromisedEntry(line, good))
          .as("replayed")
          .isEqualTo(good.getLast().bytes());
    }
  }

  @RealTime
  @Test
  void pipelinedBatchesAreOrderedByTheirChainAndNotByTheirArrival() throws IOException {
    try (TwoNodes line = TwoNodes.inRealTime(folder).useRatis().start().agreeOnTerms()) {
      Signer key =
          PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.SOUTH).resolve("keys"), random).node();
      LineId id = LineId.of(HexFormat.of().parseHex(line.north().line().lineId()));
      List<Statement> statements =
          new ArrayList<>(List.of(sign(key, id, southChain, 0, null, BEGIN_BODY)));
      for (int i = 1; i < 40; i++) {
        statements.add(sign(key, id, southChain, i, statements.getLast().id(), TEXT_BODY));
      }
      PeerEndpoints host = line.peerEndpoints(TwoNodes.NORTH);
      assertThat(host.post(PeerEndpoints.Call.NEXT_BATCH, new byte[1]).status()).isEqualTo(422);

      List<CompletableFuture<Integer>> statuses = new ArrayList<>();
      for (int from = 30; from > 0; from -= 10) {
        byte[] body = StatementBatch.encode(statements.subList(from, from + 10));
        CompletableFuture<Integer> status = new CompletableFuture<>();
        Thread caller =
            Thread.ofPlatform()
                .start(
                    () -> status.complete(host.post(PeerEndpoints.Call.NEXT_BATCH, body).status()));
        line.waitUntil(() -> caller.getState() == Thread.State.TIMED_WAITING, "the batch waits");
        statuses.add(status);
      }
      assertThat(submitBatchAndGetPromisedEntry(line, statements.subList(0, 10)))
          .isEqualTo(statements.get(9).bytes());
      assertThat(statuses).map(CompletableFuture::join).containsOnly(200);
      assertThat(line.north().messages().message(statements.getLast().id().toString())).isPresent();
    }
  }

  private static PeerEndpoints.PeerReply postBatch(TwoNodes line, List<Statement> batch) {
    return line.peerEndpoints(TwoNodes.NORTH)
        .post(PeerEndpoints.Call.BATCH, StatementBatch.encode(batch));
  }

  /** Submits a batch and returns the entry at the index that the host promises. */
  private static byte[] submitBatchAndGetPromisedEntry(TwoNodes line, List<Statement> batch) {
    if (Document.parse(postBatch(line, batch).body())
            .then(signed -> InclusionPromise.decode(signed.payload()))
        instanceof Decoded.Value<InclusionPromise>(InclusionPromise promise)) {
      byte[] entry = line.north().record().entryBytes(promise.index()).orElseThrow();
      assertThat(promise.leaf()).isEqualTo(Merkle.leaf(entry));
      return entry;
    }
    throw new AssertionError("the response contains no promise");
  }

  /**
   * The host rejects a second statement with the same sequence number. It stores both statements,
   * which prove to any third party that the signer used the number twice.
   */
  @Test
  void twoStatementsWithOneSequenceNumberAreStoredAsEvidence() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PartyKeys south =
          PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.SOUTH).resolve("keys"), random);
      LineId id = LineId.of(HexFormat.of().parseHex(line.north().line().lineId()));
      Statement begin = sign(south.node(), id, southChain, 0, null, BEGIN_BODY);
      Statement first = sign(south.node(), id, southChain, 1, begin.id(), TEXT_BODY);
      Statement next = sign(south.node(), id, southChain, 2, first.id(), TEXT_BODY);
      for (Statement each : new Statement[] {begin, first, next}) {
        assertThat(submitAndDescribeReply(line, each.bytes())).isEqualTo("200");
      }
      assertThat(line.dataFolder(TwoNodes.NORTH).resolve("evidence")).doesNotExist();
      Statement second =
          sign(
              south.node(),
              id,
              southChain,
              1,
              begin.id(),
              MessageBody.Message.withoutContent(Kind.LINE_CHECK));
      assertRefused(line, second.bytes(), "409 sequence-used");
      EvidenceAssertions.assertEvidenceProvesFinding(
          line, TwoNodes.NORTH, "double-used", "south/a has signed two statements with number 1");
      assertThat(line.north().line().troubles())
          .anyMatch(trouble -> trouble.code().equals("double-used"));
      assertClosedWarningReturnsWithEachOffence(line, second);
    }
  }

  /** The number of repetitions exceeds the number of proofs that the host normally stores. */
  private static void assertClosedWarningReturnsWithEachOffence(TwoNodes line, Statement forged) {
    assertThat(line.north().submit(new RecordRequest.CloseWarning("two-histories")).done())
        .isFalse();
    for (int i = 0; i < 18; i++) {
      assertThat(line.north().submit(new RecordRequest.CloseWarning("double-used")).done())
          .isTrue();
      assertThat(line.north().line().troubles())
          .noneMatch(trouble -> trouble.code().equals("double-used"));
      assertThat(EvidenceAssertions.hasEvidence(line, TwoNodes.NORTH, "double-used")).isTrue();
      assertRefused(line, forged.bytes(), "409 sequence-used");
      assertThat(line.north().line().troubles())
          .anyMatch(trouble -> trouble.code().equals("double-used"));
    }
  }

  private static void assertRefused(
      TwoNodes line, byte[] statementBytes, String expectedReplyPrefix) {
    assertThat(submitAndDescribeReply(line, statementBytes))
        .startsWith(expectedReplyPrefix)
        .matches("4\\d\\d [a-z-]+: .+");
  }
}
