package hotline.bench;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;

/**
 * Sends aircraft positions as ASTERIX CAT062 surveillance records to a loopback UDP port. The
 * records contain only the data items that traffic monitoring needs.
 */
final class Cat062Sender {
  private static final int RECORDS_PER_DATAGRAM = 40;
  private static final int DATAGRAM_MAX_BYTES = 1_472;

  private final DatagramSocket socket;
  private final int port;
  private final ByteBuffer datagram = ByteBuffer.allocate(DATAGRAM_MAX_BYTES);
  private int bufferedRecordCount;

  Cat062Sender(DatagramSocket socket, int port) {
    this.socket = socket;
    this.port = port;
  }

  /** Adds a record, and sends the datagram if it is full. The position is in degrees. */
  void addRecord(int address, double lat, double lng, double eastMps, int feet) throws IOException {
    if (bufferedRecordCount == 0) {
      datagram.clear().put((byte) 62).putShort((short) 0);
    }
    long nowMs = System.currentTimeMillis() % 86_400_000;
    int time = (int) (nowMs * 128 / 1_000);
    datagram.put(new byte[] {(byte) 0x9b, 0x19, 0x24}).putShort((short) 0x0101);
    datagram.put((byte) (time >> 16)).putShort((short) time);
    datagram
        .putInt((int) Math.round(lat * (1 << 25) / 180))
        .putInt((int) Math.round(lng * (1 << 25) / 180));
    datagram.putShort((short) Math.round(eastMps * 4)).putShort((short) 0);
    datagram.put((byte) 0x80).put((byte) (address >> 16)).putShort((short) address);
    datagram.putShort((short) address);
    datagram.putShort((short) (feet / 25)).putShort((short) 0);
    if (++bufferedRecordCount == RECORDS_PER_DATAGRAM) {
      flush();
    }
  }

  /** Sends the buffered records. */
  void flush() throws IOException {
    if (bufferedRecordCount > 0) {
      datagram.putShort(1, (short) datagram.position());
      socket.send(
          new DatagramPacket(
              datagram.array(), datagram.position(), InetAddress.getLoopbackAddress(), port));
      bufferedRecordCount = 0;
    }
  }
}
