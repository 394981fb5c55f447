package hotline.node.web.http;

import hotline.api.RefusalCodes;
import hotline.api.auth.Visitor;
import hotline.api.request.Right;
import hotline.node.base.RequestMemory;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Limits how many pages and lists are rendered concurrently, because a STOP would otherwise wait
 * behind all of them. Users who may acknowledge alarms have their own permits, so they never wait
 * for other users. A request that turns out to be {@linkplain RequestMemory large} gives up its
 * permit, so no page waits for an export.
 *
 * <p>There is a second set of permits for the time in which the record is unavailable, because a
 * request that waits for a record that hangs does not return its permit.
 */
public final class RenderLimiter {
  private static final int CONCURRENT_RENDERS_MAX = 4;
  private static final long PERMIT_TIMEOUT_S = 10;

  private static final class Permits {
    private final Semaphore officers = new Semaphore(CONCURRENT_RENDERS_MAX, true);
    private final Semaphore otherUsers = new Semaphore(CONCURRENT_RENDERS_MAX, true);
  }

  private final Permits withRecord = new Permits();
  private final Permits withoutRecord = new Permits();
  private final BooleanSupplier isRecordUnavailable;

  public RenderLimiter(BooleanSupplier isRecordUnavailable) {
    this.isRecordUnavailable = isRecordUnavailable;
  }

  /** Runs {@code renderer} once a permit is available, or refuses the request after a timeout. */
  public WebResponse runWithPermit(Visitor visitor, Supplier<WebResponse> renderer) {
    Permits current = isRecordUnavailable.getAsBoolean() ? withoutRecord : withRecord;
    Semaphore permits = visitor.hasRight(Right.URGENT) ? current.officers : current.otherUsers;
    try {
      if (!permits.tryAcquire(PERMIT_TIMEOUT_S, TimeUnit.SECONDS)) {
        throw Problem.newException(
            503, RefusalCodes.BUSY, "The node is handling too many requests. Try again.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Problem.newException(503, RefusalCodes.STOPPING, "The node is shutting down.");
    }
    AtomicBoolean isHeld = new AtomicBoolean(true);
    Runnable release =
        () -> {
          if (isHeld.getAndSet(false)) {
            permits.release();
          }
        };
    try {
      RequestMemory.current().beforeWaiting(release);
      return renderer.get();
    } finally {
      release.run();
    }
  }
}
