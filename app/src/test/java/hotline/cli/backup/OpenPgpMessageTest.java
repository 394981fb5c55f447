package hotline.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hotline.testkit.GateTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPEncryptedDataGenerator;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPLiteralDataGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPBEKeyEncryptionMethodGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPGPDataEncryptorBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests passphrases on a message that has the same bytes in every run, and a cheap key. */
@GateTest
class OpenPgpMessageTest {
  private static final String PASSPHRASE = "right";
  private static final String REFUSAL = "The passphrase does not open";
  private static final byte[] CONTENT = new byte[1_000];

  private Path file;

  @BeforeEach
  void writeMessage(@TempDir Path folder) throws Exception {
    file = folder.resolve("backup.gpg");
    SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
    random.setSeed(1);
    var generator =
        new PGPEncryptedDataGenerator(
            new BcPGPDataEncryptorBuilder(SymmetricKeyAlgorithmTags.AES_256)
                .setWithIntegrityPacket(true)
                .setSecureRandom(random));
    // Without an encrypted session key, as GnuPG writes it, every passphrase yields a valid key.
    generator.setForceSessionKey(false);
    generator.addMethod(
        new BcPBEKeyEncryptionMethodGenerator(PASSPHRASE.toCharArray(), 0).setSecureRandom(random));
    try (OutputStream out = Files.newOutputStream(file);
        OutputStream cipher = generator.open(out, new byte[512]);
        OutputStream literal =
            new PGPLiteralDataGenerator()
                .open(
                    cipher, PGPLiteralData.BINARY, "", CONTENT.length, Date.from(Instant.EPOCH))) {
      literal.write(CONTENT);
    }
  }

  /** Some of these passphrases decrypt the message to bytes that begin like a valid packet. */
  @Test
  void onlyTheRightPassphraseUnlocksTheMessage() throws IOException {
    for (int i = 0; i < 500; i++) {
      String wrong = "wrong " + i;
      assertThatIOException()
          .as(wrong)
          .isThrownBy(() -> unlock(wrong))
          .withMessageStartingWith(REFUSAL);
    }
    var out = new ByteArrayOutputStream();
    unlock(PASSPHRASE).decryptTo(out, CONTENT.length);
    assertThat(out.toByteArray()).isEqualTo(CONTENT);
  }

  @Test
  void damageCannotBeToldFromAWrongPassphraseSoBothAreNamed() throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
    assertThatIOException()
        .isThrownBy(() -> unlock(PASSPHRASE))
        .withMessageStartingWith(REFUSAL)
        .withMessageEndingWith("the file is damaged.");
  }

  private OpenPgpMessage unlock(String passphrase) throws IOException {
    return OpenPgpMessage.unlock(file, null, _ -> Optional.of(passphrase.toCharArray()));
  }
}
