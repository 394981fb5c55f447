package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that GnuPG opens encrypted backups, and that what GnuPG encrypts can be restored. */
@LongTest
@Timeout(300)
@RealTime
class GnuPgBackupTest {
  @TempDir private Path temp;
  private Path data;
  private int restoreCount;

  @BeforeEach
  void createFolders() throws IOException {
    data = new TwoPartyLine(temp).northData;
    // This file makes the backup longer than one partial packet.
    byte[] noise = new byte[300_000];
    new Random(1).nextBytes(noise);
    Files.write(data.resolve("noise"), noise);
    Files.createDirectory(
        path("home"),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Files.writeString(path("passphrase"), "долгий пароль ok\n");
  }

  @AfterEach
  void stopAgent() throws Exception {
    run(List.of("gpgconf", "--homedir", "home", "--kill", "all"));
  }

  @Test
  void publicKeyEncryptionWorksInBothDirections() throws Exception {
    Files.writeString(path("wrong"), "another passphrase\n");
    for (String algorithm : List.of("default", "future-default")) {
      String user = "<" + algorithm + "@example.invalid>";
      gpg("--quick-generate-key %s %s default never".formatted(user, algorithm));
      gpg("--armor --output key.asc --export " + user);
      gpg("--output key.sec --export-secret-keys " + user);
      Path backup = path(algorithm + ".gpg");
      runSuccessfully("backup --data", data, "--out", backup, "--encrypt-to", path("key.asc"));
      gpg("--output plain.zip --decrypt " + backup.getFileName());
      assertRestores("plain.zip");

      gpg(
          "--output theirs.gpg --sign --local-user %s --recipient %s --encrypt plain.zip"
              .formatted(user, user));
      Cli.ArgumentGroup key = new Cli.ArgumentGroup("--secret-key", path("key.sec"));
      assertThat(
              runExpectingRefusal(
                      "restore --data",
                      path("none"),
                      backup,
                      key,
                      "--passphrase-file",
                      path("wrong"))
                  .err())
          .contains("does not unlock the key");
      assertRestores("theirs.gpg", key, "--passphrase-file", path("passphrase"));
    }
  }

  @Test
  void passphraseEncryptionWorksInBothDirections() throws Exception {
    runSuccessfully(
        "backup --data", data, "--out", path("ours.gpg"), "--passphrase-file", path("passphrase"));
    gpg("--output plain.zip --decrypt ours.gpg");
    assertRestores("plain.zip");
    gpg("--armor --output theirs.asc --symmetric plain.zip");
    assertRestores("theirs.asc", "--passphrase-file", path("passphrase"));
  }

  @Test
  void expiredKeyAndMessageWithoutIntegrityProtectionAreRefused() throws Exception {
    gpg("--faked-system-time 20200101T000000 --quick-generate-key old future-default default 1y");
    gpg("--output old.pub --export old");
    assertThat(
            runExpectingRefusal(
                    "backup --data", data, "--out", temp, "--encrypt-to", path("old.pub"))
                .err())
        .contains("has expired");
    runSuccessfully("backup --plain-text --data", data, "--out", path("plain.zip"));
    gpg("--rfc2440 --output unprotected.gpg --symmetric plain.zip");
    assertThat(
            runExpectingRefusal(
                    "restore --data",
                    path("none"),
                    path("unprotected.gpg"),
                    "--passphrase-file",
                    path("passphrase"))
                .err())
        .contains("is damaged or is not an encrypted backup");
  }

  private void assertRestores(String file, Object... options) {
    Path restored = path("restored-" + restoreCount++);
    runSuccessfully("restore --data", restored, path(file), new Cli.ArgumentGroup(options));
    for (String name : List.of("keys/node.key", "noise")) {
      assertThat(restored.resolve(name)).hasSameBinaryContentAs(data.resolve(name));
    }
  }

  private void gpg(String arguments) throws Exception {
    String common =
        "gpg --homedir home --batch --yes --pinentry-mode loopback --passphrase-file passphrase"
            + " --disable-dirmngr --auto-key-locate local ";
    run(List.of((common + arguments).split(" ", -1)));
  }

  private void run(List<String> command) throws Exception {
    Path log = path("gpg.log");
    Process process =
        new ProcessBuilder(command)
            .directory(temp.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    assertThat(process.waitFor()).as("%s: %s", command, Files.readString(log)).isZero();
  }

  private Path path(String name) {
    return temp.resolve(name);
  }
}
