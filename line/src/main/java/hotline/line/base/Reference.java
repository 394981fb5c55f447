package hotline.line.base;

import hotline.record.statement.StatementId;
import java.nio.ByteBuffer;

/**
 * Derives short references for use in conversation, which are the same at every node and in every
 * report. A reference is a letter for the type, followed by characters derived from the id.
 * References can collide, in which case only the full ids distinguish the items.
 */
public final class Reference {
  /**
   * The alphabet of references. It omits letters and digits that are easily confused in speech or
   * writing.
   */
  private static final String LETTERS = "23456789ABCDEFGHJKMNPQRSTVWXYZ";

  private static final int LENGTH = 5;

  private Reference() {}

  /** Returns the reference of a notice, such as {@code N-2A3B4}. */
  public static String notice(EntityId entity) {
    return of('N', entity.bytes());
  }

  /** Returns the reference of an incident, such as {@code I-7K2MQ}. */
  public static String incident(StatementId opened) {
    return of('I', opened.bytes());
  }

  /** Returns the reference of a case, such as {@code K-3XW8D}. */
  public static String ofCase(StatementId opened) {
    return of('K', opened.bytes());
  }

  private static String of(char prefix, byte[] id) {
    long bits = ByteBuffer.wrap(id).getLong() >>> 1;
    StringBuilder reference = new StringBuilder().append(prefix).append('-');
    for (int i = 0; i < LENGTH; i++) {
      reference.append(LETTERS.charAt((int) (bits % LETTERS.length())));
      bits /= LETTERS.length();
    }
    return reference.toString();
  }
}
