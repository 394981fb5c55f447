package hotline.node.web;

import hotline.node.base.TextFiles;
import hotline.node.keys.SecretFiles;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The secret that every call of {@code /line/v1} carries: one line in {@code DATA/api.token}, which
 * only the owner may read. Made at the first start, kept afterwards. Officers have no tokens of
 * their own for the command line: anybody who can use it on this machine can read this one.
 */
final class ApiToken {

  private final String token;

  private ApiToken(String token) {
    this.token = token;
  }

  /** Reads the token in {@code file}, or makes it. */
  static ApiToken at(Path file) throws IOException {
    if (!StoredFiles.exists(file)) {
      SecretFiles.replace(file, Secrets.fresh() + "\n");
    }
    return new ApiToken(read(file));
  }

  private static String read(Path file) throws IOException {
    if (Files.size(file) > 1_024) {
      throw new IOException(file + " is not a token: delete it and start again to get a new one");
    }
    String line = TextFiles.ascii(file).strip();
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

  /** Six characters that tell this node's folder from others; they reveal nothing of the token. */
  String mark() {
    return Secrets.digest("mark of " + token).substring(0, 6);
  }

  /** Shows who sent {@code challenge} that this is the node of this token. */
  String proof(String challenge) {
    return TokenProof.of(token, challenge);
  }

  /** Whether an {@code Authorization} header carries this token. */
  boolean admits(String authorization) {
    return authorization.regionMatches(true, 0, "Bearer ", 0, 7)
        && Secrets.same(token, authorization.substring(7).strip());
  }
}
