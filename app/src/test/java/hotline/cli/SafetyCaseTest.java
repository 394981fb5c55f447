package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the evidence that {@code docs/safety.md} names exists. */
class SafetyCaseTest {
  private static final Pattern TEST_NAME = Pattern.compile("`([A-Z]\\w*Test\\w*)(?:\\.(\\w+))?`");

  private static String readPage() throws IOException {
    return Files.readString(ProjectRoot.resolve("docs/safety.md"));
  }

  private static Map<String, Path> findTestSources() throws IOException {
    Map<String, Path> byName = new HashMap<>();
    Matcher module =
        Pattern.compile("<module>(.+)</module>")
            .matcher(Files.readString(ProjectRoot.resolve("pom.xml")));
    while (module.find()) {
      try (Stream<Path> files = Files.walk(ProjectRoot.resolve(module.group(1) + "/src"))) {
        files.forEach(each -> byName.put(each.getFileName().toString(), each));
      }
    }
    return byName;
  }

  @Test
  void everyNamedTestExists() throws IOException {
    Map<String, Path> sources = findTestSources();
    List<String> missing = new ArrayList<>();
    for (MatchResult name : TEST_NAME.matcher(readPage()).results().toList()) {
      Path file = sources.get(name.group(1) + ".java");
      String source = file == null ? "" : Files.readString(file);
      String method = Objects.requireNonNullElse(name.group(2), "\\w+");
      Pattern declaration =
          Pattern.compile(
              "(?s)@(Test|ParameterizedTest|Property)\\b(?>.*? void )" + method + "\\(");
      if (!declaration.matcher(source).find()) {
        missing.add(name.group());
      }
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void everyHazardHasATestAndALink() throws IOException {
    assertThat(readPage().lines().filter(each -> each.matches("\\| H\\d+\\..*")))
        .hasSizeGreaterThanOrEqualTo(20)
        .allSatisfy(row -> assertThat(row).containsPattern(TEST_NAME).contains("]("));
  }

  @Test
  void pageStaysShort() throws IOException {
    assertThat(readPage().split("[\\s|]+", -1).length).isLessThanOrEqualTo(3_000);
  }
}
