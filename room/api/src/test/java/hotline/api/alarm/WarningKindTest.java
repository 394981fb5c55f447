package hotline.api.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarningKindTest {
  @Test
  void everyCodeParsesToItsKindAndSubject() {
    for (WarningKind kind : WarningKind.values()) {
      WarningId id = kind.subjectType() == WarningKind.Subject.NONE ? kind : kind.about("a-b");
      assertThat(WarningId.parse(id.code())).isEqualTo(id);
    }
  }

  @Test
  void codeOfLaterVersionIsPreserved() {
    assertThat(WarningId.parse("moon-down").kind()).isEqualTo(WarningKind.UNKNOWN);
    assertThat(WarningId.parse("moon-down").code()).isEqualTo("moon-down");
  }
}
