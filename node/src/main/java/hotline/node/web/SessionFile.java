package hotline.node.web;

import hotline.node.keys.OwnerFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps sessions across restarts. It holds only digests of secrets, so reading it gives no access.
 * Anyone who can write it also has the node's keys.
 */
final class SessionFile {
  private static final Logger LOG = LoggerFactory.getLogger(SessionFile.class);

  private final Path path;
  private final OwnerFile<All> file;

  /**
   * One browser.
   *
   * @param digest of its secret
   * @param account who signed in; null: it was opened by a link
   * @param opening what {@link hotline.node.account.Account#opening} was; null with the account
   * @param acted when the last form came; without an account, when it was used, to the hour
   * @param kept the values that its pages keep
   */
  record SavedSession(
      String digest,
      @Nullable String account,
      @Nullable String opening,
      Instant opened,
      Instant acted,
      Map<String, String> kept) {
    /** Refuses the missing fields of a damaged file. */
    SavedSession {
      Objects.requireNonNull(digest);
      Objects.requireNonNull(opened);
      Objects.requireNonNull(acted);
      kept = Map.copyOf(kept);
    }
  }

  private record All(List<SavedSession> sessions) {
    All {
      sessions = List.copyOf(sessions);
    }
  }

  /** In a file, which may not be there yet. */
  SessionFile(Path path) {
    this.path = path;
    this.file = new OwnerFile<>(path, All.class, "All sign in anew.");
  }

  /** The saved sessions, oldest first; none if the file is damaged. */
  List<SavedSession> read() {
    try {
      return file.read().map(All::sessions).orElse(List.of());
    } catch (IOException damaged) {
      LOG.atWarn().setCause(damaged).log("who was signed in is not known");
      return List.of();
    }
  }

  /** Writes all of them, whole or not at all; false if the disk did not take them. */
  boolean write(List<SavedSession> sessions) {
    try {
      file.write(new All(sessions));
      return true;
    } catch (IOException failed) {
      LOG.atError().setCause(failed).log("who is signed in is not kept for the next start");
      return false;
    }
  }

  /** Forgets all of them, which a full disk takes as well. */
  void delete() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException failed) {
      LOG.atError().setCause(failed).log("{} still has who has signed out: delete it", path);
    }
  }
}
