package hotline.node.web.http;

import hotline.api.RefusalCodes;
import hotline.line.evidence.bundle.BundleFiles;
import hotline.node.base.RequestMemory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads request bodies up to a size limit. Memory is allocated only for bytes that have arrived.
 */
public final class BodyReader {
  /** The maximum size of a JSON or form body, in bytes. */
  public static final int TEXT_BODY_BYTES_MAX = 1 << 20;

  /**
   * The maximum size in bytes of an uploaded evidence file, which is the largest body that any
   * request may have.
   */
  public static final int EVIDENCE_FILE_BYTES_MAX = BundleFiles.FILE_BYTES_MAX;

  /** The bytes of memory that each byte of text needs once it is parsed into objects. */
  private static final int MEMORY_BYTES_PER_TEXT_BYTE = 16;

  /**
   * The bytes of memory that each byte of a file needs. There are two copies while its pieces are
   * joined, and again while it is extracted from its form.
   */
  private static final int MEMORY_BYTES_PER_FILE_BYTE = 2;

  /** The memory for a byte of JSON at worst, which is a list of empty objects. */
  private static final int MEMORY_BYTES_PER_JSON_BYTE = 56;

  private static final int PIECE_BYTES = 8_192;

  private BodyReader() {}

  /**
   * Reads a form or a peer's call, and refuses it if it exceeds {@code maxBytes} or arrives too
   * slowly.
   */
  public static byte[] read(WebRequest request, int maxBytes) {
    return read(request, maxBytes, MEMORY_BYTES_PER_TEXT_BYTE);
  }

  /** Reads the JSON body of a request to the API. */
  static byte[] readJson(WebRequest request) {
    return read(request, TEXT_BODY_BYTES_MAX, MEMORY_BYTES_PER_JSON_BYTE);
  }

  /** Reads a body that is a file, or a form that contains one. */
  public static byte[] readFileBody(WebRequest request, int maxBytes) {
    return read(request, maxBytes, MEMORY_BYTES_PER_FILE_BYTE);
  }

  /**
   * Returns the memory for a file's second copy to the budget. Otherwise, files that wait their
   * turn could leave no memory for the one whose turn it is.
   */
  public static void retainOneCopy(byte[] file) {
    if (file.length > TEXT_BODY_BYTES_MAX) {
      RequestMemory.current().resize(file.length);
    }
  }

  private static byte[] read(WebRequest request, int maxBytes, int memoryBytesPerBodyByte) {
    if (contentLength(request) > maxBytes) {
      throw tooLargeException(maxBytes);
    }
    InputStream body = request.body().open(maxBytes, memoryBytesPerBodyByte);
    List<byte[]> pieces = new ArrayList<>();
    int length = 0;
    byte[] piece;
    do {
      piece = readPiece(body, Math.min(PIECE_BYTES, maxBytes + 1 - length));
      pieces.add(piece);
      length += piece.length;
      if (length > maxBytes) {
        throw tooLargeException(maxBytes);
      }
    } while (piece.length == PIECE_BYTES);
    ByteBuffer all = ByteBuffer.allocate(length);
    pieces.forEach(all::put);
    return all.array();
  }

  private static byte[] readPiece(InputStream body, int maxBytes) {
    try {
      return body.readNBytes(maxBytes);
    } catch (IOException e) {
      throw tooSlowException();
    }
  }

  private static long contentLength(WebRequest request) {
    String length = request.header().apply("Content-Length").orElse("0");
    try {
      return Long.parseLong(length);
    } catch (NumberFormatException e) {
      throw Problem.newException(
          400, RefusalCodes.LENGTH_MALFORMED, "Content-Length is not a number.");
    }
  }

  static Problem.ProblemException tooLargeException(long maxBytes) {
    String detail = "The body is larger than " + maxBytes + " bytes; send less.";
    return Problem.newException(413, RefusalCodes.TOO_LARGE, detail);
  }

  private static Problem.ProblemException tooSlowException() {
    return Problem.newException(
        408, RefusalCodes.TOO_SLOW, "The body did not arrive in time; send it again.");
  }
}
