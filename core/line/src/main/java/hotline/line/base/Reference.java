package hotline.line.base;

import hotline.record.statement.StatementId;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/**
 * Derives short references, such as {@code N-2A3B4}, by which people can name a notice, an incident
 * or a case. A reference consists of a letter for the type and five characters derived from the id,
 * so it is the same at every node. Two items can have the same reference, in which case only their
 * full ids distinguish them.
 */
public final class Reference {
  /**
   * The characters that may appear in a short reference such as {@code N-2A3B4}. Letters and digits
   * that are easily confused in speech or writing are omitted.
   */
  private static final String ALPHABET = "23456789ABCDEFGHJKMNPQRSTVWXYZ";

  private static final int CHARACTERS_AFTER_PREFIX = 5;
  private static final long POSSIBLE_REFERENCE_COUNT =
      Math.powExact((long) ALPHABET.length(), CHARACTERS_AFTER_PREFIX);

  private Reference() {}

  /** Returns the reference of a notice, such as {@code N-2A3B4}. */
  public static String ofNotice(EntityId entity) {
    return formatReference('N', entity.bytes());
  }

  /**
   * Returns a predicate that tests whether a notice has the same short reference, such as {@code
   * N-2A3B4}, as the notice with the given id.
   */
  public static Predicate<EntityId> sameAs(EntityId entity) {
    long wanted = referenceNumberOf(entity.bytes());
    return other -> referenceNumberOf(other.bytes()) == wanted;
  }

  /** Returns the reference of an incident, such as {@code I-7K2MQ}. */
  public static String ofIncident(StatementId openingId) {
    return formatReference('I', openingId.bytes());
  }

  /** Returns the reference of a case, such as {@code K-3XW8D}. */
  public static String ofCase(StatementId openingId) {
    return formatReference('K', openingId.bytes());
  }

  private static long referenceNumberOf(byte[] id) {
    return (ByteBuffer.wrap(id).getLong() >>> 1) % POSSIBLE_REFERENCE_COUNT;
  }

  private static String formatReference(char prefix, byte[] id) {
    long bits = referenceNumberOf(id);
    StringBuilder reference = new StringBuilder().append(prefix).append('-');
    for (int i = 0; i < CHARACTERS_AFTER_PREFIX; i++) {
      reference.append(ALPHABET.charAt((int) (bits % ALPHABET.length())));
      bits /= ALPHABET.length();
    }
    return reference.toString();
  }
}
