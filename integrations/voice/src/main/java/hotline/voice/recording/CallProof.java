package hotline.voice.recording;

import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.StreamContents;
import hotline.voice.stream.StreamSeal;
import hotline.voice.stream.StreamSigner;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The proof file of a call, which contains the call's signed messages and audio streams
 * (spec/calls.md). {@link CallProofCheck} verifies it.
 *
 * @param statements the ring message that began the call, followed by the replies to it and the end
 *     messages
 */
public record CallProof(List<Statement> statements, List<SealedStream> streams) {
  /** An upper bound on the size of a proof file, in bytes. */
  public static final int FILE_BYTES_MAX = 2 * StreamContents.STREAM_BYTES_MAX + (1 << 20);

  private static final byte[] MAGIC = "hotline-call/1\n".getBytes(StandardCharsets.US_ASCII);

  /** Returns whether a file begins with the magic bytes of a call's proof file. */
  public static boolean isCallProof(byte[] file) {
    return Arrays.equals(file, 0, Math.min(file.length, MAGIC.length), MAGIC, 0, MAGIC.length);
  }

  public byte[] encode() {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes(MAGIC);
    file.write(statements.size());
    for (Statement each : statements) {
      file.writeBytes(ByteBuffer.allocate(Short.BYTES).putShort((short) each.size()).array());
      file.writeBytes(each.bytes());
    }
    file.write(streams.size());
    for (SealedStream each : streams) {
      file.writeBytes(each.signer().encode());
      file.writeBytes(each.seal().encode());
      file.writeBytes(each.bytes());
    }
    return file.toByteArray();
  }

  /** Decodes an untrusted file without verifying it. */
  public static CallProof decode(byte[] file) throws InvalidStreamException {
    if (!isCallProof(file)) {
      throw new InvalidStreamException("the file is not a call proof file");
    }
    ByteBuffer buffer = ByteBuffer.wrap(file).position(MAGIC.length);
    try {
      List<Statement> statements = new ArrayList<>();
      for (int count = Byte.toUnsignedInt(buffer.get()); count > 0; count--) {
        byte[] bytes = readBytes(buffer, Short.toUnsignedInt(buffer.getShort()));
        if (!(Statements.parse(bytes) instanceof Statement statement)) {
          throw new InvalidStreamException("a statement in the file is malformed");
        }
        statements.add(statement);
      }
      List<SealedStream> streams = new ArrayList<>();
      for (int count = Byte.toUnsignedInt(buffer.get()); count > 0; count--) {
        StreamSigner signer = StreamSigner.read(buffer);
        StreamSeal seal =
            StreamSeal.decode(readBytes(buffer, StreamSeal.BYTES))
                .orElseThrow(() -> new InvalidStreamException("a seal in the file is malformed"));
        streams.add(new SealedStream(signer, seal, readBytes(buffer, seal.length())));
      }
      if (buffer.hasRemaining()) {
        throw new InvalidStreamException("the file has extra bytes after its last audio stream");
      }
      return new CallProof(statements, streams);
    } catch (BufferUnderflowException e) {
      throw new InvalidStreamException("the end of the file has been cut off");
    }
  }

  private static byte[] readBytes(ByteBuffer buffer, long length) {
    if (length > buffer.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[(int) length];
    buffer.get(bytes);
    return bytes;
  }
}
