package hotline.node.web.auth;

import hotline.node.base.TextFiles;
import hotline.node.keys.SecretFiles;
import hotline.node.store.FileCache;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The bearer token that has every right under {@code /line/v1}. It is generated at the first start
 * and stored as a single line in {@code DATA/api.token}, which only its owner may read. If the file
 * is replaced while the node runs, only the new token is accepted from the next request on.
 *
 * <p>This class is thread-safe.
 */
public final class ApiToken {
  private static final Logger LOG = LoggerFactory.getLogger(ApiToken.class);
  private static final String BEARER_PREFIX = "Bearer ";

  /** The file that preserves {@link #fingerprint} when the token is rotated. */
  private static final String FINGERPRINT_FILE_NAME = "cookie.id";

  private final FileCache<String> cache;
  private final String fingerprint;
  private volatile String lastValidToken;

  /** The fault of the file that has been logged, or null if the file is usable. */
  private volatile @Nullable String reportedFault;

  private ApiToken(Path file) throws IOException {
    this.cache = new FileCache<>(file, () -> readAndValidateToken(file));
    this.lastValidToken = cache.get();
    Path saved = file.resolveSibling(FINGERPRINT_FILE_NAME);
    String text =
        Files.isReadable(saved) ? TextFiles.readIgnoringEncodingErrors(saved).strip() : "";
    this.fingerprint =
        text.matches("[0-9a-f]{6}")
            ? text
            : Secrets.digest("mark of " + lastValidToken).substring(0, 6);
  }

  /** Reads the token in {@code file}, and generates it if the file does not exist. */
  public static ApiToken loadOrCreate(Path file) throws IOException {
    if (!StoredFiles.exists(file)) {
      SecretFiles.replace(file, Secrets.generateSecret() + "\n");
    }
    return new ApiToken(file);
  }

  /**
   * Replaces the token in {@code file} with a new one. The fingerprint is preserved, because it is
   * part of the session cookie's name: otherwise the next restart would sign every screen out.
   */
  public static void rotate(Path file) throws IOException {
    Optional<String> fingerprint = findFingerprint(file);
    if (fingerprint.isPresent()) {
      SecretFiles.replace(file.resolveSibling(FINGERPRINT_FILE_NAME), fingerprint.get() + "\n");
    }
    SecretFiles.replace(file, Secrets.generateSecret() + "\n");
  }

  private static Optional<String> findFingerprint(Path file) {
    try {
      return Optional.of(new ApiToken(file).fingerprint);
    } catch (IOException e) {
      // A token that is missing, damaged or exposed must still be replaceable.
      return Optional.empty();
    }
  }

  /**
   * Returns the current token. If the file has become unusable, the previous token remains valid,
   * so that a fault of the disk does not prevent a program from sending a STOP.
   */
  private String currentToken() {
    try {
      String token = cache.get();
      lastValidToken = token;
      reportedFault = null;
      return token;
    } catch (IOException e) {
      String fault = StoredFiles.describeFileError(e);
      if (!fault.equals(reportedFault)) {
        reportedFault = fault;
        LOG.atError()
            .addKeyValue("error", fault)
            .log("the token file cannot be used, so the previous token remains valid");
      }
      return lastValidToken;
    }
  }

  private static String readAndValidateToken(Path file) throws IOException {
    if (Files.size(file) > 1_024) {
      throw new IOException(file + " is not a token: delete it and start again to get a new one");
    }
    String line = TextFiles.readIgnoringEncodingErrors(file).strip();
    if (!line.matches("[A-Za-z0-9_-]{32,128}")) {
      throw new IOException(file + " is not a token: delete it and start again to get a new one");
    }
    var posix =
        Files.getFileAttributeView(file, java.nio.file.attribute.PosixFileAttributeView.class);
    if (posix != null
        && !PosixFilePermissions.toString(posix.readAttributes().permissions())
            .endsWith("------")) {
      throw new IOException(
          file + " can be read by others: delete it and start again to get a new one");
    }
    return line;
  }

  /** Returns six characters that distinguish this node from others without revealing the token. */
  public String fingerprint() {
    return fingerprint;
  }

  /** Returns a value that changes when the token is rotated, and does not reveal it. */
  public String generation() {
    return Secrets.digest("generation of " + currentToken());
  }

  /** Returns a proof, for the sender of {@code challenge}, that this node has the token. */
  String answerChallenge(String challenge) {
    return TokenProof.computeProof(currentToken(), challenge);
  }

  /** Returns whether an {@code Authorization} header carries this token. */
  public boolean matchesAuthorizationHeader(String authorization) {
    return findBearerToken(authorization)
        .filter(presented -> Secrets.areEqual(currentToken(), presented))
        .isPresent();
  }

  /** Returns the bearer token in an {@code Authorization} header, if it has one. */
  static Optional<String> findBearerToken(String authorization) {
    return authorization.regionMatches(true, 0, BEARER_PREFIX, 0, BEARER_PREFIX.length())
        ? Optional.of(authorization.substring(BEARER_PREFIX.length()).strip())
        : Optional.empty();
  }
}
