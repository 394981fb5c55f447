package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.node.store.LastBackup;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.api.OpenPGPKey;
import org.bouncycastle.openpgp.api.bc.BcOpenPGPApi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests encrypted backups without outside tools; {@code GnuPgBackupTest} checks the format. */
@GateTest
class EncryptedBackupTest {
  @TempDir private Path temp;
  private Path data;
  private Path backups;
  private Path restored;

  @BeforeEach
  void createFolders() throws IOException {
    data = new TwoPartyLine(temp).northData;
    backups = Files.createDirectory(temp.resolve("backups"));
    restored = temp.resolve("restored");
  }

  @Test
  void backupIsInPlainTextOnlyIfThatIsAskedForByName() throws IOException {
    Cli.CommandResult refused = Cli.run("backup --data", data, "--out", backups);
    assertThat(refused.code()).isEqualTo(ExitCode.USAGE);
    assertThat(refused.err()).contains("--encrypt-to", "--passphrase-file", "--plain-text");
    Path phrase = Files.writeString(path("phrase"), "a long enough passphrase");
    assertThat(
            Cli.run(
                    "backup --plain-text --data",
                    data,
                    "--out",
                    backups,
                    "--passphrase-file",
                    phrase)
                .code())
        .isEqualTo(ExitCode.USAGE);
    assertThat(backups).isEmptyDirectory();

    assertThat(backUp("--plain-text").get("encrypted").asBoolean()).isFalse();
  }

  @Test
  void backupIsRestoredOnlyWithARecipientsSecretKeyAndOnlyIfIntact() throws Exception {
    for (String name : List.of("first", "second", "other")) {
      writeKey(name);
    }
    Path abandoned = Files.createDirectory(data.resolve(".unfinished-2147483647-1"));
    JsonNode summary =
        backUp("--encrypt-to", path("first.pub"), "--encrypt-to", path("second.pub"));
    Path file = Path.of(summary.get("file").asString());
    assertThat(summary.get("recipients")).hasSize(2);
    assertThat(list(backups)).containsExactly(file);
    assertThat(file.toString()).endsWith(".zip.gpg");
    assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("node.key");
    assertThat(list(data).toString()).doesNotContain(abandoned.toString(), ".unfinished");
    assertThat(LastBackup.read(data).orElseThrow().encrypted()).isTrue();

    assertRefused(file, "is encrypted. Give --secret-key with the key ");
    assertRefused(file, "does not open", "--secret-key", path("other.sec"));
    assertRefused(file, "is a public key", "--secret-key", path("first.pub"));
    assertRefused(file, "is not an OpenPGP key", "--secret-key", data.resolve("hotline.toml"));
    byte[] good = Files.readAllBytes(file);
    Path bad = path("bad.gpg");
    // The first 400 bytes hold the encrypted session keys, of which a restore reads only one.
    for (int offset = 400; offset < good.length; offset += Math.ceilDiv(good.length - offset, 2)) {
      byte[] changed = good.clone();
      changed[offset] ^= 1;
      for (byte[] damaged : List.of(changed, Arrays.copyOf(good, offset))) {
        Files.write(bad, damaged);
        assertRefused(bad, "is damaged", "--secret-key", path("second.sec"));
      }
    }
    assertRestores(file, "--secret-key", path("second.sec"));
  }

  @Test
  void secretKeyWithAKyberSubkeyIsReferredToGnuPg() throws Exception {
    writeKey("key");
    Path file = Path.of(backUp("--encrypt-to", path("key.pub")).get("file").asString());
    // GnuPG 2.5 exports such a subkey as a packet of version 5 with the algorithm 8.
    byte[] subkey =
        HexFormat.of().parseHex("c70c" + "05" + "00000000" + "08" + "00000001" + "0000");
    Files.write(path("key.sec"), subkey, StandardOpenOption.APPEND);
    assertRefused(file, "Kyber subkey, open a backup with gpg", "--secret-key", path("key.sec"));
  }

  @Test
  void backupIsRestoredOnlyWithItsPassphrase() throws IOException {
    Files.writeString(path("right"), "долгий пароль ok\n");
    Files.writeString(path("wrong"), "долгий пароль no\n");
    Path file = Path.of(backUp("--passphrase-file", path("right")).get("file").asString());
    assertRefused(file, "The passphrase does not open", "--passphrase-file", path("wrong"));
    assertRestores(file, "--passphrase-file", path("right"));
  }

  @Test
  void unusableKeyOrPassphraseWritesNoBackup() throws Exception {
    writeKey("key");
    Files.writeString(path("short"), "too short\n");
    assertNoBackup("contains a secret key", "--encrypt-to", path("key.sec"));
    assertNoBackup("is not an OpenPGP key", "--encrypt-to", path("short"));
    assertNoBackup("There is no ", "--encrypt-to", path("missing"));
    assertNoBackup("is too short", "--passphrase-file", path("short"));
    Files.writeString(path("crlf"), "a long passphrase\r\n");
    Files.writeString(path("bom"), Character.toString(0xfeff) + "a long passphrase\n");
    Files.writeString(path("latin-1"), "une phrase secrète\n", StandardCharsets.ISO_8859_1);
    for (String name : List.of("crlf", "bom", "latin-1")) {
      assertNoBackup("cannot be typed", "--passphrase-file", path(name));
    }
    assertThat(LastBackup.read(data)).isEmpty();
  }

  private void writeKey(String name) throws IOException, PGPException {
    OpenPGPKey key =
        new BcOpenPGPApi()
            .generateKey(Date.from(Instant.now().minusSeconds(60)))
            .ed25519x25519Key(name)
            .build();
    Files.write(path(name + ".sec"), key.getEncoded());
    Files.writeString(path(name + ".pub"), key.toCertificate().toAsciiArmoredString());
  }

  private JsonNode backUp(Object... options) {
    return runSuccessfully(
            "backup --json --data", data, "--out", backups, new Cli.ArgumentGroup(options))
        .outputAsJson();
  }

  private void assertNoBackup(String error, Object... options) {
    assertThat(
            runExpectingRefusal(
                    "backup --data", data, "--out", backups, new Cli.ArgumentGroup(options))
                .err())
        .contains(error);
    assertThat(backups).isEmptyDirectory();
  }

  private void assertRefused(Path file, String error, Object... options) {
    assertThat(
            runExpectingRefusal("restore --data", restored, file, new Cli.ArgumentGroup(options))
                .err())
        .contains(error)
        .hasLineCount(1);
    assertThat(restored).doesNotExist();
  }

  private void assertRestores(Path file, Object... options) throws IOException {
    runSuccessfully("restore --data", restored, file, new Cli.ArgumentGroup(options));
    assertThat(restored.resolve("keys/node.key"))
        .hasSameBinaryContentAs(data.resolve("keys/node.key"));
    assertThat(list(restored).toString()).doesNotContain(".unfinished", ".zip");
  }

  private Path path(String name) {
    return temp.resolve(name);
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    }
  }
}
