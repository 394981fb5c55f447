package hotline.cli;

import hotline.node.wiring.Node;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The states in which the record of a node in the test's process cannot be read. */
enum RecordOutage {
  /** The test's thread holds the record's lock, and the node has not noticed that yet. */
  LOCKED,
  /** The test's thread holds the record's lock, and the node has noticed that. */
  STALLED,
  /** A reload has closed the record, and it cannot be opened again. */
  CLOSED;

  /** Begins the outage. The same thread must close the result, which ends it. */
  Closeable begin(TwoPartyLine line, Node node, Path data) throws Exception {
    if (this == CLOSED) {
      // The node tests its disk with a file of this name.
      Path obstacle = Files.createDirectories(data.resolve("room/occupied"));
      reopen(line, data);
      return () -> {
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        reopen(line, data);
      };
    }
    Closeable stall = this == STALLED ? reportStall(node) : () -> {};
    Lock lock = lockOf(node).writeLock();
    lock.lock();
    return () -> {
      lock.unlock();
      stall.close();
    };
  }

  /** Makes the node believe that an operation on its record began a minute ago. */
  static Closeable reportStall(Node node) throws ReflectiveOperationException {
    @SuppressWarnings("unchecked") // The class of the keys is not accessible.
    var operations =
        (Map<Object, Long>) read(recordOf(node), "stallDetector", "startNsByOperation");
    Object operation = new Object();
    operations.put(operation, System.nanoTime() - Duration.ofMinutes(1).toNanos());
    return () -> operations.remove(operation);
  }

  static ReentrantReadWriteLock lockOf(Node node) throws ReflectiveOperationException {
    return (ReentrantReadWriteLock) read(recordOf(node), "lock");
  }

  /** Reloads settings that differ in the default officer, so that the record is reopened. */
  private static void reopen(TwoPartyLine line, Path data) throws IOException {
    Path file = data.resolve("hotline.toml");
    String others = Files.readString(file).replaceAll("(?m)^officer *=.*\n", "");
    Files.writeString(file, "officer = \"officer " + System.nanoTime() + "\"\n" + others);
    line.reloadNode(data);
  }

  private static Object recordOf(Node node) throws ReflectiveOperationException {
    return read(node, "wiring", "recordState", "record", "record");
  }

  private static Object read(Object start, String... path) throws ReflectiveOperationException {
    Object value = start;
    for (String name : path) {
      Field field = value.getClass().getDeclaredField(name);
      field.setAccessible(true);
      value = field.get(value);
    }
    return value;
  }
}
