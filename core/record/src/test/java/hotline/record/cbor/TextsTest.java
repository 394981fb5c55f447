package hotline.record.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks all short strings of boundary characters against the JDK's encoder and regular
 * expressions.
 */
class TextsTest {
  private static List<String> allStringsUpToLengthThree(int... characters) {
    List<String> all = new ArrayList<>(List.of(""));
    for (int i = 0; all.get(i).length() < 3; i++) {
      for (int each : characters) {
        all.add(all.get(i) + (char) each);
      }
    }
    return all;
  }

  @Test
  void textIsRejectedIfNotEncodableAsUtf8() {
    for (String text :
        allStringsUpToLengthThree('a', 0xd7ff, 0xd800, 0xdbff, 0xdc00, 0xdfff, 0xe000)) {
      assertThat(catchThrowable(() -> new CborText(text)) == null)
          .as("%s", text.chars().boxed().toList())
          .isEqualTo(StandardCharsets.UTF_8.newEncoder().canEncode(text));
    }
  }

  @Test
  void nameValidationMatchesSpecifiedPattern() {
    for (String text : allStringsUpToLengthThree("`az{/09:-A,.é".chars().toArray())) {
      assertThat(Names.isName(text)).as(text).isEqualTo(text.matches("[a-z][a-z0-9-]{0,30}"));
    }
  }
}
