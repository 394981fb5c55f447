package hotline.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rendering of sentences and the loading of a party's own language files. */
class LanguagesTest {
  private static final String GERMAN_FILE_HEADER =
      "language.name = Deutsch\nlanguage.direction = ltr\nlanguage.plural = one: n = 1; other\n";

  @TempDir private Path folder;

  private Languages loadWithGermanFile(String file) throws IOException {
    Files.writeString(folder.resolve("de.properties"), file);
    return Languages.BUILT_IN.withLanguagesFrom(folder);
  }

  @Test
  void customLanguageFallsBackToEnglishForMissingTexts() throws IOException {
    Languages languages =
        loadWithGermanFile(
            "\uFEFF" + GERMAN_FILE_HEADER + "format.hours = {0} {0:Stunde|Stunden}\r\n");
    Language german = languages.get("de");
    assertThat(german.name()).isEqualTo("Deutsch");
    assertThat(german.format(List.of(Duration.ofHours(1), Duration.ofMinutes(125))))
        .isEqualTo("1 Stunde, 2 Stunden 5 min");
    assertThat(languages.problems()).singleElement().asString().contains("shown in English");
    assertThat(languages.get("xx")).isSameAs(Language.ENGLISH);
    assertThat(Languages.BUILT_IN.withLanguagesFrom(folder.resolve("none")))
        .isEqualTo(Languages.BUILT_IN);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          format.hours        ; Stunden           ; same values
          format.hours        ; {0} {1}           ; same values
          format.hours        ; {0} {0:a|b        ; same values
          format.hours        ; {0} {0:a|b|c}     ; needs 2 forms
          format.hours        ; {0} {1:a|b}       ; Plural forms cannot be used
          format.hours        ; {0} \u202e h      ; invisible
          format.hours        ; ''                ; empty
          format.huors        ; {0}               ; No English text
          format.weekdays     ; Mo | Di           ; as many bars
          phrase.message.STOP ; {party} sagt HALT ; code words
          phrase.part.place   ; Bei {ort}.        ; same values
          """)
  void invalidTextIsReportedAndNeverShown(String key, String text, String reason)
      throws IOException {
    Languages languages = loadWithGermanFile(GERMAN_FILE_HEADER + key + " = " + text);
    assertThat(languages.problems().getFirst()).contains("de.properties", key, reason);
    assertThat(languages.get("de").keys()).contains("language.name").doesNotContain(key);
  }

  @Test
  void unreadableFileIsSkipped() throws IOException {
    assertFileWasSkipped(loadWithGermanFile(GERMAN_FILE_HEADER + "no equals sign"), "Line 4");
    assertFileWasSkipped(loadWithGermanFile(GERMAN_FILE_HEADER + GERMAN_FILE_HEADER), "twice");
    assertFileWasSkipped(loadWithGermanFile(""), "language.direction");
    assertFileWasSkipped(
        loadWithGermanFile(GERMAN_FILE_HEADER.replace("n = 1", "n % 0 = 1")), "language.plural");
    assertFileWasSkipped(loadWithGermanFile("#".repeat(3 << 20)), "2 MiB");
    Files.writeString(
        folder.resolve("de.properties"), GERMAN_FILE_HEADER + "# ü", StandardCharsets.ISO_8859_1);
    assertFileWasSkipped(Languages.BUILT_IN.withLanguagesFrom(folder), "UTF-8");
    Files.move(folder.resolve("de.properties"), folder.resolve("en.properties"));
    assertFileWasSkipped(
        Languages.BUILT_IN.withLanguagesFrom(folder), "English cannot be replaced");
  }

  private static void assertFileWasSkipped(Languages languages, String reason) {
    assertThat(languages.all()).isEqualTo(Languages.BUILT_IN.all());
    assertThat(languages.problems()).singleElement().asString().contains("is not used", reason);
  }

  @Test
  void pluralFormsFollowCldr() {
    assertThat(pluralFormIndexes("en", 0, 1, 2, 21, "1.5")).containsExactly(1, 0, 1, 1, 1);
    assertThat(pluralFormIndexes("ru", 1, 2, 5, 11, 12, 21, 104, 112))
        .containsExactly(0, 1, 2, 2, 2, 0, 1, 2);
    assertThat(pluralFormIndexes("ar", 0, 1, 2, 3, 10, 11, 99, 100, 102, 103, 111))
        .containsExactly(0, 1, 2, 3, 3, 4, 4, 5, 5, 3, 4);
  }

  private static Stream<Integer> pluralFormIndexes(String code, Object... numbers) {
    PluralRules rules = PluralRules.parse(Languages.BUILT_IN.get(code).text("language.plural"));
    return Stream.of(numbers).map(rules::formIndexFor);
  }

  @Test
  void sentenceEqualsItsEnglishTextAndValuesAreNotExpanded() {
    Sentence sentence = Sentence.of("format.in", "{0} $1 %s");
    assertThat(sentence).isEqualTo(Sentence.verbatim("in {0} $1 %s"));
    assertThat(Sentence.EMPTY.followedBy(Sentence.of("format.in", Instant.EPOCH)))
        .hasToString("in 1970-01-01 00:00:00Z");
    assertThat(Sentence.displayNameOf("format", "RUNNING")).hasToString("running");
    assertThat(Sentence.displayNameOf("format", "Strange")).hasToString("Strange");
  }
}
