package hotline.node.account;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Copies new events from the audit log to the node's log. It follows the file, because commands
 * such as {@code hotline officer add} append to it from other processes.
 *
 * <p>This class is thread-safe.
 */
public final class AuditFollower implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
  private static final long POLL_INTERVAL_S = 1;
  private static final int READ_BYTES_MAX = 2 << 20;

  /** The events that report a refused or unusual attempt, and are logged at the level WARN. */
  private static final Set<String> REFUSAL_EVENTS =
      Set.of(
          "wrong",
          "too-many",
          "not-noted",
          "token-denied",
          "token-expired",
          "sso-failed",
          "sso-no-role",
          "sso-disabled",
          "sso-bypassed");

  private final AuditLog auditLog;
  private final Consumer<AuditLog.Event> listener;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** The number of bytes of the current file that have been reported. Guarded by this. */
  private long offset;

  /** Whether the last poll failed, so that a lasting failure is logged once. Guarded by this. */
  private boolean failing;

  /** Creates a follower that logs the events that are appended from now on. */
  public AuditFollower(AuditLog auditLog) {
    this(auditLog, AuditFollower::log);
  }

  AuditFollower(AuditLog auditLog, Consumer<AuditLog.Event> listener) {
    this.auditLog = auditLog;
    this.listener = listener;
    try {
      offset = currentSize();
    } catch (IOException e) {
      LOG.debug("the audit log cannot be read yet", e);
    }
  }

  /** Starts copying new events to the node's log, until the follower is closed. */
  public void start() {
    Thread.ofVirtual().name("audit").start(this::pollUntilClosed);
  }

  private void pollUntilClosed() {
    try {
      while (!closed.await(POLL_INTERVAL_S, TimeUnit.SECONDS)) {
        poll();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reports the events that have been appended since the last call. */
  synchronized void poll() {
    try {
      long size = currentSize();
      if (size < offset) {
        long _ = reportFrom(auditLog.previousFile(), offset);
        offset = 0;
      }
      if (size > offset) {
        offset += reportFrom(auditLog.currentFile(), offset);
      }
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.atError().setCause(e).log("the audit log cannot be read");
      }
      failing = true;
    }
  }

  private long currentSize() throws IOException {
    try {
      return Files.size(auditLog.currentFile());
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  /** Reports the complete lines after a position in a file, and returns their length in bytes. */
  private long reportFrom(Path file, long position) throws IOException {
    if (!Files.exists(file) || Files.size(file) <= position) {
      return 0;
    }
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(position);
      bytes = in.readNBytes(READ_BYTES_MAX);
    }
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] != '\n') {
      length--;
    }
    new String(bytes, 0, length, StandardCharsets.UTF_8)
        .lines()
        .forEach(line -> AuditLog.Event.parse(line).ifPresent(listener));
    return length;
  }

  private static void log(AuditLog.Event event) {
    LoggingEventBuilder line =
        (REFUSAL_EVENTS.contains(event.what()) ? LOG.atWarn() : LOG.atInfo())
            .addKeyValue("event", event.what())
            .addKeyValue("name", event.name())
            .addKeyValue("from", event.from());
    (event.detail().isEmpty() ? line : line.addKeyValue("detail", event.detail()))
        .log("security event");
  }

  /** Stops polling the audit log, and reports any events that have not been read yet. */
  @Override
  public void close() {
    closed.countDown();
    poll();
  }
}
