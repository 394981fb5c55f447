package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Limits the gate's stage {@code real-time}, whose classes run one at a time. */
@GateTest
class RealTimeStageTest {
  /** Lower this limit when a class leaves the stage. To add a class, convert another one. */
  private static final int CLASSES_MAX = 71;

  private static final Pattern CLASS_MARK_PATTERN = Pattern.compile("(?m)^@\\w+");
  private static final Pattern SUPERCLASS_PATTERN =
      Pattern.compile("(?m)^(?:\\w+ )*class \\w+ extends (\\w+)");

  /** Matches the annotations of a method, including their continuation lines. */
  private static final Pattern METHOD_MARKS_PATTERN =
      Pattern.compile("(?m)^  @.*\\n(?:  [@ }].*\\n)*+");

  private static final Pattern TEST_MARK_PATTERN =
      Pattern.compile("@(Test|ParameterizedTest|RepeatedTest|TestFactory|FuzzTest)\\b");

  private final Map<String, String> sourcesByPath = new TreeMap<>();

  @Test
  void gateRunsFewClassesInRealTime() throws IOException {
    try (Stream<Path> files = Files.walk(ProjectRoot.path())) {
      for (Path file : files.toList()) {
        String path = ProjectRoot.path().relativize(file).toString();
        if (path.matches("[a-z/]+/src/(test|full)/java/.*\\.java")) {
          sourcesByPath.put(path, Files.readString(file));
        }
      }
    }

    assertThat(
            sourcesByPath.entrySet().stream()
                .filter(each -> isInStage(each.getValue()))
                .map(Map.Entry::getKey))
        .as("classes with tests that the gate runs in real time")
        .anyMatch(path -> path.endsWith("/TwoBrowsersTest.java"))
        .anyMatch(path -> path.endsWith("/DangersDuringOutageTest.java"))
        .noneMatch(path -> path.endsWith("/BackupTest.java"))
        .hasSizeLessThanOrEqualTo(CLASSES_MAX);
  }

  private boolean isInStage(String source) {
    String ofClass = classMarks(source);
    return METHOD_MARKS_PATTERN
        .matcher(source)
        .results()
        .map(MatchResult::group)
        .filter(ofMethod -> TEST_MARK_PATTERN.matcher(ofMethod).find())
        .filter(ofMethod -> isInGate(ofClass, ofMethod))
        .anyMatch(ofMethod ->
            (ofClass + ofMethod).contains("@RealTime") || ofClass.contains("@InBrowser"));
  }

  private static boolean isInGate(String ofClass, String ofMethod) {
    return ofMethod.contains("@GateTest")
        || (!ofMethod.contains("@LongTest")
            && (ofClass.contains("@GateTest") || ofClass.contains("@RatisInGate")));
  }

  /** Returns the annotations of a class and of its superclasses. */
  private String classMarks(String source) {
    Stream<String> inherited =
        SUPERCLASS_PATTERN
            .matcher(source)
            .results()
            .map(found -> "/" + found.group(1) + ".java")
            .flatMap(name ->
                sourcesByPath.entrySet().stream().filter(each -> each.getKey().endsWith(name)))
            .map(each -> classMarks(each.getValue()));
    return Stream.concat(
            CLASS_MARK_PATTERN.matcher(source).results().map(MatchResult::group), inherited)
        .collect(Collectors.joining());
  }
}
