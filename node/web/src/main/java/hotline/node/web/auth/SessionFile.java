package hotline.node.web.auth;

import hotline.node.keys.OwnerOnlyJsonFile;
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
 * Persists sessions across restarts. The file holds only digests of the secrets, so reading it
 * grants no access. Anyone who can write to it also has the node's keys.
 */
public final class SessionFile {
  private static final Logger LOG = LoggerFactory.getLogger(SessionFile.class);

  private final Path path;
  private final OwnerOnlyJsonFile<SavedSessions> file;

  /**
   * The stored form of one browser's session.
   *
   * @param digest the digest of the session's secret
   * @param account the account that signed in, or null if a one-time link was used
   * @param opening the value of {@link hotline.node.account.Account#sessionInvalidationStamp} at
   *     sign-in or, without an account, that of {@link ApiToken#generation}
   * @param acted when the last form was submitted; without an account, the hour of the last use
   * @param kept the values that the pages store in the session
   */
  record SavedSession(
      String digest,
      @Nullable String account,
      @Nullable String opening,
      Instant opened,
      Instant acted,
      Map<String, String> kept) {
    /** Rejects a damaged file in which required fields are missing. */
    SavedSession {
      Objects.requireNonNull(digest);
      Objects.requireNonNull(opened);
      Objects.requireNonNull(acted);
      kept = Map.copyOf(kept);
    }
  }

  private record SavedSessions(List<SavedSession> sessions) {
    SavedSessions {
      sessions = List.copyOf(sessions);
    }
  }

  /** Creates a store that saves sessions in the given file, which need not exist yet. */
  public SessionFile(Path path) {
    this.path = path;
    this.file = new OwnerOnlyJsonFile<>(path, SavedSessions.class, "All users must sign in again.");
  }

  /**
   * Returns the saved sessions, oldest first, or an empty list if the file is missing or damaged.
   */
  List<SavedSession> read() {
    try {
      return file.read().map(SavedSessions::sessions).orElse(List.of());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read sessions.json; all users must sign in again");
      return List.of();
    }
  }

  /** Replaces the saved sessions atomically, and returns false if the write fails. */
  boolean write(List<SavedSession> sessions) {
    try {
      file.write(new SavedSessions(sessions));
      return true;
    } catch (IOException e) {
      LOG.atError()
          .setCause(e)
          .log("cannot write sessions.json; sessions will not survive a restart");
      return false;
    }
  }

  /** Deletes all saved sessions. This works even on a full disk. */
  void delete() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      LOG.atError()
          .setCause(e)
          .log("cannot delete {}, which still contains ended sessions; delete it manually", path);
    }
  }
}
