package hotline.api.admin;

import hotline.api.auth.Role;
import hotline.api.auth.TokenScope;
import hotline.text.Sentence;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The plain records that {@link Administration} returns. None of them contains a secret. */
public final class AdminViews {
  private AdminViews() {}

  /**
   * A user's account.
   *
   * @param singleSignOn whether an identity provider manages the account's role and credentials
   */
  public record User(
      String name,
      String officer,
      Role role,
      boolean hasPassword,
      boolean requiresCode,
      boolean disabled,
      boolean singleSignOn) {}

  /**
   * A named API token.
   *
   * @param expires the end of its validity, or null for none
   */
  public record Token(
      String name,
      List<TokenScope> scopes,
      Instant created,
      @Nullable Instant expires,
      boolean expired) {}

  /**
   * Information about a node's installation that is not available through the public API.
   *
   * @param peerAddresses the addresses at which this node contacts each of the other parties
   * @param lastBackup the latest backup, or null if none is known
   * @param problems a message for each part that could not be read
   */
  public record Installation(
      Map<String, List<URI>> peerAddresses,
      List<Certificate> certificates,
      @Nullable BackupFacts lastBackup,
      List<Sentence> problems) {}

  /**
   * A TLS certificate.
   *
   * @param kind {@code node}, {@code page} or {@code authority}
   */
  public record Certificate(String party, String kind, Instant expires, Grade grade) {}

  /** A backup that {@code hotline backup} has written. */
  public record BackupFacts(Instant time, String file, boolean encrypted) {}

  /**
   * The latest results of {@code hotline check}.
   *
   * @param finished when that run ended, or null if none has ended yet
   * @param running whether a run is in progress
   */
  public record CheckRun(@Nullable Instant finished, boolean running, List<Finding> findings) {}

  /** The result of one check of {@code hotline check}. Its texts are in English. */
  public record Finding(String check, Grade grade, String detail, String advice) {}

  /** The result of a check, from best to worst. */
  public enum Grade {
    FINE,
    WARN,
    FAIL
  }
}
