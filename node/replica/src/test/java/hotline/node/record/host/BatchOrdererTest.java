package hotline.node.record.host;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class BatchOrdererTest {
  private static final StatementId UNRECORDED_ID =
      StatementId.of(Chance.of(1).bytes(StatementId.BYTES));
  private static final StatementId RECORDED_ID =
      StatementId.of(Chance.of(2).bytes(StatementId.BYTES));

  @Test
  void batchProceedsOnlyAfterAStatementThatIsSubmittedOrRecorded() {
    BatchOrderer orderer = new BatchOrderer(RECORDED_ID::equals, Duration.ZERO);
    assertThat(orderer.awaitTurn("south", RECORDED_ID)).isTrue();
    assertThat(orderer.awaitTurn("south", UNRECORDED_ID)).isFalse();
    CompletableFuture<String> answer = new CompletableFuture<>();
    orderer.onSubmitted(UNRECORDED_ID, answer);
    assertThat(orderer.awaitTurn("south", UNRECORDED_ID)).isTrue();
    answer.complete("refused");
    assertThat(orderer.awaitTurn("south", UNRECORDED_ID)).isFalse();
  }

  @Test
  void waitingBatchesAreBoundedForEachParty() throws Exception {
    Semaphore waiting = new Semaphore(0);
    BatchOrderer orderer =
        new BatchOrderer(
            id -> {
              waiting.release();
              return id.equals(RECORDED_ID);
            },
            Duration.ofSeconds(30));
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Boolean>> turns = new ArrayList<>();
      for (int i = 0; i < BatchOrderer.WAITING_BATCHES_PER_PARTY_MAX; i++) {
        turns.add(threads.submit(() -> orderer.awaitTurn("south", UNRECORDED_ID)));
      }
      waiting.acquire(BatchOrderer.WAITING_BATCHES_PER_PARTY_MAX);
      assertThat(orderer.awaitTurn("south", RECORDED_ID)).isFalse();
      assertThat(orderer.awaitTurn("east", RECORDED_ID)).isTrue();
      orderer.onSubmitted(UNRECORDED_ID, new CompletableFuture<>());
      for (Future<Boolean> each : turns) {
        assertThat(each.get()).isTrue();
      }
      assertThat(orderer.awaitTurn("south", RECORDED_ID)).isTrue();
    }
  }
}
