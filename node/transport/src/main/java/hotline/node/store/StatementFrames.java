package hotline.node.store;

import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** Encodes and decodes frames of a {@link FramedFile} whose first byte is their type. */
public final class StatementFrames {
  private StatementFrames() {}

  /** Returns a frame that consists of the type followed by the parts. */
  public static byte[] encode(byte type, byte[]... parts) {
    int length = 1 + Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteBuffer frame = ByteBuffer.allocate(length).put(type);
    for (byte[] part : parts) {
      frame.put(part);
    }
    return frame.array();
  }

  /**
   * Reads the next {@code length} bytes.
   *
   * @throws java.nio.BufferUnderflowException if fewer remain
   */
  public static byte[] readBytes(ByteBuffer buffer, int length) {
    byte[] bytes = new byte[length];
    buffer.get(bytes);
    return bytes;
  }

  /** Parses the remaining bytes as a statement, or returns empty if they are not one. */
  public static Optional<Statement> parseStatement(ByteBuffer buffer) {
    return Statements.parse(readBytes(buffer, buffer.remaining())) instanceof Statement statement
        ? Optional.of(statement)
        : Optional.empty();
  }
}
