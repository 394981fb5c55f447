package hotline.node.account;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which new passwords are considered easy to guess. */
class PasswordPolicyTest {
  private static final Account ANNA = new Account("anna", "Анна Иванова", Role.OFFICER, null, null);

  @TempDir private Path folder;

  private String verdict(String password) throws IOException {
    return PasswordPolicy.findWeakness(folder, ANNA, password)
        .map(Sentence::key)
        .orElse("accepted");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "123456789012",
        "aaaaaaaaaaaa",
        "qwertyuiop123",
        "0987654321abc",
        "Password1234!",
        "hotline-anna-2026",
        "Duty Officer 1",
        "иванова анна 11"
      })
  void namesProductWordsAndRunsAreGuessable(String password) throws IOException {
    assertThat(verdict(password)).isEqualTo("password.guessable");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "correct horse battery",
        "anna sails to lindau",
        "830571946205",
        "зимой темнеет рано",
        "%&/(=?+*#;:_"
      })
  void noCompositionIsRequired(String password) throws IOException {
    assertThat(verdict(password)).isEqualTo("accepted");
  }

  @Test
  void lengthIsLimitedOnBothSides() throws IOException {
    assertThat(verdict("short words")).isEqualTo("password.length");
    assertThat(verdict("long word ".repeat(20))).isEqualTo("accepted");
    assertThat(verdict("long word ".repeat(20) + "x")).isEqualTo("password.length");
  }

  @Test
  void listedPasswordIsRefusedDespiteCaseAndMalformedLines() throws IOException {
    Files.write(
        folder.resolve(PasswordPolicy.BLOCKLIST_FILE_NAME),
        "café\r\nCorrect Horse Battery\r\n".getBytes(StandardCharsets.ISO_8859_1));
    assertThat(verdict("correct horse battery")).isEqualTo("password.blocked");
    assertThat(verdict("correct horse battery staple")).isEqualTo("accepted");
  }
}
