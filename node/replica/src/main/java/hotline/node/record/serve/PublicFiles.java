package hotline.node.record.serve;

import hotline.node.record.keys.Keyring;
import hotline.record.disk.AtomicFiles;
import hotline.record.disk.FileDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Writes the key and policy files with which a third party verifies the logs; see spec/format.md
 * §9.
 */
public final class PublicFiles {
  private PublicFiles() {}

  public static void writeVerificationFiles(Path dataFolder, Keyring keys) throws IOException {
    AtomicFiles files = new AtomicFiles(FileDisk.create(dataFolder));
    files.clean();
    replaceIfChanged(dataFolder, files, "record.vkey", keys.recordLogKey() + "\n");
    replaceIfChanged(dataFolder, files, "outcomes.vkey", keys.outcomesLogKey() + "\n");
    replaceIfChanged(dataFolder, files, "policy", keys.verificationPolicy().toString());
  }

  private static void replaceIfChanged(Path dataFolder, AtomicFiles files, String name, String text)
      throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    Path file = dataFolder.resolve(name);
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), bytes)) {
      files.replace(name, bytes);
    }
  }
}
