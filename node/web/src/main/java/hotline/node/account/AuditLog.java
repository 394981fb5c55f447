package hotline.node.account;

import hotline.node.base.DiskThread;
import hotline.node.keys.SecretFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log of sign-ins, failed attempts, changes to accounts and tokens, and the use of
 * tokens. Each line is synced to disk before the call returns. The log is rotated at 1 MiB, and one
 * older file is retained. {@link AuditFollower} copies each event to the node's log.
 *
 * <p>This class is thread-safe.
 */
public final class AuditLog {
  private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
  private static final int LOG_ROTATION_SIZE_BYTES = 1 << 20;
  private static final int DETAIL_LENGTH_MAX = 200;
  private static final String FILE_NAME = "audit.log";

  private final DiskThread writer = new DiskThread("audit", Duration.ofMillis(500));
  private final Path folder;

  private AuditLog(Path folder) {
    this.folder = folder;
  }

  /** Returns the audit log in the same folder as the accounts. */
  public static AuditLog of(Accounts accounts) {
    return new AuditLog(accounts.folder());
  }

  /**
   * One event in the audit log.
   *
   * @param detail further facts, such as the administrator who made a change; may be empty
   */
  public record Event(Instant at, String what, String name, String from, String detail) {
    /** Formats the event as a line of space-separated fields. Only the last may contain a space. */
    private String formatLine() {
      return (at + " " + what + " " + name + " " + from + (detail.isEmpty() ? "" : " " + detail))
          + "\n";
    }

    /** Parses a line of the log, or returns empty if it is malformed. */
    static Optional<Event> parse(String line) {
      String[] parts = line.split(" ", 5);
      if (parts.length < 4) {
        return Optional.empty();
      }
      try {
        String detail = parts.length == 5 ? parts[4] : "";
        return Optional.of(
            new Event(Instant.parse(parts[0]), parts[1], parts[2], parts[3], detail));
      } catch (DateTimeParseException e) {
        return Optional.empty();
      }
    }
  }

  /** Returns the file to which events are appended. */
  Path currentFile() {
    return folder.resolve(FILE_NAME);
  }

  /** Returns the file with the events from before the last rotation. */
  Path previousFile() {
    return folder.resolve(FILE_NAME + ".1");
  }

  /**
   * Appends an event. The untrusted account name is written only if it is a valid sign-in name, and
   * is otherwise replaced by a question mark. A failed write is logged, not thrown.
   *
   * @param eventType the event type, such as {@code signed-in}
   * @param clientAddress the client's address, or {@code command-line}
   */
  public void append(
      Instant at, String eventType, String enteredAccountName, String clientAddress) {
    append(at, eventType, enteredAccountName, clientAddress, "");
  }

  /**
   * Appends an event about a request that may be urgent. This method does not wait for a disk that
   * hangs.
   */
  public void appendPromptly(
      Instant at, String eventType, String accountName, String clientAddress, String detail) {
    writer.run(() -> append(at, eventType, accountName, clientAddress, detail));
  }

  /**
   * Appends an event with further facts in free text. That text is shortened if necessary, and its
   * control characters are replaced, so that it cannot forge another event.
   */
  public synchronized void append(
      Instant at,
      String eventType,
      String enteredAccountName,
      String clientAddress,
      String detail) {
    String safeDetail =
        detail
            .substring(0, Math.min(detail.length(), DETAIL_LENGTH_MAX))
            .replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    String name = Account.isValidSignInName(enteredAccountName) ? enteredAccountName : "?";
    try {
      appendLine(
          new Event(
                  at,
                  eventType,
                  name,
                  clientAddress.replaceAll("[^0-9A-Za-z.:%-]", "?"),
                  safeDetail)
              .formatLine());
    } catch (IOException e) {
      // A full disk must not prevent an officer from signing in, so fall back to the node's log.
      LOG.atError()
          .setCause(e)
          .addArgument(eventType)
          .addArgument(name)
          .log("cannot write to the audit log: {} {}");
    }
  }

  private void appendLine(String line) throws IOException {
    if (!Files.exists(folder)) {
      SecretFiles.createEmptyFolder(folder);
    }
    Path file = currentFile();
    if (Files.exists(file) && Files.size(file) + line.length() > LOG_ROTATION_SIZE_BYTES) {
      Files.move(
          file,
          previousFile(),
          StandardCopyOption.REPLACE_EXISTING,
          StandardCopyOption.ATOMIC_MOVE);
    }
    if (!Files.exists(file)) {
      SecretFiles.write(file, "");
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.APPEND)) {
      ByteBuffer buffer = ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8));
      while (buffer.hasRemaining()) {
        int _ = channel.write(buffer);
      }
      channel.force(true);
    }
  }

  /** Returns the latest {@code limit} events, oldest first. Malformed lines are skipped. */
  public synchronized List<Event> readLatestEvents(int limit) throws IOException {
    List<Event> events = new ArrayList<>();
    for (Path file : List.of(previousFile(), currentFile())) {
      if (Files.exists(file)) {
        new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
            .lines()
            .forEach(line -> Event.parse(line).ifPresent(events::add));
      }
    }
    return List.copyOf(events.subList(Math.max(0, events.size() - limit), events.size()));
  }
}
