package hotline.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextDecoderTest {
  private static final String SAMPLE_TEXT = "party = 1\n\nZoë Юг 🛩\n";

  @Test
  void decodesEveryUnicodeEncodingAtAnyChunkBoundary() {
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        String mark = end.equals("\n") && !charset.contains("32") ? "" : "\ufeff";
        byte[] bytes = (mark + SAMPLE_TEXT.replace("\n", end)).getBytes(Charset.forName(charset));
        for (int cut = 0; cut <= bytes.length; cut++) {
          TextDecoder decoder = TextDecoder.strict("a");
          assertThat(
                  decoder.decodeNext(bytes, 0, cut)
                      + decoder.decodeNext(bytes, cut, bytes.length - cut)
                      + decoder.finish())
              .isEqualTo(SAMPLE_TEXT);
        }
      }
    }
  }

  @Test
  void strictDecoderRejectsAnsiAndLenientDecoderReadsIt() {
    byte[] ansi = "a\r\nZoë é".getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> TextDecoder.strict("a.toml").decodeAll(ansi))
        .hasMessageContainingAll("a.toml, line 2, column 3", "ANSI");
    TextDecoder lenient = TextDecoder.lenient("a.csv");
    assertThat(lenient.decodeAll(ansi)).isEqualTo("a\nZoë é");
    assertThat(lenient.hasGuessedEncoding()).isTrue();
  }

  @Test
  void damagedTextIsRefused() {
    for (byte[] bytes :
        List.of(
            new byte[] {-1, -2, 'a', 0, 'b'},
            new byte[] {'a', 0, 0, 1},
            "a\ufffd".getBytes(StandardCharsets.UTF_8))) {
      assertThatThrownBy(() -> TextDecoder.strict("a").decodeAll(bytes))
          .hasMessageContainingAll("line 1, column 2", "damaged");
    }
  }
}
