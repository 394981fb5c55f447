package hotline.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.testkit.Await;
import hotline.testkit.RealTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@RealTime
class RequestMemoryTest {
  private static final long MIB = 1 << 20;

  private final List<Request> requests = new ArrayList<>();
  private RequestMemory.Budget budget = new RequestMemory.Budget(80 * MIB, Duration.ofMillis(20));

  /** A request on a thread of its own. Each step returns "ok" or the code of its refusal. */
  private final class Request {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    Request(String user) {
      requests.add(this);
      thread.execute(() -> RequestMemory.open(budget).setUser(user));
    }

    CompletableFuture<String> begin(Consumer<RequestMemory> step) {
      return CompletableFuture.supplyAsync(
          () -> {
            try {
              step.accept(RequestMemory.current());
              return "ok";
            } catch (RefusedException e) {
              return e.code();
            }
          },
          thread);
    }

    String run(Consumer<RequestMemory> step) {
      return begin(step).join();
    }

    String prepareAndSend(long bytes) {
      return run(memory -> {
        RequestMemory.reserveInTurn(bytes);
        memory.endTurn();
      });
    }
  }

  @AfterEach
  void endThreads() {
    requests.forEach(each -> each.thread.shutdownNow());
  }

  @Test
  void largeRequestWaitsUntilAnEarlierOneHasEnded() {
    budget = new RequestMemory.Budget(80 * MIB, Duration.ofMinutes(1));
    Request first = new Request("a");
    assertThat(first.prepareAndSend(60 * MIB)).isEqualTo("ok");
    AtomicBoolean isWaiting = new AtomicBoolean();
    CompletableFuture<String> second =
        new Request("b")
            .begin(memory -> {
              memory.beforeWaiting(() -> isWaiting.set(true));
              RequestMemory.reserveInTurn(60 * MIB);
            });
    Await.atMost(Duration.ofMinutes(1)).until(isWaiting::get, () -> "the second request");
    assertThat(new Request("c").run(memory -> memory.resize(MIB))).isEqualTo("ok");
    assertThat(second).isNotDone();
    assertThat(first.run(RequestMemory::close)).isEqualTo("ok");
    assertThat(second.join()).isEqualTo("ok");
  }

  @Test
  void waitForTheTurnOrForMemoryEndsInARefusal() {
    Request first = new Request("a");
    assertThat(first.run(_ -> RequestMemory.reserveInTurn(60 * MIB))).isEqualTo("ok");
    assertThat(new Request("b").prepareAndSend(0)).isEqualTo("busy");
    assertThat(first.run(RequestMemory::endTurn)).isEqualTo("ok");
    assertThat(new Request("b").prepareAndSend(20 * MIB)).isEqualTo("ok");
    assertThat(new Request("b").prepareAndSend(5 * MIB)).isEqualTo("busy");
    assertThat(new Request("b").prepareAndSend(81 * MIB)).isEqualTo("too-large-for-memory");
  }

  @Test
  void modestRequestsHaveABoundedOverdraft() {
    assertThat(new Request("a").prepareAndSend(80 * MIB)).isEqualTo("ok");
    List<String> results = new ArrayList<>();
    for (long mib : new long[] {5, 4, 4, 4, 2}) {
      results.add(new Request("b").run(memory -> memory.resize(mib * MIB)));
    }
    assertThat(results).containsExactly("busy", "ok", "ok", "busy", "ok");
  }

  @Test
  void oneUserCannotTakeEveryPlace() {
    for (String user : List.of("a", "b", "c")) {
      for (int i = 0; i < 4; i++) {
        assertThat(new Request(user).prepareAndSend(0)).isEqualTo("ok");
      }
      assertThat(new Request(user).prepareAndSend(0)).isEqualTo("busy");
    }
    assertThat(new Request("d").prepareAndSend(0)).isEqualTo("busy");
    assertThat(requests.getFirst().run(RequestMemory::close)).isEqualTo("ok");
    assertThat(new Request("d").prepareAndSend(0)).isEqualTo("ok");
  }

  @Test
  void taskOnAnotherThreadDrawsOnItsRequestUntilThatEnds() {
    var reservation = new AtomicReference<Supplier<Boolean>>();
    Request page = new Request("a");
    var _ =
        page.run(_ ->
            reservation.set(
                RequestMemory.carriedInto(() -> {
                  RequestMemory.reserveInTurn(60 * MIB);
                  return true;
                })));
    Supplier<Boolean> task = Objects.requireNonNull(reservation.get());

    assertThat(CompletableFuture.supplyAsync(task).join()).isTrue();
    assertThat(new Request("b").prepareAndSend(MIB)).isEqualTo(RefusalCodes.BUSY);

    assertThat(page.run(RequestMemory::close)).isEqualTo("ok");
    assertThat(CompletableFuture.supplyAsync(task).join()).isTrue();
    assertThat(new Request("c").prepareAndSend(60 * MIB)).isEqualTo("ok");
  }
}
