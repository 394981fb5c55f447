package hotline.text.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class JsonMappersTest {
  private static final String DOCUMENT = "{\"Ж" + "a".repeat(49_000) + "\":0}";

  @Test
  void mapperRetainsNoNameWhateverTheSource() {
    assertThat(findWhichSourcesRetainNames(JsonMappers.shared())).containsOnly(false);
    assertThat(findWhichSourcesRetainNames(JsonMappers.shared().rebuild().build()))
        .containsOnly(false);
    assertThat(findWhichSourcesRetainNames(new JsonMapper()))
        .as("the same check finds the names that Jackson retains by default")
        .containsOnly(true);
  }

  /** A mapper has retained a name if a second parse returns the very same string. */
  @SuppressWarnings("ReferenceEquality")
  private static List<Boolean> findWhichSourcesRetainNames(JsonMapper mapper) {
    List<Function<String, JsonNode>> readers =
        List.of(
            mapper::readTree,
            text -> mapper.readTree(new StringReader(text)),
            text -> mapper.readTree(text.getBytes(UTF_8)),
            text -> mapper.readTree(new ByteArrayInputStream(text.getBytes(UTF_8))));
    return readers.stream()
        .map(each -> {
          String earlier = firstName(each.apply(DOCUMENT));
          return firstName(each.apply(DOCUMENT)) == earlier;
        })
        .toList();
  }

  private static String firstName(JsonNode object) {
    return object.propertyNames().iterator().next();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 511, 20_000})
  void invalidUtf8IsRefusedWhereverItIs(int offset) {
    byte[] json = ("\"" + "a".repeat(offset) + "?\"").getBytes(UTF_8);
    json[offset + 1] = (byte) 0xfc;

    assertThatThrownBy(() -> JsonMappers.shared().readTree(json))
        .isInstanceOf(JacksonException.class)
        .hasCauseInstanceOf(CharacterCodingException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32BE"})
  void unicodeIsReadWithAndWithoutAByteOrderMark(String encoding) {
    String text = "Zürich 🛩".repeat(200);
    for (String mark : List.of("", "\uFEFF")) {
      byte[] json = (mark + "[\"" + text + "\"]").getBytes(Charset.forName(encoding));

      assertThat(JsonMappers.shared().readTree(json).path(0).asString()).isEqualTo(text);
    }
  }
}
