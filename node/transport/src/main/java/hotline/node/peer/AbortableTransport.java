package hotline.node.peer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Passes calls to a shared transport until it is closed. Closing it aborts its own calls, and no
 * others, so that the record can be closed without waiting for a peer that does not answer.
 *
 * <p>Each call runs on a virtual thread of its own, because interrupting the caller would also
 * close any file that it uses next. This class is thread-safe.
 */
public final class AbortableTransport implements PeerTransport {
  private final PeerTransport shared;

  // This object's lock guards these two fields.
  private final Set<FutureTask<?>> running = new HashSet<>();
  private boolean isClosed;

  public AbortableTransport(PeerTransport shared) {
    this.shared = shared;
  }

  @Override
  public PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body)
      throws IOException {
    return run(() -> shared.post(party, call, body));
  }

  @Override
  public PeerEndpoints.PeerReply readFile(
      String party, PeerEndpoints.Log log, String path, int bytesMax) throws IOException {
    return run(() -> shared.readFile(party, log, path, bytesMax));
  }

  private PeerEndpoints.PeerReply run(Callable<PeerEndpoints.PeerReply> call) throws IOException {
    var task = new FutureTask<>(call);
    synchronized (this) {
      if (isClosed) {
        throw abortedException();
      }
      running.add(task);
    }
    try {
      Thread.ofVirtual().name("peer call").start(task);
      return task.get();
    } catch (CancellationException _) {
      throw abortedException();
    } catch (InterruptedException _) {
      task.cancel(true);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the call was interrupted");
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw new IOException(e);
      }
    } finally {
      synchronized (this) {
        running.remove(task);
      }
    }
  }

  private static IOException abortedException() {
    return new IOException("this node is closing its record");
  }

  @Override
  public void offerTilePrefix(String party, PeerEndpoints.Log log, String path, byte[] prefix) {
    shared.offerTilePrefix(party, log, path, prefix);
  }

  @Override
  public LinkStatus linkStatus(String party) {
    return shared.linkStatus(party);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    running.forEach(each -> each.cancel(true));
  }
}
