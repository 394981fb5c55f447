package hotline.api.view;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;

/**
 * Derives the short name of a conflict, such as {@code K472}, which officers say to each other.
 *
 * <p>The name depends only on the references of the two flights, which are in the record. Both
 * parties therefore compute the same name, it survives restarts and amendments, and it discloses
 * nothing. The derivation must not change, because the parties can run different releases.
 *
 * <p>There are 16,200 names, so two conflicts can have the same one, by chance or because a party
 * has chosen its flight's id to that end. A name must never select a conflict unless it is unique.
 */
public final class ConflictName {
  /** Omits the letters that resemble digits (I, O, Q, S, Z) or begin a reference (C, N), and F. */
  private static final String LETTERS = "ABDEGHJKLMPRTUVWXY";

  private static final int NUMBER_MIN = 100;
  private static final int NUMBER_COUNT = 900;

  private ConflictName() {}

  /** Returns the name of the conflict between two flights, which can be given in either order. */
  public static String of(String oneReference, String otherReference) {
    String pair =
        oneReference.compareTo(otherReference) <= 0
            ? oneReference + " " + otherReference
            : otherReference + " " + oneReference;
    int hash = ByteBuffer.wrap(sha256(pair.getBytes(StandardCharsets.UTF_8))).getInt();
    int index = Integer.remainderUnsigned(hash, LETTERS.length() * NUMBER_COUNT);
    return LETTERS.charAt(index / NUMBER_COUNT)
        + Integer.toString(NUMBER_MIN + index % NUMBER_COUNT);
  }

  /** Returns the name of the conflict that has a reference such as {@code C-8ZHAX-CHJGS}. */
  public static Optional<String> ofReference(String reference) {
    String[] parts = reference.split("-", -1);
    return parts.length == 3 ? Optional.of(of("N-" + parts[1], "N-" + parts[2])) : Optional.empty();
  }

  private static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
