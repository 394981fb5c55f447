package hotline.node.store;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/*
 * A frame consists of a magic number (2 bytes), a last-of-batch flag (1), the batch number (8), the
 * content's length (4), a CRC-32C over the flag, batch number, length and content (4), and the
 * content. A batch is the frames of one sync, and is begun only after the previous batch is on
 * disk. A bad frame is therefore an incomplete write from a crash, unless a frame of a later batch
 * follows it, in which case the disk has lost synced data.
 */
/** Encodes and decodes the frames of a {@link FramedFile}. */
final class Frames {
  private static final short FRAME_MAGIC = 0x4846;
  private static final int HEADER_BYTES = 2 + 1 + 8 + 4 + 4;

  private Frames() {}

  /**
   * The complete batches of a file.
   *
   * @param lastBatchStart the offset at which the last of them begins
   * @param end the offset at which they end
   * @param batches their number
   */
  record ScanResult(List<byte[]> contents, int lastBatchStart, int end, long batches) {}

  /** A frame with a valid checksum. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  private record Frame(boolean last, long batch, byte[] content) {
    int length() {
      return HEADER_BYTES + content.length;
    }
  }

  static ByteBuffer encode(List<byte[]> contents, long batchNumber) {
    int length = contents.stream().mapToInt(each -> HEADER_BYTES + each.length).sum();
    ByteBuffer out = ByteBuffer.allocate(length);
    for (int i = 0; i < contents.size(); i++) {
      byte[] content = contents.get(i);
      byte lastInBatchFlag = (byte) (i + 1 == contents.size() ? 1 : 0);
      out.putShort(FRAME_MAGIC).put(lastInBatchFlag).putLong(batchNumber).putInt(content.length);
      out.putInt(computeCrc(lastInBatchFlag, batchNumber, content)).put(content);
    }
    return out.flip();
  }

  static ScanResult scan(Path path, byte[] fileBytes) throws DamagedFileException {
    List<byte[]> contents = new ArrayList<>();
    List<byte[]> currentBatch = new ArrayList<>();
    int offset = 0;
    int lastBatchStart = 0;
    int end = 0;
    long batchNumber = 0;
    for (Frame frame = readFrameAt(fileBytes, 0);
        frame != null;
        frame = readFrameAt(fileBytes, offset)) {
      if (frame.batch() != batchNumber) {
        throw new DamagedFileException(path, offset);
      }
      currentBatch.add(frame.content());
      offset += frame.length();
      if (frame.last()) {
        contents.addAll(currentBatch);
        currentBatch.clear();
        lastBatchStart = end;
        end = offset;
        batchNumber++;
      }
    }
    for (int laterOffset = offset + 1;
        laterOffset <= fileBytes.length - HEADER_BYTES;
        laterOffset++) {
      Frame frame = readFrameAt(fileBytes, laterOffset);
      if (frame != null && frame.batch() > batchNumber) {
        throw new DamagedFileException(path, offset);
      }
    }
    // An incomplete batch was never acknowledged, so all of it is discarded.
    return new ScanResult(contents, lastBatchStart, end, batchNumber);
  }

  private static @Nullable Frame readFrameAt(byte[] fileBytes, int offset) {
    if (fileBytes.length - offset < HEADER_BYTES || fileBytes[offset] != FRAME_MAGIC >> 8) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(fileBytes, offset, fileBytes.length - offset);
    short magic = in.getShort();
    byte lastInBatchFlag = in.get();
    long batchNumber = in.getLong();
    int length = in.getInt();
    int crc = in.getInt();
    if (magic != FRAME_MAGIC || length < 0 || length > in.remaining()) {
      return null;
    }
    byte[] content = new byte[length];
    in.get(content);
    return crc == computeCrc(lastInBatchFlag, batchNumber, content)
        ? new Frame(lastInBatchFlag == 1, batchNumber, content)
        : null;
  }

  private static int computeCrc(byte lastInBatchFlag, long batchNumber, byte[] content) {
    ByteBuffer head =
        ByteBuffer.allocate(13).put(lastInBatchFlag).putLong(batchNumber).putInt(content.length);
    CRC32C crc = new CRC32C();
    crc.update(head.flip());
    crc.update(content);
    return (int) crc.getValue();
  }
}
