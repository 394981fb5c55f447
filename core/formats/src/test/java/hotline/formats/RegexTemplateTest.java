package hotline.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.formats.regex.RegexTemplate;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegexTemplateTest {
  @Test
  void onlyPlaceholdersAreReplaced() {
    assertThat(RegexTemplate.expand("UNIT\\p{L}{2}{unit}?", Map.of("unit", "NM|\\$")))
        .isEqualTo("UNIT\\p{L}{2}(?:NM|\\$)?");
  }

  @Test
  void misspelledPlaceholderIsRefused() {
    assertThatThrownBy(() -> RegexTemplate.expand("{unti}", Map.of("unit", "NM")))
        .hasMessageContaining("unti");
  }
}
