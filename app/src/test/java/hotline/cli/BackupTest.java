package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitConfirmed;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests backups of running nodes, which are then killed, lose their data folders and are restored.
 */
@Timeout(300)
@GateTest
class BackupTest {
  @TempDir private Path temp;

  @Test
  @LongTest
  @RealTime
  void killedFollowerAndHostAreRestoredFromTheirBackups() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(temp);
        NodeSubprocess north =
            new NodeSubprocess("north", line.northData, 1, NodeSubprocess.ProcessSetup.UNCHANGED);
        NodeSubprocess south =
            new NodeSubprocess("south", line.southData, 1, NodeSubprocess.ProcessSetup.UNCHANGED)) {
      north.start();
      south.start();
      line.agreeOnFirstTerms();
      declareNotice(line.northData, "N1");
      declareNotice(line.southData, "S1");
      backUpWhileSending(line);
      String later =
          submit(line.southData, "message send text", singleArgument("After the backups."));
      awaitJson(line.northData, "message list", all -> hasElementWithField(all, "id", later));
      long entries = awaitConfirmed(line.northData);

      south.kill();
      Files.move(line.southData, temp.resolve("lost-south"));
      assertThat(
              runSuccessfully("restore --data", line.southData, line.scratchFile("south.zip"))
                  .out())
          .contains("forgotten what it cosigned");
      runSuccessfully("key replace-cosigner --data", line.southData);
      line.startNode(line.southData);
      awaitJson(line.southData, "message list", all -> hasElementWithField(all, "id", later));
      agreeOnNewCosigner(line);
      assertFullyRestored(line.southData, line.northData, "S1");

      north.kill();
      Files.move(line.northData, temp.resolve("lost-north"));
      Path copy = temp.resolve("copy");
      runSuccessfully("record export --data", line.southData, "--out", copy);
      Cli.ArgumentGroup restore =
          new Cli.ArgumentGroup("restore --data", line.northData, line.scratchFile("north.zip"));
      assertBadCopyIsRefused(restore, copy);
      assertThat(
              runSuccessfully(restore, "--json --record", copy)
                  .outputAsJson()
                  .get("entries")
                  .asLong())
          .isGreaterThan(entries);
      line.startNode(line.northData);
      assertThat(hasElementWithField(runForJson(line.northData, "message list"), "id", later))
          .isTrue();
      assertFullyRestored(line.northData, line.southData, "N1");
      assertThat(line.northData.resolve("evidence")).doesNotExist();
      assertThat(line.southData.resolve("evidence")).doesNotExist();
    }
  }

  /** Follows the procedure in docs/operations/keys.md. */
  private static void agreeOnNewCosigner(TwoPartyLine line) {
    assertThat(line.southData.resolve("keys/cosigner.key"))
        .content()
        .isNotEqualTo(
            contentOf(line.southData.resolveSibling("lost-south/keys/cosigner.key").toFile()));
    runSuccessfully("party export --data", line.southData, "--out", line.scratchFile("party"));
    runSuccessfully(
        "terms change --data",
        line.southData,
        "--out",
        line.scratchFile("next"),
        "--party",
        line.scratchFile("party"));
    runSuccessfully("terms propose --data", line.southData, line.scratchFile("next"));
    JsonNode proposed = awaitJson(line.northData, "terms show", terms -> terms.size() == 2).get(1);
    runSuccessfully("terms sign --data", line.northData, proposed.get("hash").asString());
  }

  private static void declareNotice(Path data, String label) {
    runSuccessfully(
        "notice declare --category transit --radius 5NM --floor FL310 --ceiling FL330",
        "--start 2099-01-01T10:00Z --end 2099-01-01T10:30Z --label " + label,
        "--at",
        singleArgument(label.equals("N1") ? "46.3 N 6.5 E" : "47.3 N 8.5 E"),
        "--data",
        data);
    awaitJson(data, "notice list", all -> hasElementWithField(all, "label", label));
  }

  private static void backUpWhileSending(TwoPartyLine line) throws IOException {
    AtomicBoolean sending = new AtomicBoolean(true);
    CompletableFuture<Void> sender =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 30 && sending.get(); i++) {
                runSuccessfully("message send text Hello --data", line.southData);
              }
            },
            Thread.ofPlatform()::start);
    runSuccessfully(
        "backup --plain-text --data", line.northData, "--out", line.scratchFile("north.zip"));
    runSuccessfully(
        "backup --plain-text --data", line.southData, "--out", line.scratchFile("south.zip"));
    sending.set(false);
    sender.join();
    assertThat(line.northData.resolve("order")).isNotEmptyDirectory();
    assertThat(line.southData.resolve("witness")).isNotEmptyDirectory();
    for (Path file : List.of(line.scratchFile("north.zip"), line.scratchFile("south.zip"))) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rw-------");
      try (ZipFile zip = new ZipFile(file.toFile())) {
        assertThat(zip.stream().map(each -> each.getName().split("/", 2)[0]))
            .contains("keys", "tls", "record", "outcomes", "private.db", "hotline.toml")
            .doesNotContain("witness", "order", "outbox", "urgent", "reserve", "api.url");
      }
    }
  }

  /**
   * Asserts that a restored node has its exact volumes, can send a message, and gets its entries
   * confirmed again.
   */
  private static void assertFullyRestored(Path data, Path other, String label) {
    assertThat(runForJson(data, "notice list").valueStream())
        .anyMatch(each ->
            each.get("label").asString("").equals(label) && each.get("volumes").size() == 1);
    String id = submit(data, "message send text", singleArgument("Back again."));
    awaitJson(other, "message list", all -> hasElementWithField(all, "id", id));
    awaitJson(data, "message list", all -> hasElementWithField(all, "id", id));
    long _ = awaitConfirmed(data);
    long _ = awaitConfirmed(other);
  }

  private static void assertBadCopyIsRefused(Cli.ArgumentGroup restore, Path copy)
      throws IOException {
    Path link = Files.createSymbolicLink(copy.resolve("record/tile/9"), copy.resolve("policy"));
    assertThat(runExpectingRefusal(restore, "--record", copy).err()).contains("not a regular file");
    Files.delete(link);
    Path checkpoint = copy.resolve("record/checkpoint");
    String good = Files.readString(checkpoint);
    Files.writeString(checkpoint, good.replaceFirst("\n\\d+\n", "\n2\n"));
    assertThat(runExpectingRefusal(restore, "--record", copy).err()).contains("does not verify");
    Files.writeString(checkpoint, good);
  }

  @Test
  void backupAndRestoreRefuseOverwritingAndDamagedArchives() throws IOException {
    TwoPartyLine line = new TwoPartyLine(temp);
    Path file =
        Path.of(
            runForJson(line.northData, "backup --plain-text --out " + temp).get("file").asString());
    byte[] good = Files.readAllBytes(file);
    assertThat(
            runExpectingRefusal("backup --plain-text --data", line.northData, "--out", file).err())
        .contains("already");
    assertThat(
            runExpectingRefusal(
                    "backup --plain-text --data", line.northData, "--out", line.northData)
                .err())
        .contains("inside");
    assertThat(runExpectingRefusal("restore --data", line.southData, file).err())
        .contains("is not empty");
    assertThat(file).hasBinaryContent(good);

    Path bad = temp.resolve("bad.zip");
    String bytes = new String(good, StandardCharsets.ISO_8859_1);
    String renamed = bytes.replace("tls/ca.key", "tls/cb.key");
    for (byte[] damaged :
        List.of(
            new byte[0],
            Arrays.copyOf(good, good.length / 2),
            renamed.getBytes(StandardCharsets.ISO_8859_1))) {
      Files.write(bad, damaged);
      assertRestoresNothing(bad, "is damaged");
    }
    Path outside = temp.resolve("outside");
    for (String name : List.of("../../../outside", outside.toString(), "witness/a", "order/a")) {
      try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(bad))) {
        zip.putNextEntry(new ZipEntry(name));
        zip.setComment("hotline-backup 1 sha256 0");
      }
      assertRestoresNothing(bad, "a file that does not belong in a backup");
    }
    assertThat(outside).doesNotExist();
    runSuccessfully("restore --data", temp.resolve("new"), file);
    assertThat(temp.resolve("new/keys/node.key"))
        .hasSameBinaryContentAs(line.northData.resolve("keys/node.key"));
  }

  private void assertRestoresNothing(Path file, String expectedError) throws IOException {
    Path data = temp.resolve("new");
    assertThat(runExpectingRefusal("restore --data", data, file).err())
        .contains(expectedError)
        .hasLineCount(1);
    try (Stream<Path> remaining = Files.list(data)) {
      assertThat(remaining).containsExactly(data.resolve("lock"));
    }
  }

  @Test
  void restoredHostMachineIsConfiguredToJoinItsGroup() throws IOException {
    TwoPartyLine line = new TwoPartyLine(temp);
    Path settings = line.northData.resolve("hotline.toml");
    Files.writeString(settings, "machine-listen = '127.0.0.1:8601'\n" + Files.readString(settings));
    runSuccessfully("backup --plain-text --data", line.northData, "--out", line.scratchFile("zip"));
    assertThat(
            runSuccessfully("restore --data", temp.resolve("new"), line.scratchFile("zip")).out())
        .contains("docs/operations/host-group.md");
    assertThat(temp.resolve("new/hotline.toml")).content().contains("\nmachine-joins = true");
  }
}
