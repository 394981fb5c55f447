package hotline.node.record.follower;

import hotline.node.keys.SecretFiles;
import hotline.record.note.Note;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the record's last confirmed checkpoint, with its cosignatures, in case the host never
 * returns. Only the host distributes the other parties' cosignatures, and the checkpoint in {@code
 * record/} may be a later one that lacks them. To reduce disk writes, the file is written only when
 * the host stops answering and when the node stops. This class is thread-safe.
 */
public final class ConfirmedCheckpointFile {
  /** The file's name in the data folder. */
  public static final String FILE_NAME = "confirmed.checkpoint";

  private static final Logger LOG = LoggerFactory.getLogger(ConfirmedCheckpointFile.class);

  private final Path file;
  private @Nullable String savedText;

  ConfirmedCheckpointFile(Path dataFolder) {
    file = dataFolder.resolve(FILE_NAME);
  }

  synchronized void saveIfChanged(Optional<Note> confirmed) {
    if (confirmed.isEmpty() || confirmed.get().text().equals(savedText)) {
      return;
    }
    try {
      SecretFiles.replace(file, new String(confirmed.get().bytes(), StandardCharsets.UTF_8));
      savedText = confirmed.get().text();
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("cannot save the confirmed checkpoint; will retry");
    }
  }
}
