package hotline.cli;

import static hotline.cli.MultiProcessLine.awaitCondition;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.MessageKind;
import hotline.node.record.LocalRecord;
import hotline.node.wiring.Node;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.InBrowser;
import hotline.testkit.PreloadLibrary;
import hotline.testkit.Suite;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a STOP sounds on an open page, is paged and can be acknowledged while the receiver's
 * disk or record hangs. The long suite repeats each situation 20 times, and prints the delays.
 */
@GateTest
@InBrowser
class HangingDiskTest {
  private static final List<String> PARTIES = List.of("north", "south");
  private static final int RUNS = Suite.current() == Suite.LONG ? 20 : 1;

  @TempDir Path folder;

  private enum Fault {
    READS,
    WRITES,
    RELOAD,
    WRITES_DURING_RELOAD
  }

  @Test
  void stopSoundsAtHostAndFollowerWhileTheDiskHangs() throws Exception {
    PreloadLibrary hang = new PreloadLibrary("hang", folder);
    Path nodes = Files.createDirectory(folder.resolve("nodes")).toRealPath();
    NodeSubprocess.ProcessSetup setup =
        (process, data) -> {
          hang.addToPreloadListOf(process);
          // The prefix also covers the node's log, which is beside its data folder.
          process.environment().put("HANG_PREFIX", data.toString());
          process.environment().put("HANG_CONTROL", controlFile(data).toString());
          process.environment().put("HANG_MARKER", folder.resolve("hanging").toString());
        };
    try (MultiProcessLine line = new MultiProcessLine(nodes, PARTIES, setup);
        Playwright playwright = OfficerBrowser.createPlaywright();
        Browser browser = launch(playwright)) {
      for (String party : PARTIES) {
        NodeSubprocess receiver = line.node(party);
        LineApi sender = line.node(line.otherParties(party).getFirst()).currentRun().api();
        try (StopWitness witness = new StopWitness(browser, receiver.dataDirectory)) {
          receiver.requestReload();
          LineApi api = receiver.currentRun().api();
          awaitCondition(
              () -> !api.connectors().connectorStatuses().isEmpty(), "the pager has started");
          for (Fault fault : Fault.values()) {
            for (int run = 0; run < RUNS; run++) {
              stopDuring(fault, receiver, sender, witness);
            }
            witness.printTimes(party + " " + fault);
          }
        }
      }
    }
  }

  private static Browser launch(Playwright playwright) {
    return OfficerBrowser.launchChromium(playwright, "--autoplay-policy=no-user-gesture-required");
  }

  private Path controlFile(Path data) {
    return folder.resolve(data.getFileName() + ".control");
  }

  private void stopDuring(Fault fault, NodeSubprocess receiver, LineApi sender, StopWitness witness)
      throws Exception {
    Path control = controlFile(receiver.dataDirectory);
    Path marker = folder.resolve("hanging");
    Files.deleteIfExists(marker);
    if (fault != Fault.RELOAD) {
      Files.writeString(control, fault == Fault.READS ? "r" : "w");
    }
    if (fault == Fault.RELOAD || fault == Fault.WRITES_DURING_RELOAD) {
      changeOfficerSetting(receiver.dataDirectory);
      receiver.requestReload();
    }
    var text =
        CompletableFuture.supplyAsync(
            () -> sender.submit(MessageRequest.Send.toAll(MessageKind.TEXT, "Hello.", "en")));
    String id;
    try {
      awaitCondition(() -> fault == Fault.RELOAD || Files.exists(marker), "the disk hangs");

      id = witness.sendAndAcknowledgeStop(sender);

      if (fault != Fault.RELOAD) {
        assertThat(StopWitness.deliveryOf(sender, id).delivered()).as("not durable").isNull();
      }
    } finally {
      Files.deleteIfExists(control);
    }
    assertThat(text.join().done()).isTrue();
    awaitCondition(() -> StopWitness.deliveryOf(sender, id).delivered() != null, "it is durable");
    StopWitness.lift(sender, receiver.currentRun().api(), id);
    awaitSettled(sender, receiver.currentRun().api());
  }

  /** Changes a setting that makes a reload reopen the record. */
  private static void changeOfficerSetting(Path data) throws IOException {
    Path file = data.resolve("hotline.toml");
    String others = Files.readString(file).replaceAll("(?m)^officer *=.*\n", "");
    Files.writeString(file, "officer = \"officer " + System.nanoTime() + "\"\n" + others);
  }

  private static void awaitSettled(LineApi one, LineApi other) {
    awaitCondition(() -> areSettled(one, other), "both records are open and confirmed");
  }

  private static boolean areSettled(LineApi one, LineApi other) {
    try {
      long size = one.line().record().size();
      return size > 0
          && Stream.of(one.line(), other.line())
              .allMatch(
                  each -> each.record().confirmedSize() == size && each.outbox().waiting() == 0);
    } catch (RefusedException e) {
      assertThat(e.reply().code()).isEqualTo(RefusalCodes.URGENT_ONLY);
      return false;
    }
  }

  /** A rollback cannot be provoked from outside, so these nodes run in the test's process. */
  @ParameterizedTest
  @ValueSource(strings = {"north", "south"})
  void stopSoundsWhileARollbackHangs(String party) throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder);
        Playwright playwright = OfficerBrowser.createPlaywright();
        Browser browser = launch(playwright)) {
      Node north = line.startNode(line.northData);
      Node south = line.startNode(line.southData);
      line.agreeOnFirstTerms();
      Node receiver = party.equals("north") ? north : south;
      LineApi sender = (party.equals("north") ? south : north).api();
      declareConflict(sender, receiver.api());
      try (StopWitness witness = new StopWitness(browser, folder.resolve(party))) {
        line.reloadNode(folder.resolve(party));
        for (int run = 0; run < RUNS; run++) {
          awaitSettled(sender, receiver.api());
          String id = stopDuringRollback(receiver, sender, witness, run == 0);
          StopWitness.lift(sender, receiver.api(), id);
        }
        witness.printTimes(party + " ROLLBACK");
      }
    }
  }

  /** Gives the list a card that was built from the record, and is shown beside the STOP. */
  private static void declareConflict(LineApi one, LineApi other) {
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(600);
    var circle =
        new NoticeRequest.Volume(
            List.of("47 N 8 E"),
            "5 NM",
            "FL200",
            "FL220",
            start.toString(),
            start.plusSeconds(1_800).toString(),
            null);
    for (LineApi party : List.of(one, other)) {
      Reply reply =
          party.submit(
              NoticeRequest.Declare.builder("transit")
                  .label("HAWK1")
                  .volumes(List.of(circle))
                  .build());
      assertThat(reply.done()).as("%s", reply).isTrue();
    }
    awaitCondition(
        () ->
            other.todo().todoItems().stream()
                .anyMatch(each -> String.valueOf(each.key()).startsWith("conflict:")),
        "the conflict is listed");
  }

  private static String stopDuringRollback(
      Node receiver, LineApi sender, StopWitness witness, boolean awaitsWarning) throws Exception {
    var record =
        (LocalRecord)
            field(field(field(field(receiver, "wiring"), "recordState"), "record"), "record");
    var recordLocked = new CompletableFuture<Boolean>();
    var monitorHeld = new CompletableFuture<Boolean>();
    Runnable awaitMonitor =
        () -> {
          recordLocked.complete(true);
          monitorHeld.join();
        };
    var rollback =
        new FutureTask<>(() -> {
          Await.atMost(Duration.ofMinutes(1))
              .until(() -> rollBackIfIdle(record, awaitMonitor), "no entry is being added");
          return true;
        });
    Thread thread = Thread.ofPlatform().daemon().start(rollback);
    awaitCondition(recordLocked::isDone, "the rollback has locked the record");
    String id;
    // This monitor guards the file of receive times, so holding it blocks the rollback as a hanging
    // disk would. The rollback takes the record's write lock first. Otherwise, a new entry could
    // take that lock and block on the monitor, and the rollback would never begin.
    Object receiveTimes = field(record, "receiveTimes");
    synchronized (receiveTimes) {
      monitorHeld.complete(true);
      awaitCondition(() -> thread.getState() == Thread.State.BLOCKED, "the rollback hangs");

      id = witness.sendAndAcknowledgeStop(sender);

      awaitCondition(
          () -> !awaitsWarning || receiver.api().urgentOnly().isPresent(), "the stall is reported");
    }
    assertThat(rollback.get()).isTrue();
    return id;
  }

  /** A node rolls back only on the thread that adds entries, and so never in the middle of one. */
  private static boolean rollBackIfIdle(LocalRecord record, Runnable onceLocked) throws Exception {
    Lock lock = ((ReadWriteLock) field(record, "lock")).writeLock();
    lock.lock();
    try {
      long size = record.size();
      if (record.entries().publishedSize() != size || record.entries().size() != size) {
        return false;
      }
      onceLocked.run();
      record.rollBack(size);
      return true;
    } finally {
      lock.unlock();
    }
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
