package hotline.oidc;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Holds the ID tokens of the latest sign-ins, because some providers sign a user out only if the
 * request quotes one. A token is found by the cookie of its sign-in attempt, which only that
 * browser knows. The tokens are never written to disk. This class is thread-safe.
 */
public final class SignOutHints {
  private static final int TOKENS_MAX = 256;

  /** A longer token would not fit into the 4 KB that nginx allows for a response's headers. */
  private static final int TOKEN_LENGTH_MAX = 3_000;

  /** The tokens by cookie, oldest first. Guarded by this. */
  private final SequencedMap<String, String> tokensByCookie = new LinkedHashMap<>();

  /** Stores the ID token of a sign-in attempt, unless it is too long to be quoted. */
  public synchronized void put(SignInAttempts.Attempt attempt, String idToken) {
    if (idToken.length() <= TOKEN_LENGTH_MAX) {
      tokensByCookie.put(attempt.cookie(), idToken);
    }
    if (tokensByCookie.size() > TOKENS_MAX) {
      tokensByCookie.pollFirstEntry();
    }
  }

  /** Returns the ID token of the sign-in attempt with this cookie, if it is still known. */
  public synchronized Optional<String> find(String cookie) {
    return Optional.ofNullable(tokensByCookie.get(cookie));
  }
}
