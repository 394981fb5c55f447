package hotline.line.evidence.track;

import hotline.text.BadInput;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads an evidence file as bundles of versions 3 and 4 do, including their guess of its encoding.
 * This is a released format, and must not be corrected.
 */
public final class Version4Reader {
  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

  private Version4Reader() {}

  /**
   * Returns the track, or empty if the bundle draws none.
   *
   * @param isVersion3 whether to ignore the columns of the hemispheres, draw points at 0 N 0 E, and
   *     tell aircraft apart only by plain names
   */
  public static Optional<EvidenceTrack> read(byte[] file, boolean isVersion3) {
    try {
      return decode(file)
          .flatMap(text ->
              GpxTrack.isGpx(text)
                  ? Optional.of(GpxTrack.read(text, isVersion3))
                  : Version4Table.read(text, isVersion3));
    } catch (BadInput _) {
      return Optional.empty();
    }
  }

  /** Decodes a file. Each byte that is not valid in UTF-8 is read as Windows-1252. */
  private static Optional<String> decode(byte[] file) {
    CharsetDecoder decoder = detectCharset(file).newDecoder();
    ByteBuffer bytes = ByteBuffer.wrap(file);
    CharBuffer chars = CharBuffer.allocate(file.length);
    while (decoder.decode(bytes, chars, true).isError()) {
      if (!decoder.charset().equals(StandardCharsets.UTF_8)) {
        return Optional.empty();
      }
      chars.put(new String(new byte[] {bytes.get()}, WINDOWS_1252));
    }
    String text = chars.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
    return Optional.of(text.replaceAll("(?dm)^\uFEFF++", ""));
  }

  /** Detects the encoding from the byte order mark, or from the zero bytes of ASCII in UTF-16. */
  private static Charset detectCharset(byte[] file) {
    int head = 0;
    for (int i = 0; i < 4; i++) {
      head = (head << 8) | (i < file.length ? file[i] & 0xff : ' ');
    }
    if (head == 0xfffe0000 || head == 0x0000feff) {
      return StandardCharsets.UTF_32;
    }
    if (head >>> 16 == 0xfffe || (head != 0 && (head & 0x00ff00ff) == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return head >>> 16 == 0xfeff || (head != 0 && (head & 0xff00ff00) == 0)
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }
}
