package hotline.node.web;

import hotline.line.evidence.bundle.BundleFiles;
import io.helidon.http.RequestException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads bodies of bounded size; memory grows only with the bytes received. */
final class BodyReader {
  /** For JSON and forms. */
  static final int MAX = 1 << 20;

  /** For the bytes of a sealed thing: the most that any body has. */
  static final int SEALED_MAX = BundleFiles.FILE_BYTES_MAX;

  /** Bytes of memory for each byte of text, once it is read into objects. */
  private static final int PARSED = 16;

  /** Bytes of memory for each byte of a file, while it is read, taken out of its form and kept. */
  private static final int KEPT = 3;

  private BodyReader() {}

  /** The text of JSON or a form, if it is at most {@code maxBytes} and comes in time. */
  static byte[] read(WebRequest request, int maxBytes) {
    return read(request, maxBytes, PARSED);
  }

  /** The bytes of a file, or of a form that has one. */
  static byte[] file(WebRequest request, int maxBytes) {
    return read(request, maxBytes, KEPT);
  }

  private static byte[] read(WebRequest request, int maxBytes, int memoryPerByte) {
    if (announced(request) > maxBytes) {
      throw tooLarge(maxBytes);
    }
    InputStream body = request.body().open(maxBytes, memoryPerByte);
    var all = new ByteArrayOutputStream();
    byte[] part = new byte[8_192];
    for (int n = next(body, part); n >= 0; n = next(body, part)) {
      if (all.size() + n > maxBytes) {
        throw tooLarge(maxBytes);
      }
      all.write(part, 0, n);
    }
    return all.toByteArray();
  }

  /** The server tells a reader that is late or gone by exceptions of several kinds. */
  private static int next(InputStream body, byte[] part) {
    try {
      return body.read(part);
    } catch (Problem.ProblemException tooMuch) {
      throw tooMuch;
    } catch (NumberFormatException | RequestException malformedChunk) {
      throw Problem.notHttp(400).refusal();
    } catch (IOException | RuntimeException slowOrGone) {
      throw tooSlow();
    }
  }

  private static long announced(WebRequest request) {
    String length = request.header().apply("Content-Length").orElse("0");
    try {
      return Long.parseLong(length);
    } catch (NumberFormatException malformed) {
      throw Problem.refusal(400, "length-malformed", "Content-Length is not a number.");
    }
  }

  static Problem.ProblemException tooLarge(long maxBytes) {
    String sentence = "The body is larger than " + maxBytes + " bytes; send less.";
    return Problem.refusal(413, "too-large", sentence);
  }

  private static Problem.ProblemException tooSlow() {
    return Problem.refusal(408, "too-slow", "The body did not arrive in time; send it again.");
  }
}
