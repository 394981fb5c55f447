package hotline.line.rule;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBool;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborInt;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborNull;
import hotline.record.cbor.CborText;
import hotline.record.cbor.CborValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the memory that a statement occupies in the line's state. The estimate is the same at
 * every node, and is an upper bound on a 64-bit JVM.
 */
public final class HeapBytes {
  /**
   * The estimated memory, in bytes, that every statement needs besides its content: its id, signer
   * and times, and its entries in maps and lists.
   */
  public static final int STATEMENT_OVERHEAD_BYTES = 450;

  private static final int OBJECT_OVERHEAD_BYTES = 48;
  private static final int LATIN_1_CHAR_MAX = 0xFF;

  private HeapBytes() {}

  /** Returns the estimated memory of a statement with the given content, in bytes. */
  public static long ofStatement(CborMap content) {
    return STATEMENT_OVERHEAD_BYTES + estimateBytes(content);
  }

  /** Returns the estimated memory of a string in bytes, or 0 for null. */
  public static long ofText(@Nullable String text) {
    if (text == null) {
      return 0;
    }
    boolean isLatin1 = text.chars().allMatch(each -> each <= LATIN_1_CHAR_MAX);
    return OBJECT_OVERHEAD_BYTES + (long) text.length() * (isLatin1 ? 1 : Character.BYTES);
  }

  private static long estimateBytes(CborValue value) {
    return switch (value) {
      case CborText(String text) -> ofText(text);
      case CborBytes bytes -> OBJECT_OVERHEAD_BYTES + bytes.length();
      case CborInt _ -> OBJECT_OVERHEAD_BYTES / 2;
      case CborArray array -> OBJECT_OVERHEAD_BYTES + estimateBytes(array.items());
      case CborMap map -> OBJECT_OVERHEAD_BYTES + estimateBytes(map.values());
      case CborBool _, CborNull _ -> 0;
    };
  }

  private static long estimateBytes(List<CborValue> values) {
    return values.stream().mapToLong(HeapBytes::estimateBytes).sum();
  }
}
