package hotline.node.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartyKeysTest {
  @TempDir Path dataFolder;
  private Path keysFolder;

  @BeforeEach
  void setUp() {
    keysFolder = dataFolder.resolve("keys");
  }

  @Test
  void keysAreDistinctAndCreatedOnceAndReadableOnlyByOwner() throws IOException {
    PartyKeys created = PartyKeys.openOrGenerate(keysFolder, new SecureRandom());
    PartyKeys reopened = PartyKeys.openOrGenerate(keysFolder, new SecureRandom());
    assertThat(reopened.root().publicKey()).isEqualTo(created.root().publicKey());
    assertThat(reopened.disclosureSecret()).isEqualTo(created.disclosureSecret());
    assertThat(
            Stream.of(
                    created.root(),
                    created.node(),
                    created.log(),
                    created.outcome(),
                    created.cosigner())
                .map(key -> key.publicKey().id())
                .distinct())
        .hasSize(5);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keysFolder)))
        .isEqualTo("rwx------");
    try (Stream<Path> files = Files.list(keysFolder)) {
      assertThat(files)
          .hasSize(6)
          .allSatisfy(file ->
              assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                  .isEqualTo("rw-------"));
    }
  }

  @Test
  void keyFileReadableByOthersIsRefused() throws IOException {
    PartyKeys.openOrGenerate(keysFolder, new SecureRandom());
    Path node = keysFolder.resolve("node.key");
    Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rw-r-----"));
    assertThatThrownBy(() -> PartyKeys.openOrGenerate(keysFolder, new SecureRandom()))
        .hasMessageContaining("chmod 600 " + node);
  }

  @Test
  void missingOrDamagedKeyFileIsReportedAndNeverRegenerated() throws IOException {
    PartyKeys.openOrGenerate(keysFolder, new SecureRandom());
    Files.writeString(keysFolder.resolve("log.key"), "hotline-ed25519-seed 00\n");
    assertThatThrownBy(() -> PartyKeys.openOrGenerate(keysFolder, new SecureRandom()))
        .hasMessageContaining("log.key");
    Files.delete(keysFolder.resolve("log.key"));
    assertThatThrownBy(() -> PartyKeys.openOrGenerate(keysFolder, new SecureRandom()))
        .hasMessageContaining("missing");
  }

  @GateTest
  @Test
  void interruptedKeyCreationStartsAgain() throws IOException {
    Files.createDirectory(dataFolder.resolve("keys.new"));
    Files.writeString(dataFolder.resolve("keys.new/root.key"), "half");
    assertThat(PartyKeys.openOrGenerate(keysFolder, new SecureRandom()).root()).isNotNull();
  }
}
