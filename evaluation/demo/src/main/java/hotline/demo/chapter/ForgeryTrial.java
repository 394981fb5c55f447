package hotline.demo.chapter;

import hotline.cli.check.PublicCopy;
import hotline.demo.stage.ChildProgram;
import hotline.demo.stage.ChildProgram.ProcessResult;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.ParallelCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Changes the ceiling of a keep-out in a copy of North's record, and runs {@code record verify} on
 * that copy and on both parties' own records. The three processes take several seconds, so they run
 * in the background.
 */
final class ForgeryTrial {
  /** It differs from the true ceiling in one byte. */
  static final String FORGED_CEILING = "FL130";

  /** The key of the changed copy in {@code results}. The other keys are party names. */
  private static final String COPY_KEY = "";

  private final String keepOutId;
  private final Map<String, ProcessResult> results = new ConcurrentHashMap<>();
  private final ParallelCalls background = new ParallelCalls(1);
  private final long entryIndex;

  /** Waits until the keep-out is confirmed, and then starts the trial. */
  static ForgeryTrial start(DemoContext demo, String keepOutId) {
    Long index =
        demo.north()
            .awaitMessage(
                "the keep-out is confirmed", keepOutId, each -> each.delivery().confirmed() != null)
            .index();
    ForgeryTrial trial = new ForgeryTrial(keepOutId, Objects.requireNonNull(index));
    trial.background.submit(() -> trial.forgeAndVerify(demo));
    return trial;
  }

  private ForgeryTrial(String keepOutId, long entryIndex) {
    this.keepOutId = keepOutId;
    this.entryIndex = entryIndex;
  }

  String keepOutId() {
    return keepOutId;
  }

  long entryIndex() {
    return entryIndex;
  }

  /** Waits until all three results are available. */
  void awaitResults() {
    background.close();
  }

  ProcessResult resultOfCopy() {
    return Objects.requireNonNull(results.get(COPY_KEY));
  }

  ProcessResult resultOf(DemoParty side) {
    return Objects.requireNonNull(results.get(side.party()));
  }

  private void forgeAndVerify(DemoContext demo) {
    Path copy = demo.scratchFolder().resolve("copy-of-" + demo.north().party());
    byte[] statement = demo.north().client().record().entryBytes(entryIndex).orElseThrow();
    try {
      PublicCopy.copyPublicFiles(demo.north().dataFolder(), copy);
      corruptEntry(copy.resolve("record"), statement);
    } catch (IOException e) {
      throw new DemoException("Cannot copy North's data: " + e.getMessage(), e);
    }
    try (ParallelCalls calls = new ParallelCalls(1 + demo.parties().size())) {
      calls.submit(() -> verifyRecord(COPY_KEY, copy));
      demo.parties()
          .forEach(side -> calls.submit(() -> verifyRecord(side.party(), side.dataFolder())));
    }
  }

  private void verifyRecord(String key, Path folder) {
    results.put(key, ChildProgram.run("record", "verify", folder.toString()));
  }

  /** Replaces the ceiling of a keep-out in every entry bundle that contains it. */
  private static void corruptEntry(Path record, byte[] statement) throws IOException {
    int offset = indexOf(statement, KeepOutScene.CEILING.getBytes(StandardCharsets.UTF_8));
    byte[] forged = FORGED_CEILING.getBytes(StandardCharsets.UTF_8);
    boolean found = false;
    try (Stream<Path> files = Files.walk(record.resolve("tile").resolve("entries"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        byte[] bundle = Files.readAllBytes(file);
        int at = indexOf(bundle, statement);
        if (at >= 0) {
          System.arraycopy(forged, 0, bundle, at + offset, forged.length);
          Files.write(file, bundle);
          found = true;
        }
      }
    }
    if (!found) {
      throw new IOException("the entry is in no bundle of " + record);
    }
  }

  /**
   * Returns the index of the first occurrence of {@code target} in {@code array}, or -1 if there is
   * none.
   */
  static int indexOf(byte[] array, byte[] target) {
    for (int at = 0; at + target.length <= array.length; at++) {
      if (array[at] == target[0]
          && Arrays.equals(array, at, at + target.length, target, 0, target.length)) {
        return at;
      }
    }
    return -1;
  }
}
