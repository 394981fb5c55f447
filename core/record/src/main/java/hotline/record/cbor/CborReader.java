package hotline.record.cbor;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes one canonical CBOR value from untrusted bytes, or reports the first error.
 *
 * <p>Every value that is accepted encodes back to the same bytes. The reader rejects floats, tags,
 * {@code undefined}, indefinite lengths, heads that are not in their shortest form, keys that are
 * unsorted, repeated or not integers, integers beyond 64 bits, invalid UTF-8, nesting deeper than
 * {@link CborValue#DEPTH_MAX}, and trailing bytes.
 *
 * <p>The messages that begin with a byte offset are a released format. The report in an incident
 * bundle quotes them, and a verifier compares that report byte for byte.
 */
public final class CborReader {
  private final byte[] input;
  private int readOffset;

  private CborReader(byte[] input) {
    this.input = input;
  }

  /**
   * Decodes a value. Every count and length is checked against the remaining input before memory is
   * allocated for it.
   */
  public static Decoded<CborValue> read(byte[] bytes, int bytesMax) {
    if (bytes.length > bytesMax) {
      return new Decoded.Fault<>(
          "the input has " + bytes.length + " bytes, more than the " + bytesMax + " allowed");
    }
    CborReader reader = new CborReader(bytes);
    return ReadFault.decodeCatchingFault(() -> {
      CborValue value = reader.readValue(0);
      reader.require(
          reader.readOffset == bytes.length, reader.readOffset, "bytes follow the value");
      return value;
    });
  }

  private CborValue readValue(int parentDepth) {
    int start = readOffset;
    int first = readUnsignedByte();
    int major = first >>> 5;
    int info = first & 0x1f;
    if (major == CborHead.MAJOR_TYPE_SIMPLE) {
      return readSimpleValue(start, info);
    }
    long argument = readArgument(start, info);
    return switch (major) {
      case CborHead.MAJOR_TYPE_UNSIGNED -> new CborInt(requireSigned64(start, argument));
      case CborHead.MAJOR_TYPE_NEGATIVE -> new CborInt(-1 - requireSigned64(start, argument));
      case CborHead.MAJOR_TYPE_BYTES -> new CborBytes(readBytes(start, argument));
      case CborHead.MAJOR_TYPE_TEXT -> readText(start, argument);
      case CborHead.MAJOR_TYPE_ARRAY -> readArray(start, argument, parentDepth + 1);
      case CborHead.MAJOR_TYPE_MAP -> readMap(start, argument, parentDepth + 1);
      default -> throw faultAt(start, "a tag is not allowed here");
    };
  }

  private CborValue readSimpleValue(int start, int info) {
    return switch (info) {
      case CborHead.SIMPLE_VALUE_FALSE -> CborBool.FALSE;
      case CborHead.SIMPLE_VALUE_TRUE -> CborBool.TRUE;
      case CborHead.SIMPLE_VALUE_NULL -> CborNull.NULL;
      case 25, 26, 27 -> throw faultAt(start, "a float is not allowed");
      case CborHead.INDEFINITE_LENGTH_MARKER ->
          throw faultAt(start, "a break stands without a beginning");
      default -> throw faultAt(start, "only false, true and null are allowed of simple values");
    };
  }

  /** Reads the argument of a head as an unsigned number, and requires its shortest form. */
  private long readArgument(int start, int info) {
    if (info <= CborHead.INLINE_ARGUMENT_MAX) {
      return info;
    }
    require(
        info != CborHead.INDEFINITE_LENGTH_MARKER, start, "an indefinite length is not allowed");
    require(info < 28, start, "a reserved head is not allowed");
    int width = 1 << (info - 24);
    require(input.length - readOffset >= width, start, "the bytes end inside a head");
    long argument = 0;
    for (int i = 0; i < width; i++) {
      argument = argument << 8 | readUnsignedByte();
    }
    require(
        CborHead.argumentByteCount(argument) == width, start, "a head is not in its shortest form");
    return argument;
  }

  private long requireSigned64(int start, long argument) {
    require(argument >= 0, start, "a number is beyond 64 bits");
    return argument;
  }

  private byte[] readBytes(int start, long length) {
    require(
        length >= 0 && length <= input.length - readOffset,
        start,
        "a string is longer than what follows");
    int end = readOffset + (int) length;
    byte[] taken = Arrays.copyOfRange(input, readOffset, end);
    readOffset = end;
    return taken;
  }

  private CborText readText(int start, long length) {
    byte[] utf8 = readBytes(start, length);
    try {
      return new CborText(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8)).toString());
    } catch (CharacterCodingException malformed) {
      throw faultAt(start, "a text is not UTF-8");
    }
  }

  private CborArray readArray(int start, long count, int depth) {
    int items = requireValidItemCount(start, count, 1, depth);
    List<CborValue> values = new ArrayList<>(items);
    for (int i = 0; i < items; i++) {
      values.add(readValue(depth));
    }
    return new CborArray(values);
  }

  private CborMap readMap(int start, long count, int depth) {
    int entries = requireValidItemCount(start, count, 2, depth);
    long[] keys = new long[entries];
    List<CborValue> values = new ArrayList<>(entries);
    for (int i = 0; i < entries; i++) {
      int keyStart = readOffset;
      require(
          readValue(depth) instanceof CborInt(long key) && storeKeyAndReturnTrue(keys, i, key),
          keyStart,
          "a key is not a whole number");
      require(
          i == 0 || CborMap.compareKeys(keys[i - 1], keys[i]) < 0,
          keyStart,
          "a key is repeated or out of order");
      values.add(readValue(depth));
    }
    return CborMap.ofSortedEntries(keys, values);
  }

  private static boolean storeKeyAndReturnTrue(long[] keys, int index, long key) {
    keys[index] = key;
    return true;
  }

  /** Checks the depth, and that the remaining bytes can hold {@code count} items. */
  private int requireValidItemCount(int start, long count, int bytesEach, int depth) {
    require(
        depth <= CborValue.DEPTH_MAX,
        start,
        "more than " + CborValue.DEPTH_MAX + " arrays or maps are inside one another");
    require(
        count >= 0 && count <= (input.length - readOffset) / bytesEach,
        start,
        "a list is longer than what follows");
    return (int) count;
  }

  private int readUnsignedByte() {
    require(readOffset < input.length, readOffset, "the bytes end before the value does");
    return input[readOffset++] & 0xff;
  }

  private void require(boolean condition, int offset, String message) {
    if (!condition) {
      throw faultAt(offset, message);
    }
  }

  private static ReadFault faultAt(int offset, String message) {
    return new ReadFault("byte " + offset + ": " + message);
  }
}
