package hotline.node.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.OpenItems.FloodStage;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.node.ledger.LedgerTables.LedgerInput;
import hotline.node.ledger.LedgerTables.ReadPosition;
import hotline.node.ledger.LedgerTables.ReviewResult;
import hotline.node.store.NodeDatabase;
import hotline.record.merkle.Merkle;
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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the ledger reviews a message again whenever its state may have changed. */
class LedgerTablesTest {
  private final SigningKey key = SigningKey.generate(new SecureRandom());
  private LedgerTables tables;
  private long statementCount;

  @TempDir Path folder;

  @BeforeEach
  void openTables() throws IOException {
    tables = new LedgerTables(folder.resolve("messages.db"), NodeDatabase.Opener.FILE_OPENER);
  }

  @AfterEach
  void closeTables() throws IOException {
    tables.close();
  }

  /** Signs a statement, and returns it as a recorded input for the ledger. */
  private LedgerInput sign(String party, Lane lane, MessageBody body, String... addressed) {
    statementCount++;
    Header header =
        new Header(
            new LineId(Merkle.plain(new byte[] {1})),
            new Chain(party, "a", new Incarnation(7, statementCount), lane),
            0,
            null,
            null,
            null,
            Mode.LIVE,
            body.kind().code(),
            statementCount);
    Statement statement = Statements.sign(key, header, body.content());
    return new LedgerInput(statement, body, statementCount, false, List.of(addressed));
  }

  private StatementId add(LedgerInput input) throws IOException {
    StatementId id = input.statement().id();
    tables.addInputsAndStorePosition(List.of(input), new ReadPosition(statementCount, id));
    return id;
  }

  private List<StatementId> idsAwaitingReview() throws IOException {
    return tables.findAwaitingReview(10).stream().map(each -> each.statement().id()).toList();
  }

  @Test
  void damagedWriteAheadLogOfACrashLosesNoMessage() throws IOException {
    StatementId stop =
        add(sign("north", Lane.URGENT, MessageBody.Message.withoutContent(Kind.STOP), "south"));
    Path crashed = Files.copy(folder.resolve("messages.db"), folder.resolve("crashed.db"));
    byte[] log = Files.readAllBytes(folder.resolve("messages.db-wal"));
    // This byte belongs to the first page of the log.
    log[100] ^= 1;
    Files.write(folder.resolve("crashed.db-wal"), log);
    try (var restarted = new LedgerTables(crashed, NodeDatabase.Opener.FILE_OPENER)) {
      assertThat(restarted.find(stop)).isPresent();
    }
  }

  @Test
  void stopThatWasClosedBeforeThePartyJoinedIsReviewedAgain() throws IOException {
    MessageBody stop = MessageBody.Message.withoutContent(Kind.STOP);
    StatementId inEffect = add(sign("north", Lane.URGENT, stop, "south", "south-east"));
    StatementId lifted = add(sign("north", Lane.URGENT, stop, "south"));
    MessageBody warning = MessageBody.Message.withoutContent(Kind.WARNING);
    StatementId answered = add(sign("north", Lane.URGENT, warning, "east", "south"));
    tables.storeReviews(
        List.of(
            new ReviewResult(inEffect, null, FloodStage.ANSWERED, null, false),
            new ReviewResult(lifted, null, FloodStage.ANSWERED, 1L, false),
            new ReviewResult(answered, null, FloodStage.ANSWERED, null, false)));

    tables.markMessagesToOthersForReview("east");
    assertThat(idsAwaitingReview()).containsExactly(inEffect);
  }

  @Test
  void messageThatTheClockHasClosedIsReviewedUntilThatIsCertain() throws IOException {
    MessageBody question = MessageBody.Message.withoutContent(Kind.QUERY);
    StatementId id = add(sign("south", Lane.ROUTINE, question, "north"));

    tables.storeReviews(List.of(new ReviewResult(id, null, FloodStage.ACKNOWLEDGED, null, true)));
    tables.markOpenMessagesForReview();
    assertThat(idsAwaitingReview()).containsExactly(id);

    tables.storeReviews(List.of(new ReviewResult(id, null, FloodStage.ACKNOWLEDGED, null, false)));
    tables.markOpenMessagesForReview();
    assertThat(idsAwaitingReview()).isEmpty();
  }

  @Test
  void answerRecordedBeforeItsQuestionDoesNotHideTheRepeatedAnswer() throws IOException {
    LedgerInput question =
        sign("south", Lane.ROUTINE, MessageBody.Message.withoutContent(Kind.QUERY), "north");
    StatementId id = question.statement().id();
    MessageBody answer = new MessageBody.Answer(id, Word.ROGER, Optional.empty(), Optional.empty());
    add(sign("north", Lane.ROUTINE, answer));
    add(question);
    tables.storeReviews(
        List.of(new ReviewResult(id, "open", FloodStage.UNACKNOWLEDGED, null, false)));

    StatementId repeated = add(sign("north", Lane.ROUTINE, answer));
    assertThat(idsAwaitingReview()).containsExactly(id);
    assertThat(tables.find(id).orElseThrow().replies())
        .extracting(each -> each.statement().id())
        .containsExactly(repeated);
  }
}
