package hotline.node.outbox;

import hotline.node.base.Loop;
import hotline.node.base.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes blocking calls to the host on a separate thread, one at a time. The thread that starts a
 * call also handles its result, by calling {@link #handleResultIfCallEnded}, and therefore needs no
 * locks. Only that one thread may use an instance.
 */
final class HostCaller implements Closeable {
  private static final Duration IDLE_ROUND_INTERVAL = Duration.ofHours(1);

  private final Loop loop;
  private final Runnable onCallEnded;
  private final AtomicReference<@Nullable Runnable> pendingCall = new AtomicReference<>();
  private final AtomicReference<@Nullable Runnable> pendingResultHandler = new AtomicReference<>();
  private boolean callInProgress;

  /** A call that blocks until the host answers. */
  @FunctionalInterface
  interface Call<T> {
    T execute() throws IOException;
  }

  /** Creates a caller that runs {@code onCallEnded} whenever a result is ready to be collected. */
  HostCaller(Threads threads, String name, Runnable onCallEnded) {
    this.loop = threads.newPeerCallLoop(name, this::runPendingCall);
    this.onCallEnded = onCallEnded;
  }

  void start() {
    loop.start();
  }

  boolean isIdle() {
    return !callInProgress;
  }

  /**
   * Starts a call to the host and returns immediately. Once the call has ended, {@link
   * #handleResultIfCallEnded} passes its reply to {@code onReply}, or the reason for its failure to
   * {@code onFailure}.
   */
  <T> void startCall(Call<T> call, Consumer<T> onReply, Consumer<String> onFailure) {
    callInProgress = true;
    pendingCall.set(() -> {
      // Start with a failure handler, so that the caller learns that the call has ended even if it
      // throws an unchecked exception. The loop reports that exception separately.
      Runnable handling = () -> onFailure.accept("the call to the host failed inside this node");
      try {
        T reply = call.execute();
        handling = () -> onReply.accept(reply);
      } catch (IOException e) {
        handling = () -> onFailure.accept(String.valueOf(e.getMessage()));
      } finally {
        pendingResultHandler.set(handling);
        onCallEnded.run();
      }
    });
    loop.wake();
  }

  /** Runs the reply or failure callback of the current call to the host, if that call has ended. */
  void handleResultIfCallEnded() {
    Runnable handling = pendingResultHandler.getAndSet(null);
    if (handling != null) {
      callInProgress = false;
      handling.run();
    }
  }

  private Duration runPendingCall() {
    Runnable call = pendingCall.getAndSet(null);
    if (call != null) {
      call.run();
    }
    return IDLE_ROUND_INTERVAL;
  }

  @Override
  public void close() {
    loop.close();
  }
}
