package hotline.node.account;

import hotline.api.auth.TokenScope;
import hotline.record.merkle.Merkle;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A named API token as the node stores it. The token that a client presents has the form {@code
 * hlt_ID_SECRET}, and cannot be recovered from this record.
 *
 * @param name the name under which the token appears in the audit log
 * @param id the 16 hexadecimal digits in the token that identify it; they are not secret
 * @param hash the SHA-256 digest of the whole token, in hexadecimal. A slow hash is unnecessary,
 *     because the token contains 256 random bits.
 * @param expires the first instant at which the token is no longer valid, or null for never
 */
public record ScopedToken(
    String name,
    String id,
    String hash,
    List<TokenScope> scopes,
    Instant created,
    @Nullable Instant expires) {
  static final String PREFIX = "hlt_";

  private static final Pattern TOKEN_PATTERN =
      Pattern.compile(PREFIX + "([0-9a-f]{16})_[A-Za-z0-9_-]{43}");

  /** Rejects an incomplete record, and sorts the scopes. */
  public ScopedToken {
    if (!Account.isValidSignInName(name) || id.length() != 16 || hash.length() != 64) {
      throw new IllegalArgumentException("invalid name, id or hash of a token");
    }
    Objects.requireNonNull(created);
    scopes = List.copyOf(scopes.stream().distinct().sorted().toList());
  }

  /** Returns the id that a token contains, or empty if the text is not a scoped token. */
  public static Optional<String> idOf(String token) {
    Matcher matcher = TOKEN_PATTERN.matcher(token);
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /** Returns the hash under which a token is stored. */
  public static String hashOf(String token) {
    return Merkle.plain(token.getBytes(StandardCharsets.US_ASCII)).hex();
  }

  public boolean isExpiredAt(Instant now) {
    return expires != null && !now.isBefore(expires);
  }

  /** Describes the token's rights for the audit log. */
  public String describeGrant() {
    return "scopes " + describeScopes() + (expires == null ? "" : " until " + expires);
  }

  /** Returns the names of the scopes, separated by commas. */
  public String describeScopes() {
    return scopes.stream().map(TokenScope::displayName).collect(Collectors.joining(","));
  }
}
