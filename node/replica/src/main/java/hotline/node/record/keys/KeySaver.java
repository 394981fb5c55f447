package hotline.node.record.keys;

import hotline.api.alarm.WarningKind;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link SavedKeys} file up to date with the record and with key statements that arrive
 * directly, so that the urgent lane can verify statements when the record is unavailable.
 */
public final class KeySaver implements Closeable {
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofMinutes(1);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  private final Path file;
  private final Keyring keyring;
  private final Warnings warnings;
  private final Loop loop;

  /**
   * The keys that the file contains, or null before the first check. Accessed only by the saving
   * loop.
   */
  private @Nullable SavedKeys lastSavedKeys;

  /** Creates a saver without starting it. */
  public KeySaver(Path file, Keyring keyring, Warnings warnings, Threads threads) {
    this.file = file;
    this.keyring = keyring;
    this.warnings = warnings;
    this.loop = threads.newLoop("save the keys", this::saveIfChanged);
  }

  /** Starts the loop, which first saves the current keys. */
  public void start() {
    loop.start();
  }

  /**
   * Wakes the saver so that it checks whether the keys have changed, and saves them if they have.
   */
  public void wake() {
    loop.wake();
  }

  private Duration saveIfChanged() {
    SavedKeys current = keyring.keysToSave();
    try {
      if (!current.equals(lastSavedKeys == null ? readSavedKeys() : lastSavedKeys)) {
        current.write(file);
      }
      lastSavedKeys = current;
      warnings.clear(WarningKind.KEYS_NOT_SAVED);
      return IDLE_POLL_INTERVAL;
    } catch (IOException e) {
      warnings.raise(
          WarningKind.KEYS_NOT_SAVED, Sentence.of("warning.keys-unsaved", file, e.getMessage()));
      return RETRY_DELAY;
    }
  }

  private SavedKeys readSavedKeys() {
    try {
      return SavedKeys.read(file);
    } catch (IOException e) {
      return SavedKeys.NONE;
    }
  }

  @Override
  public void close() {
    loop.close();
  }
}
