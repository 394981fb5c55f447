package hotline.text;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextDecoderTest {
  private static final String SAMPLE_TEXT = "party = 1\n\nZoë Юг 🛩\n";

  @Test
  void decodesUtf8AndEveryMarkedEncodingWithAnyLineEnding() throws IOException {
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
      for (String end : List.of("\n", "\r\n", "\r")) {
        String mark = end.equals("\n") && charset.equals("UTF-8") ? "" : "\ufeff";
        byte[] bytes = (mark + SAMPLE_TEXT.replace("\n", end)).getBytes(Charset.forName(charset));
        assertThat(TextDecoder.decodeStrictly(bytes, "a")).isEqualTo(SAMPLE_TEXT);
        Reader reader = TextDecoder.open(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8);
        var singly = new StringBuilder();
        for (int c = reader.read(); c >= 0; c = reader.read()) {
          singly.append((char) c);
        }
        assertThat(singly).hasToString(SAMPLE_TEXT);
      }
    }
  }

  @Test
  void ansiIsRefusedOrReplacedButNeverGuessed() {
    byte[] ansi = "a\r\nZoë é".getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> TextDecoder.decodeStrictly(ansi, "a.toml"))
        .hasMessageContainingAll("a.toml, line 2, column 3", "ANSI");
    assertThatThrownBy(() -> TextDecoder.decode(ansi, "a.csv")).hasMessageContaining("ANSI");
    assertThat(TextDecoder.decodeReplacing(ansi, StandardCharsets.UTF_8))
        .isEqualTo("a\nZo\ufffd \ufffd");
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252, Mühle Süd",
    "windows-1251, Мост",
    "windows-1254, Şahin Dağı",
    "windows-1256, جسر",
    "UTF-16LE, Мост"
  })
  void fileInACodePageOffersItsRightReading(String encoding, String name) {
    String text = "name\n" + name + "\n";
    EncodedText file = EncodedText.of(text.getBytes(Charset.forName(encoding))).orElseThrow();

    assertThat(file.evidentEncoding()).isEmpty();
    assertThat(file.choices()).contains(encoding);
    assertThat(file.preview(encoding)).contains(name);
    assertThat(file.toUtf8(encoding)).asString(StandardCharsets.UTF_8).isEqualTo(text);
  }

  @Test
  void previewShowsWhereTwoCodePagesDifferEvenLateInAFile() {
    String text =
        IntStream.range(0, 600)
            .mapToObj(i -> "ü" + (char) ('a' + i % 26) + (char) ('a' + i / 26))
            .collect(joining(" "));
    EncodedText file =
        EncodedText.of((text + " Dağ").getBytes(Charset.forName("windows-1254"))).orElseThrow();

    assertThat(file.preview("windows-1254")).endsWith("Dağ").hasSizeLessThan(40);
    assertThat(file.preview("windows-1252")).endsWith("Dað");
  }

  @Test
  void nothingIsAskedIfTheFileDeclaresItsEncodingOrReadsAlikeInAll() {
    Charset cyrillic = Charset.forName("windows-1251");
    assertThat(
            EncodedText.of("47°30' – 8°".getBytes(cyrillic)).flatMap(EncodedText::evidentEncoding))
        .isPresent();
    byte[] xml = "<?xml version='1.0' encoding='windows-1251'?><a>Мост</a>".getBytes(cyrillic);
    assertThat(EncodedText.of(xml).flatMap(EncodedText::evidentEncoding)).contains("windows-1251");
    assertThat(EncodedText.of(SAMPLE_TEXT.getBytes(StandardCharsets.UTF_8))).isEmpty();
    assertThat(EncodedText.of(new byte[] {-119, 'P', 'N', 'G', 0, 0, 0, 13}))
        .as("binary")
        .isEmpty();
  }

  @Test
  void damagedTextIsRefused() {
    for (byte[] bytes :
        List.of(
            new byte[] {-1, -2, 'a', 0, 'b'},
            new byte[] {'a', 0, 0, 1},
            "a\ufffd".getBytes(StandardCharsets.UTF_8))) {
      assertThatThrownBy(() -> TextDecoder.decodeStrictly(bytes, "a"))
          .hasMessageContainingAll("line 1, column 2", "damaged");
    }
  }
}
