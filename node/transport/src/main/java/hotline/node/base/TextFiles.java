package hotline.node.base;

import hotline.text.BadInput;
import hotline.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** Reads text files that a person may have saved with any editor; see {@link TextDecoder}. */
public final class TextFiles {
  private static final int FILE_SIZE_MAX_MIB = 16;

  private TextFiles() {}

  /**
   * Reads the whole file. If its encoding is invalid, the exception names the file, line and
   * column.
   */
  public static String read(Path file) throws IOException {
    return read(file, bytes -> TextDecoder.decodeStrictly(bytes, file.toString()));
  }

  private static String read(Path file, Function<byte[], String> decoder) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(FILE_SIZE_MAX_MIB << 20);
      if (in.read() >= 0) {
        throw new BadInput("input.file-too-large", file.toString(), FILE_SIZE_MAX_MIB);
      }
      return decoder.apply(bytes);
    } catch (BadInput e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Reads a key or certificate file without checking its encoding. Only its ASCII characters
   * matter, and the caller's parser rejects damaged content.
   */
  public static String readIgnoringEncodingErrors(Path file) throws IOException {
    return read(file, bytes -> TextDecoder.decodeReplacing(bytes, StandardCharsets.UTF_8));
  }

  /** Returns the first line without trimming it, or an empty string if the file is empty. */
  public static String readFirstLine(Path file) throws IOException {
    return read(file).lines().findFirst().orElse("");
  }
}
