package hotline.node.web.auth;

import hotline.node.account.ScopedToken;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Proves to a client that a node has the API token, before the client sends that token. The address
 * that the client uses may be out of date, and another party's node may now be listening there.
 */
public final class TokenProof {
  /**
   * The path, below {@code /line/v1}, of the endpoint that returns the proof. It takes the query
   * parameter {@code challenge} and, for a scoped token, the token's {@code id}.
   */
  public static final String ENDPOINT_PATH = "identity";

  /** The header of the proof in which the node names its release. */
  public static final String RELEASE_HEADER = "Hotline-Release";

  private static final String MAC_ALGORITHM = "HmacSHA256";
  private static final Pattern CHALLENGE_PATTERN = Pattern.compile("[0-9a-f]{32,64}");

  private TokenProof() {}

  static boolean isChallenge(String text) {
    return CHALLENGE_PATTERN.matcher(text).matches();
  }

  /** Returns the path and query with which the holder of a token asks for the proof. */
  public static String requestPath(String token, String challenge) {
    return ENDPOINT_PATH
        + "?challenge="
        + challenge
        + ScopedToken.idOf(token).map(id -> "&id=" + id).orElse("");
  }

  /**
   * Returns the proof that the holder of a token must receive. For a scoped token, the key is the
   * token's hash, because the node stores nothing else.
   */
  public static String expectedProof(String token, String challenge) {
    return computeProof(
        ScopedToken.idOf(token).isPresent() ? ScopedToken.hashOf(token) : token, challenge);
  }

  /**
   * Returns the hexadecimal HMAC with which a node that has this key answers a challenge.
   *
   * @param challenge 32 to 64 random hexadecimal digits
   */
  static String computeProof(String key, String challenge) {
    try {
      Mac mac = Mac.getInstance(MAC_ALGORITHM);
      mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.US_ASCII), MAC_ALGORITHM));
      byte[] text = ("hotline identity " + challenge).getBytes(StandardCharsets.US_ASCII);
      return HexFormat.of().formatHex(mac.doFinal(text));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support " + MAC_ALGORITHM, e);
    }
  }
}
