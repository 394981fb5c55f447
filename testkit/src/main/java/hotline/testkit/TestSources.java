package hotline.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds tests in the source files, independently of the compiler and of JUnit. */
final class TestSources {
  private static final Pattern TEST_SOURCE_PATTERN =
      Pattern.compile("src/(?!main/)\\w+/java/(.*)\\.java");
  private static final Pattern TEST_METHOD_PATTERN =
      Pattern.compile(
          "^  @(?:Test|ParameterizedTest|RepeatedTest|TestFactory|FuzzTest)\\b.*?"
              + "^  [\\w<>]+ (\\w+)\\(",
          Pattern.MULTILINE | Pattern.DOTALL);

  private TestSources() {}

  /**
   * Returns the test methods in a module's folder, as {@code package.Class#method}.
   *
   * @param isSearched tests the text of each source file
   */
  static Set<String> findTestsIn(Path folder, Predicate<String> isSearched) throws IOException {
    Set<String> tests = new TreeSet<>();
    try (Stream<Path> files = Files.walk(folder.resolve("src"))) {
      for (Path file : files.toList()) {
        Matcher source = TEST_SOURCE_PATTERN.matcher(folder.relativize(file).toString());
        if (source.matches() && isSearched.test(Files.readString(file))) {
          String type = source.group(1).replace('/', '.');
          TEST_METHOD_PATTERN
              .matcher(Files.readString(file))
              .results()
              .forEach(method -> tests.add(type + "#" + method.group(1)));
        }
      }
    }
    return tests;
  }
}
