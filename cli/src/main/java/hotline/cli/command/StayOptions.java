package hotline.cli.command;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** Keeps a server command running. SIGHUP reloads it; SIGTERM ends it with exit code 0. */
public final class StayOptions {
  @Option(
      names = "--until-input-ends",
      hidden = true,
      description = "Stop when standard input closes: for a parent process.")
  private boolean untilInputEnds;

  /** One permit for each signal. Signals that come during a reload cause one more reload. */
  private final Semaphore signalled = new Semaphore(0);

  private volatile boolean started;
  private volatile boolean stopping;

  /**
   * A running server.
   *
   * @param announce prints that it is ready; runs once SIGTERM closes it in order
   */
  public record Server(Closeable process, Runnable announce, Runnable reload) {
    /** A server whose settings only a restart changes. */
    public Server(Closeable process, Runnable announce) {
      this(
          process,
          announce,
          () ->
              LoggerFactory.getLogger(StayOptions.class)
                  .warn("nothing was reloaded: restart this process to change its settings"));
    }
  }

  /** Starts a server. */
  public interface Starter {
    Server start() throws IOException;
  }

  /** Starts a server, and returns when it was told to stop and is closed. */
  public void run(Starter starter) throws IOException {
    Runnable restoreHup = Signals.handle("HUP", signalled::release);
    Runnable restoreTerm = Signals.handle("TERM", this::terminate);
    try {
      serve(starter.start());
    } finally {
      restoreHup.run();
      restoreTerm.run();
    }
  }

  /** A start may read a long record. Ending in the middle of it loses nothing. */
  private void terminate() {
    if (started) {
      stop();
    } else {
      System.exit(ExitCode.DONE);
    }
  }

  private void stop() {
    stopping = true;
    signalled.release();
  }

  private void serve(Server server) throws IOException {
    started = true;
    CountDownLatch closed = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stopAndAwait(closed), "stop"));
    if (untilInputEnds) {
      Thread.ofPlatform().daemon().name("parent").start(() -> drain(System.in));
    }
    try (Closeable _ = server.process()) {
      server.announce().run();
      while (awaitReload()) {
        server.reload().run();
      }
    } finally {
      closed.countDown();
    }
  }

  /** False if the server is to stop. */
  private boolean awaitReload() {
    try {
      signalled.acquire();
      int _ = signalled.drainPermits();
      return !stopping;
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void stopAndAwait(CountDownLatch closed) {
    stop();
    try {
      closed.await();
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private void drain(InputStream in) {
    try {
      in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException broken) {
      // The one who started this is gone; that is all there was to learn.
    } finally {
      stop();
    }
  }
}
