package hotline.demo.chapter;

import hotline.casebook.guide.Caption;
import hotline.demo.stage.ChildProgram;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.ParallelCalls;
import hotline.line.disclosure.PartyFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The chapter in which North exports the incident as one file, and a third party that has only the
 * root keys verifies it.
 */
public final class BundleChapter implements Chapter {
  private static final String VERIFY_COMMAND_TEXT = "proof verify --root north=… --root south=…";

  private final DemoIncident demoIncident;
  private final Setup setup;
  private final Path bundle;
  private ChildProgram.ProcessResult exportResult = new ChildProgram.ProcessResult(1, "");
  private volatile ChildProgram.ProcessResult intactVerification =
      new ChildProgram.ProcessResult(1, "");
  private volatile ChildProgram.ProcessResult tamperedVerification =
      new ChildProgram.ProcessResult(0, "");

  public BundleChapter(DemoIncident demoIncident, Setup setup, Path bundle) {
    this.demoIncident = demoIncident;
    this.setup = setup;
    this.bundle = bundle;
  }

  @Override
  public String title() {
    return "The bundle: one file that a third party can verify";
  }

  @Override
  public void perform(DemoContext demo) {
    demo.reportActivity("Exporting and verifying the incident…");
    SummaryChapter.awaitRecordConfirmed(demo);
    Path verifierFolder = demo.scratchFolder().resolve("stranger");
    exportResult =
        ChildProgram.run(
            "incident",
            "export",
            "--data",
            demo.north().dataFolder().toString(),
            "--out",
            bundle.toString(),
            demoIncident.reference());
    demo.showCommand("incident export " + demoIncident.reference(), exportResult);
    if (exportResult.exitCode() != 0) {
      throw new DemoException("The incident could not be exported: " + exportResult.output());
    }
    demo.narrate("A third party has only this file and the two root keys:");
    int digit;
    try {
      Path copy = copyBundleTo(verifierFolder);
      Path other = copyBundleTo(demo.scratchFolder().resolve("forger"));
      digit = changeOneDigit(other);
      try (ParallelCalls both = new ParallelCalls(2)) {
        both.submit(() -> intactVerification = verifyBundle(copy));
        both.submit(() -> tamperedVerification = verifyBundle(other));
      }
    } catch (IOException e) {
      throw new DemoException("Cannot copy the bundle: " + e.getMessage(), e);
    }
    demo.showCommand(VERIFY_COMMAND_TEXT, intactVerification);
    demo.narrate("Someone changes one digit of North's track in a copy, at byte " + digit + ":");
    demo.showCommand(VERIFY_COMMAND_TEXT, tamperedVerification);
    demo.show(
        demoIncident.showingInBothRooms(
            Caption.of(
                    "The incident is exported as a bundle. A third party detects one changed digit in it.",
                    "It needs only that file and the two sides' public keys, and no access to a node.")
                .pointingAt(DemoNames.NORTH, "#main a[href$='/bundle']", "bundle")
                .withTable(
                    List.of(
                        List.of("File", "Verification"),
                        List.of("As exported", intactVerification.describeVerdict()),
                        List.of("One digit changed", tamperedVerification.describeVerdict())))));
  }

  private Path copyBundleTo(Path folder) throws IOException {
    return Files.copy(bundle, Files.createDirectories(folder).resolve(bundle.getFileName()));
  }

  private ChildProgram.ProcessResult verifyBundle(Path file) {
    List<String> args = new ArrayList<>(List.of("proof", "verify", file.toString()));
    for (PartyFile each : setup.partyFiles()) {
      String key = HexFormat.of().formatHex(each.root().encoded());
      args.addAll(List.of("--root", each.party() + "=" + key));
    }
    return ChildProgram.runIn(file.resolveSibling(""), args);
  }

  /**
   * Changes one digit of North's track inside a bundle, and returns the digit's offset in the
   * track.
   */
  private int changeOneDigit(Path copy) throws IOException {
    byte[] track = demoIncident.trackFile();
    byte[] bytes = Files.readAllBytes(copy);
    int digit = TrackFile.digitOffset(track);
    int at = ForgeryTrial.indexOf(bytes, track);
    if (at < 0) {
      throw new IOException("North's track is not in the bundle");
    }
    bytes[at + digit] ^= 1;
    Files.write(copy, bytes);
    return digit;
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    String keys = "the root key of %s is the one given";
    checks.recordCheck(
        exportResult.exitCode() == 0
            && intactVerification.exitCode() == 0
            && intactVerification.output().contains(keys.formatted(DemoNames.NORTH))
            && intactVerification.output().contains(keys.formatted(DemoNames.SOUTH)),
        "a process that has only the root keys verifies the bundle");
    Map<String, String> bundleFiles = readBundle();
    String report = bundleFiles.getOrDefault("derived/report.html", "");
    String evidence = "evidence/" + TrackFile.sha256Hex(demoIncident.trackFile());
    checks.recordCheck(
        new String(demoIncident.trackFile(), StandardCharsets.UTF_8)
                .equals(bundleFiles.get(evidence))
            && containsBothAccounts(demo, report),
        "the bundle contains North's exact track, and its report contains both accounts");
    checks.recordCheck(
        tamperedVerification.exitCode() == 1 && tamperedVerification.output().contains(evidence),
        "the changed copy fails, and the file with the changed byte is named");
  }

  private boolean containsBothAccounts(DemoContext demo, String report) {
    return List.of(DemoNames.NORTH, DemoNames.SOUTH).stream()
        .map(party -> DemoIncident.accountTextOf(demoIncident.viewAt(demo.north()), party))
        .allMatch(report::contains);
  }

  /**
   * Reads the files of the bundle with a standard ZIP reader, and returns their contents by name.
   */
  private Map<String, String> readBundle() {
    Map<String, String> files = new TreeMap<>();
    try (ZipInputStream zip =
        new ZipInputStream(new ByteArrayInputStream(Files.readAllBytes(bundle)))) {
      for (ZipEntry each = zip.getNextEntry(); each != null; each = zip.getNextEntry()) {
        files.put(each.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new DemoException("Cannot read the bundle: " + e.getMessage(), e);
    }
    return files;
  }
}
