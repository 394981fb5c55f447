package hotline.node.record.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.record.signature.SigningKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the saved keys with which a node verifies urgent messages while the record is unavailable.
 */
class SavedKeysTest {
  @TempDir Path folder;

  @Test
  void fileRoundTripsAndAnyCorruptionIsDetected() throws IOException {
    var node = SigningKey.generate(new SecureRandom()).publicKey();
    var stolen = SigningKey.generate(new SecureRandom()).publicKey();
    SavedKeys keys =
        new SavedKeys(
            "none",
            Set.of(new SavedKeys.ValidKey("south", "a", node)),
            Set.of(new SavedKeys.RevokedKey("south", stolen.id())));
    Path file = folder.resolve("urgent.keys");
    assertThat(SavedKeys.read(file)).isEqualTo(SavedKeys.NONE);
    keys.write(file);
    assertThat(SavedKeys.read(file)).isEqualTo(keys);
    assertThat(keys.findValidKey("south", "a", node.id())).contains(node);
    assertThat(keys.findValidKey("north", "a", node.id())).isEmpty();
    assertThat(keys.isRevoked("south", stolen.id())).isTrue();

    String text = Files.readString(file, StandardCharsets.US_ASCII);
    for (int at = 0; at < text.length(); at++) {
      char other = text.charAt(at) == '0' ? '1' : '0';
      Files.writeString(file, text.substring(0, at) + other + text.substring(at + 1));
      assertThatThrownBy(() -> SavedKeys.read(file)).as("%s", at).hasMessageContaining("damaged");
      Files.writeString(file, text.substring(0, at));
      assertThatThrownBy(() -> SavedKeys.read(file)).as("%s", at).hasMessageContaining("damaged");
    }
  }
}
