package hotline.node.scenario.record;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.OfflineTransferApi;
import hotline.api.query.OfflineTransferApi.StickImport;
import hotline.api.request.MessageRequest;
import hotline.api.view.EntryVerdict;
import hotline.api.view.MessageKind;
import hotline.api.view.MessageWay;
import hotline.api.view.MessagingViews;
import hotline.api.view.StickOutcome;
import hotline.node.scenario.TwoNodes;
import hotline.node.stick.OfflineTransferFile;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests offline transfer by removable medium between two nodes that have no network connection. */
@GateTest
@RatisInGate
class OfflineTransferTest {
  private static final MessageRequest.Send STOP_REQUEST =
      MessageRequest.Send.toAll(MessageKind.STOP, null, null);

  @TempDir Path folder;

  private static Reply sendText(LineApi api, String content) {
    return assertSucceeded(api.submit(MessageRequest.Send.toAll(MessageKind.TEXT, content, "en")));
  }

  private static void disconnectNodes(TwoNodes line) {
    line.unreachableTargets.put(NORTH, true);
    line.unreachableTargets.put(SOUTH, true);
  }

  private static byte[] exportTransferFile(LineApi api) {
    return api.offlineTransfer().exportTransferFile(1).orElseThrow();
  }

  private static StickImport importTransferFile(LineApi api, byte[] file) {
    return api.offlineTransfer().importTransferFile(file);
  }

  private static MessagingViews.Message findMessage(LineApi api, Reply reply) {
    return api.messages().message(Objects.requireNonNull(reply.id())).orElseThrow();
  }

  private static void awaitNoStatementsPendingTransfer(TwoNodes line) {
    line.waitUntil(
        () ->
            line.north().offlineTransfer().pendingTransferSize().statements() == 0
                && line.south().offlineTransfer().pendingTransferSize().statements() == 0,
        "each node has received the other's statements");
  }

  @Test
  void followerStatementsReachHostOfflineAndAreRecordedOnce() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      awaitNoStatementsPendingTransfer(line);
      disconnectNodes(line);
      Reply stop = assertSucceeded(line.south().submit(STOP_REQUEST));
      Reply textReply = sendText(line.south(), "Carried.");
      assertThat(line.south().offlineTransfer().pendingTransferSize())
          .isEqualTo(new OfflineTransferApi.Carried(2, 1));

      StickImport first = importTransferFile(line.north(), exportTransferFile(line.south()));
      assertThat(first.from()).isEqualTo(SOUTH);
      assertThat(first.items())
          .extracting(each -> each.kind() + " " + each.became() + " " + each.line())
          .containsExactly("STOP TAKEN 6", "TEXT TAKEN 7");
      assertThat(line.north().messages().alarms())
          .extracting(MessagingViews.Message::id)
          .containsExactly(stop.id());
      assertThat(findMessage(line.north(), stop).way()).isEqualTo(MessageWay.STICK);
      line.waitUntil(
          () -> line.north().messages().message(statementIdOf(textReply)).isPresent(),
          "the host has recorded it");
      assertThat(findMessage(line.north(), textReply).way()).isEqualTo(MessageWay.STICK);
      assertThat(importTransferFile(line.north(), exportTransferFile(line.south())).items())
          .allMatch(each -> each.became() == StickOutcome.KNOWN);

      // The return transfer carries the DELIVERED receipt to South.
      StickImport back = importTransferFile(line.south(), exportTransferFile(line.north()));
      assertThat(back.items()).anyMatch(each -> each.kind().equals("DELIVERED"));
      assertThat(findMessage(line.south(), stop).delivery().delivered()).isNotNull();

      line.unreachableTargets.clear();
      awaitNoStatementsPendingTransfer(line);
      for (LineApi each : List.of(line.north(), line.south())) {
        assertThat(each.record().entries(0, 1_000))
            .filteredOn(entry ->
                entry.id().equals(statementIdOf(stop))
                    || entry.id().equals(statementIdOf(textReply)))
            .hasSize(2)
            .allMatch(entry -> entry.verdict() == EntryVerdict.ACCEPTED);
      }
      assertThat(findMessage(line.north(), stop).way()).isEqualTo(MessageWay.STICK);
      assertThat(findMessage(line.south(), stop).way()).isNotEqualTo(MessageWay.STICK);
      assertThat(line.north().offlineTransfer().statementsFromOfflineTransfer(10))
          .allMatch(each -> each.index() != null);
    }
  }

  private static String statementIdOf(Reply reply) {
    return Objects.requireNonNull(reply.id());
  }

  @Test
  void hostStatementIsShownAfterOfflineTransferAndMergedWhenRecordArrives() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      awaitNoStatementsPendingTransfer(line);
      disconnectNodes(line);
      Reply textReply = sendText(line.north(), "From the host.");
      byte[] file = exportTransferFile(line.north());
      assertThat(importTransferFile(line.south(), file).items())
          .extracting(each -> each.kind() + " " + each.became())
          .containsExactly("TEXT KEPT");
      assertThat(line.south().offlineTransfer().statementsFromOfflineTransfer(10))
          .extracting(each -> each.text() + " " + each.index())
          .containsExactly("From the host. null");
      line.stop(SOUTH);
      line.start(SOUTH);
      assertThat(line.south().offlineTransfer().statementsFromOfflineTransfer(10)).hasSize(1);
      line.unreachableTargets.clear();
      line.waitUntil(
          () -> line.south().messages().message(statementIdOf(textReply)).isPresent(),
          "the record arrives");
      assertThat(findMessage(line.south(), textReply).way()).isEqualTo(MessageWay.STICK);
      assertThat(line.south().messages().messages(100))
          .filteredOn(each -> each.id().equals(statementIdOf(textReply)))
          .hasSize(1);
      assertThat(line.south().offlineTransfer().statementsFromOfflineTransfer(10))
          .allMatch(each -> each.index() != null);
    }
  }

  @Test
  void fileWithAnyBitChangedIsRefusedEntirely() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      awaitNoStatementsPendingTransfer(line);
      disconnectNodes(line);
      Reply stop = assertSucceeded(line.south().submit(STOP_REQUEST));
      byte[] file = exportTransferFile(line.south());
      for (int bit = 0; bit < file.length * 8; bit++) {
        byte[] changed = file.clone();
        changed[bit / 8] ^= (byte) (1 << bit % 8);
        assertThatThrownBy(() -> line.north().offlineTransfer().importTransferFile(changed))
            .as("bit %d", bit)
            .isInstanceOf(RefusedException.class);
      }
      assertThatThrownBy(() ->
              line.north()
                  .offlineTransfer()
                  .importTransferFile(new byte[OfflineTransferFile.FILE_BYTES_MAX + 1]))
          .isInstanceOf(RefusedException.class);
      assertThat(line.north().messages().alarms()).isEmpty();
      assertThat(line.north().offlineTransfer().statementsFromOfflineTransfer(10)).isEmpty();
      assertThat(importTransferFile(line.north(), file).countItemsWithOutcome(StickOutcome.TAKEN))
          .isEqualTo(1);
      assertThat(line.north().messages().alarms())
          .extracting(MessagingViews.Message::id)
          .containsExactly(statementIdOf(stop));
    }
  }

  /**
   * The digest of a transfer file is not a signature, and anyone who edits the file can recompute
   * it. The node must therefore verify the signature of each statement.
   */
  @Test
  void forgedStatementIsRefusedAndTheOthersAreImported() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      awaitNoStatementsPendingTransfer(line);
      disconnectNodes(line);
      var _ = assertSucceeded(line.south().submit(STOP_REQUEST));
      var _ = sendText(line.south(), "Real.");
      OfflineTransferFile honest = parseTransferFile(exportTransferFile(line.south()));
      List<Statement> forged = new ArrayList<>();
      for (Statement each : honest.statements()) {
        byte[] bytes = each.bytes();
        bytes[bytes.length - 1] ^= 1;
        forged.add((Statement) hotline.record.statement.Statements.parse(bytes));
      }
      assertThat(importTransferFile(line.north(), withStatements(honest, forged)).items())
          .extracting(each -> each.became() + " " + each.code())
          .containsExactly("REFUSED signature", "REFUSED signature");
      assertThat(line.north().messages().alarms()).isEmpty();
      List<StatementId> ids = honest.statements().stream().map(Statement::id).toList();
      List<Statement> both = new ArrayList<>(forged.subList(0, 1));
      both.addAll(honest.statements());
      assertThat(importTransferFile(line.north(), withStatements(honest, both)).items())
          .extracting(each -> each.became().name())
          .containsExactly("REFUSED", "TAKEN", "TAKEN");
      assertThat(line.north().offlineTransfer().statementsFromOfflineTransfer(10))
          .extracting(OfflineTransferApi.Arrived::id)
          .containsExactlyInAnyOrderElementsOf(ids.stream().map(StatementId::toString).toList());
    }
  }

  @Test
  void importingOwnFileOrFileOfAnotherLineHasNoEffect() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      awaitNoStatementsPendingTransfer(line);
      disconnectNodes(line);
      var _ = assertSucceeded(line.south().submit(STOP_REQUEST));
      byte[] file = exportTransferFile(line.south());
      assertThat(importTransferFile(line.south(), file).items())
          .allMatch(each -> each.code().equals("own"));
      String foreign =
          new String(file, StandardCharsets.US_ASCII)
              .replaceFirst("line [0-9a-f]{64}", "line " + "ab".repeat(32));
      assertThatThrownBy(() ->
              line.north().offlineTransfer().importTransferFile(withRecomputedDigest(foreign)))
          .isInstanceOfSatisfying(
              RefusedException.class, e -> assertThat(e.code()).isEqualTo("wrong-line"));
      assertThat(line.south().offlineTransfer().statementsFromOfflineTransfer(10)).isEmpty();
      assertThat(line.north().offlineTransfer().statementsFromOfflineTransfer(10)).isEmpty();
    }
  }

  private static OfflineTransferFile parseTransferFile(byte[] file) {
    return ((OfflineTransferFile.ParseResult.Intact) OfflineTransferFile.read(file)).file();
  }

  private static byte[] withStatements(OfflineTransferFile file, List<Statement> statements) {
    return new OfflineTransferFile(
            file.line(),
            file.from(),
            file.written().truncatedTo(ChronoUnit.SECONDS),
            1,
            1,
            statements)
        .bytes();
  }

  /**
   * Returns the bytes of an edited transfer file, with the SHA-256 digest on its last line
   * recomputed.
   */
  private static byte[] withRecomputedDigest(String text) {
    String before = text.substring(0, text.lastIndexOf("sha-256 "));
    byte[] head = before.getBytes(StandardCharsets.US_ASCII);
    String digest = hotline.record.merkle.Merkle.plain(head).hex();
    return (before + "sha-256 " + digest + "\n").getBytes(StandardCharsets.US_ASCII);
  }
}
