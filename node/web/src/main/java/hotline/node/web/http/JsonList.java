package hotline.node.web.http;

import hotline.api.view.Content;
import hotline.node.base.RequestMemory;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Serialises a list whose length only the rules of the line limit. The text is held once, in
 * pieces, and a long one waits its turn as a {@linkplain RequestMemory large request}.
 */
public final class JsonList {
  private static final int SHORT_TEXT_BYTES_MAX = 4 << 20;

  private JsonList() {}

  public static Content write(List<?> list) {
    List<byte[]> pieces = new ArrayList<>();
    ByteArrayOutputStream piece = new ByteArrayOutputStream();
    long length = 0;
    piece.write('[');
    boolean isFirst = true;
    for (Object each : list) {
      if (!isFirst) {
        piece.write(',');
      }
      isFirst = false;
      piece.writeBytes(Json.write(each));
      if (piece.size() >= ResponseStream.PIECE_BYTES) {
        pieces.add(piece.toByteArray());
        length += piece.size();
        piece.reset();
        if (length > SHORT_TEXT_BYTES_MAX) {
          RequestMemory.reserveInTurn(length);
        }
      }
    }
    piece.write(']');
    pieces.add(piece.toByteArray());
    length += piece.size();
    return Content.of(
        length,
        length,
        out -> {
          for (byte[] each : pieces) {
            out.write(each);
          }
        });
  }
}
