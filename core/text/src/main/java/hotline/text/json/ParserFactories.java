package hotline.text.json;

import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.TSFBuilder;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.io.InputDecorator;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.util.JsonRecyclerPools;

/**
 * Configures Jackson's factories so that they retain nothing of the text that they have parsed.
 *
 * <p>By default, a factory keeps thousands of member names of any length (CVE-2026-161181), so
 * whoever supplies the text could fill the heap. It also keeps the buffers of as many parsers as
 * have ever run at once.
 */
public final class ParserFactories {
  /** The number of parsers and generators whose buffers each factory keeps for reuse. */
  private static final int POOLED_BUFFER_SETS_MAX = 4;

  private ParserFactories() {}

  /**
   * Returns a builder of a JSON factory. If a byte array is not valid UTF-8, the factory throws an
   * exception whose cause is a {@link CharacterCodingException}.
   */
  public static JsonFactoryBuilder json() {
    return configure(JsonFactory.builder()).inputDecorator(new Utf8Check());
  }

  /** Applies the configuration to the builder of a factory for another format, such as TOML. */
  public static <F extends TokenStreamFactory, B extends TSFBuilder<F, B>> B configure(B builder) {
    return builder
        .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
        .recyclerPool(JsonRecyclerPools.newBoundedPool(POOLED_BUFFER_SETS_MAX));
  }

  /**
   * Refuses byte arrays that are not valid UTF-8. Without its table of names, Jackson uses a
   * decoder that silently replaces invalid bytes, which would change a call sign or a message.
   */
  private static final class Utf8Check extends InputDecorator {
    private static final long serialVersionUID = 1;
    private static final int BUFFER_CHARS = 512;

    /** Jackson detects UTF-16 and UTF-32 by the zeros among this many leading bytes. */
    private static final int DETECTION_BYTES = 4;

    @Override
    public @Nullable InputStream decorate(IOContext context, byte[] bytes, int offset, int length) {
      for (int i = 0; i < Math.min(length, DETECTION_BYTES); i++) {
        if (bytes[offset + i] == 0) {
          return null;
        }
      }
      CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
      ByteBuffer input = ByteBuffer.wrap(bytes, offset, length);
      CharBuffer discarded = CharBuffer.allocate(BUFFER_CHARS);
      CoderResult result;
      do {
        result = decoder.decode(input, discarded.clear(), true);
      } while (result.isOverflow());
      if (result.isError()) {
        throw JacksonIOException.construct(new CharacterCodingException());
      }
      return null;
    }

    @Override
    public InputStream decorate(IOContext context, InputStream stream) {
      return stream;
    }

    @Override
    public Reader decorate(IOContext context, Reader reader) {
      return reader;
    }
  }
}
