package hotline.text;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that no text is missing, unused or invalid in any language. */
class LanguageFilesTest {
  private static final String QUOTED_KEY_REGEX = "[\"'`]([a-z][\\w-]*\\.[\\w.-]*\\w)[\"'`]";
  private static final String TEXT_LOOKUP_CALL_REGEX =
      "(?:Sentence\\.of|BadInput|InputException|hotlineText|(?:page|page\\(\\)|Texts)\\.(?:text|words|textColumns|plain|plainText))\\(\\s*";
  private static final Set<String> ENGLISH_KEYS = Language.ENGLISH.keys();

  /** The main code, templates and scripts of all modules. */
  private static final StringBuilder ALL_SOURCE_TEXT = new StringBuilder();

  @BeforeAll
  static void readSources() throws IOException {
    for (Path module : ProjectRoot.modulesOf(ProjectRoot.path())) {
      try (Stream<Path> files = Files.walk(module.resolve("src/main"))) {
        for (Path file :
            files.filter(each -> each.toString().matches(".*\\.(java|jte|js)")).toList()) {
          ALL_SOURCE_TEXT.append(Files.readString(file));
        }
      }
    }
  }

  private static Set<String> findInSources(String pattern) {
    Set<String> found = new TreeSet<>();
    Pattern.compile(pattern)
        .matcher(ALL_SOURCE_TEXT)
        .results()
        .forEach(each -> found.add(each.group(1)));
    return found;
  }

  @GateTest
  @Test
  void everyKeyInTheCodeHasAText() {
    Set<String> referencedKeys =
        findInSources(TEXT_LOOKUP_CALL_REGEX + QUOTED_KEY_REGEX + "\\s*[,)]");
    referencedKeys.addAll(
        findInSources(TEXT_LOOKUP_CALL_REGEX + "[^,;\"'}]*\\? " + QUOTED_KEY_REGEX + "\\s*:"));
    referencedKeys.addAll(
        findInSources(TEXT_LOOKUP_CALL_REGEX + "[^,;}]*: " + QUOTED_KEY_REGEX + "\\s*[,)]"));
    assertThat(referencedKeys).contains("format.seconds");
    referencedKeys.removeAll(ENGLISH_KEYS);
    assertThat(referencedKeys).as("keys without a text").isEmpty();
  }

  @GateTest
  @Test
  void everyTextIsUsed() {
    Set<String> named = findInSources(QUOTED_KEY_REGEX);
    Set<String> prefixes = findInSources("[\"'`]([a-z][\\w.-]*[.-])(?:[\"'] *[+;\\n]|\\$\\{)");
    prefixes.removeIf(prefix -> !prefix.contains("."));
    findInSources("(?:word|labelOf|displayNameOf)\\(\\s*\"([\\w.-]+)\"")
        .forEach(prefix -> prefixes.add(prefix + "."));
    named.stream()
        .filter(name -> !ENGLISH_KEYS.contains(name))
        .forEach(prefix -> prefixes.add(prefix + "."));
    Set<String> unused = new TreeSet<>(ENGLISH_KEYS);
    unused.removeIf(key ->
        named.contains(key) || prefixes.stream().anyMatch(key::startsWith) || isTitleOfPage(key));
    assertThat(unused).as("texts that no code uses").isEmpty();
  }

  private static boolean isTitleOfPage(String key) {
    String template = key.replace('.', '/').replaceFirst("/title$", ".jte");
    return Files.exists(ProjectRoot.resolve("room/console/src/main/jte/page/" + template));
  }

  static List<String> builtInLanguageCodes() {
    return Languages.BUILT_IN.codes();
  }

  @GateTest
  @ParameterizedTest
  @MethodSource("builtInLanguageCodes")
  void translationHasNoInvalidTexts(String code) {
    assertThat(LanguageCheck.findInvalidTexts(Languages.BUILT_IN.get(code))).as(code).isEmpty();
  }

  /**
   * A language file must translate every text, unless it contains only {@code phrase.*} and {@code
   * language.*} keys, in which case it must contain all of those.
   */
  @ParameterizedTest
  @MethodSource("builtInLanguageCodes")
  void translationIsComplete(String code) {
    Language language = Languages.BUILT_IN.get(code);
    String phrases = "(phrase|language)\\..*";
    boolean phrasesOnly = language.keys().stream().allMatch(key -> key.matches(phrases));
    assertThat(LanguageCheck.findMissingKeys(language))
        .filteredOn(key -> !phrasesOnly || key.matches(phrases))
        .as("missing in " + code)
        .isEmpty();
  }
}
