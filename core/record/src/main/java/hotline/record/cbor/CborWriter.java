package hotline.record.cbor;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes canonical CBOR. */
final class CborWriter {
  private byte[] buffer = new byte[256];
  private int bytesWritten;

  byte[] toByteArray() {
    return Arrays.copyOf(buffer, bytesWritten);
  }

  void write(CborValue value) {
    switch (value) {
      case CborInt(long number) -> {
        if (number >= 0) {
          writeHead(CborHead.MAJOR_TYPE_UNSIGNED, number);
        } else {
          writeHead(CborHead.MAJOR_TYPE_NEGATIVE, -1 - number);
        }
      }
      case CborBytes bytes -> writeString(CborHead.MAJOR_TYPE_BYTES, bytes.internalBytes());
      case CborText(String text) ->
          writeString(CborHead.MAJOR_TYPE_TEXT, text.getBytes(StandardCharsets.UTF_8));
      case CborArray array -> {
        writeHead(CborHead.MAJOR_TYPE_ARRAY, array.size());
        array.items().forEach(this::write);
      }
      case CborMap map -> {
        writeHead(CborHead.MAJOR_TYPE_MAP, map.size());
        long[] keys = map.keys();
        for (int i = 0; i < keys.length; i++) {
          write(new CborInt(keys[i]));
          write(map.values().get(i));
        }
      }
      case CborBool bool ->
          writeHead(
              CborHead.MAJOR_TYPE_SIMPLE,
              bool == CborBool.TRUE ? CborHead.SIMPLE_VALUE_TRUE : CborHead.SIMPLE_VALUE_FALSE);
      case CborNull _ -> writeHead(CborHead.MAJOR_TYPE_SIMPLE, CborHead.SIMPLE_VALUE_NULL);
    }
  }

  private void writeString(int major, byte[] bytes) {
    writeHead(major, bytes.length);
    ensureCapacity(bytes.length);
    System.arraycopy(bytes, 0, buffer, bytesWritten, bytes.length);
    bytesWritten += bytes.length;
  }

  private void writeHead(int major, long argument) {
    int width = CborHead.argumentByteCount(argument);
    ensureCapacity(1 + width);
    int small =
        width == 0
            ? (int) argument
            : CborHead.INLINE_ARGUMENT_MAX + 1 + Integer.numberOfTrailingZeros(width);
    buffer[bytesWritten++] = (byte) (major << 5 | small);
    for (int shift = 8 * (width - 1); shift >= 0; shift -= 8) {
      buffer[bytesWritten++] = (byte) (argument >>> shift);
    }
  }

  private void ensureCapacity(int additionalBytes) {
    if (buffer.length - bytesWritten < additionalBytes) {
      buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, bytesWritten + additionalBytes));
    }
  }
}
