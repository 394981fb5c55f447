package hotline.demo.chapter;

import hotline.api.view.Views;
import hotline.casebook.guide.Caption;
import hotline.cli.check.PublicCopy;
import hotline.demo.stage.ChildProgram;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.ParallelCalls;
import hotline.demo.stage.RoomElements;
import hotline.line.body.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The chapter in which the ceiling of South's keep-out is changed in a copy of the record, and
 * {@code record verify} identifies the entry.
 */
public final class TamperingChapter implements Chapter {
  /**
   * The key of the tampered copy in {@code verificationResults}. The other keys are party names.
   */
  private static final String TAMPERED_COPY_KEY = "";

  /** It differs from the true ceiling in one byte. */
  private static final String FORGED_CEILING = "FL130";

  private final Map<String, ChildProgram.ProcessResult> verificationResults =
      new ConcurrentHashMap<>();
  private long tamperedEntryIndex;

  @Override
  public String title() {
    return "Tampering: one changed byte is detected";
  }

  @Override
  public void perform(DemoContext demo) {
    String keepOut = findKeepOut(demo).orElseGet(() -> addKeepOut(demo));
    tamperedEntryIndex =
        Objects.requireNonNull(
            demo.north()
                .awaitMessage(
                    "the keep-out is confirmed",
                    keepOut,
                    each -> each.delivery().confirmed() != null)
                .index());
    demo.showWhile(
        Caption.of(
                "Afterwards, somebody wants the record to say that the keep-out reached only %s."
                    .formatted(FORGED_CEILING),
                "In a copy of North's data, they change the %s of entry %d."
                    .formatted(KeepOutScene.CEILING, tamperedEntryIndex))
            .showing(DemoNames.NORTH, "/messages/" + keepOut)
            .showing(DemoNames.SOUTH, "/messages/" + keepOut)
            .pointingAt(DemoNames.NORTH, RoomElements.MESSAGE_PANE, KeepOutScene.CEILING),
        () -> tamperAndVerify(demo));
    demo.show(
        Caption.of(
                "Verification catches the change, and names the entry.",
                "Both sides signed the record, so South can prove that it said %s."
                    .formatted(KeepOutScene.CEILING))
            .pointingAt(DemoNames.SOUTH, RoomElements.MESSAGE_PANE, KeepOutScene.CEILING)
            .withTable(
                List.of(
                    List.of("Record", "Says", "Result"),
                    verdictRow("North's", KeepOutScene.CEILING, DemoNames.NORTH),
                    verdictRow("South's", KeepOutScene.CEILING, DemoNames.SOUTH),
                    verdictRow("Altered", FORGED_CEILING, TAMPERED_COPY_KEY))));
  }

  private List<String> verdictRow(String record, String ceiling, String key) {
    ChildProgram.ProcessResult result = verificationResult(key);
    String place =
        result.exitCode() != 0 && namesEntry(result) ? " at entry " + tamperedEntryIndex : "";
    return List.of(record, ceiling, result.describeVerdict() + place);
  }

  private boolean namesEntry(ChildProgram.ProcessResult result) {
    return result
        .output()
        .toLowerCase(Locale.ROOT)
        .matches("(?s).*\\bentry " + tamperedEntryIndex + "\\b.*");
  }

  private static Optional<String> findKeepOut(DemoContext demo) {
    return WholeRecord.readAllEntries(demo.north()).stream()
        .filter(entry -> entry.kind().equals(Kind.STOP.displayName()))
        .filter(entry -> entry.party().equals(DemoNames.SOUTH))
        .map(Views.Entry::id)
        .filter(id ->
            demo.north()
                .message(id)
                .filter(each -> String.valueOf(each.text()).contains("to " + KeepOutScene.CEILING))
                .isPresent())
        .findFirst();
  }

  /** Supplies the keep-out when this chapter is played without the suspension. */
  private static String addKeepOut(DemoContext demo) {
    TimedStop keepOut = KeepOutScene.send(demo);
    keepOut.acknowledgeAndAnswer("WILCO", "");
    keepOut.lift();
    return keepOut.id();
  }

  private void tamperAndVerify(DemoContext demo) {
    demo.reportActivity("Verifying three copies of the record…");
    Path copy = demo.scratchFolder().resolve("copy-of-" + demo.north().party());
    byte[] statement = demo.north().client().record().entryBytes(tamperedEntryIndex).orElseThrow();
    try {
      PublicCopy.copyPublicFiles(demo.north().dataFolder(), copy);
      corruptEntry(copy.resolve("record"), statement);
      demo.narrate(
          "In a copy of North's data, someone changes entry %s.".formatted(tamperedEntryIndex));
    } catch (IOException e) {
      throw new DemoException("Cannot copy North's data: " + e.getMessage(), e);
    }
    try (ParallelCalls calls = new ParallelCalls(1 + demo.parties().size())) {
      calls.submit(() -> verifyRecord(TAMPERED_COPY_KEY, copy));
      demo.parties()
          .forEach(side -> calls.submit(() -> verifyRecord(side.party(), side.dataFolder())));
    }
    demo.showCommand("record verify, the copy", verificationResult(TAMPERED_COPY_KEY));
    demo.parties()
        .forEach(side ->
            demo.showCommand(
                "record verify, " + side.displayName() + "'s own",
                verificationResult(side.party())));
  }

  private void verifyRecord(String key, Path folder) {
    verificationResults.put(key, ChildProgram.run("record", "verify", folder.toString()));
  }

  private ChildProgram.ProcessResult verificationResult(String key) {
    return Optional.ofNullable(verificationResults.get(key)).orElseThrow();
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

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    ChildProgram.ProcessResult edited = verificationResult(TAMPERED_COPY_KEY);
    checks.recordCheck(
        edited.exitCode() == 1 && namesEntry(edited),
        "the edited copy fails and entry " + tamperedEntryIndex + " is named");
    checks.recordCheck(
        demo.parties().stream().allMatch(side -> verificationResult(side.party()).exitCode() == 0),
        "the originals of both parties verify");
  }
}
