package hotline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Await;
import hotline.testkit.RealTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@RealTime
class ProgressTickerTest {
  @Test
  void printsUntilItIsClosedAndDropsALineThatIsStillBeingFetched() throws InterruptedException {
    List<String> printed = new CopyOnWriteArrayList<>();
    AtomicInteger calls = new AtomicInteger();
    CompletableFuture<Thread> slowCaller = new CompletableFuture<>();
    CompletableFuture<String> slowText = new CompletableFuture<>();
    ProgressTicker ticker =
        new ProgressTicker(
            Duration.ofMillis(1),
            () -> {
              if (calls.incrementAndGet() < 3) {
                return "line " + calls;
              }
              slowCaller.complete(Thread.currentThread());
              return slowText.join();
            },
            printed::add);
    Await.atMost(Duration.ofSeconds(30)).until(slowCaller::isDone, "the third line is requested");

    ticker.close();
    slowText.complete("late");
    slowCaller.join().join();

    assertThat(printed).containsExactly("line 1", "line 2");
  }
}
