package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every link in the manual, and every reference to the manual in the source code, has a
 * target.
 */
class DocsTest {
  private static final Pattern MARKDOWN_LINK_PATTERN =
      Pattern.compile("\\]\\(([^)#:\\s]*)(?:#([^)\\s]+))?\\)");
  private static final Pattern DOC_REFERENCE_PATTERN =
      Pattern.compile("\\b((?:docs|spec)/[\\w/-]+\\.md)(?:#([\\w-]+\\w))?(?: §§?(\\d+))?");

  /** Matches the code that begins a row in a table of warnings, or follows another one there. */
  private static final Pattern WARNING_CODE_PATTERN =
      Pattern.compile("(?m)(?:^\\| |\\G, )`([a-z…-]+)`");

  private static final Path PROJECT_ROOT = ProjectRoot.path();

  /**
   * Returns the paths of the manual's and the specification's pages, relative to the project's
   * root.
   */
  static List<String> listManualPages() {
    try (Stream<Path> root = Files.list(PROJECT_ROOT);
        Stream<Path> docs = Files.walk(PROJECT_ROOT.resolve("docs"));
        Stream<Path> spec = Files.walk(PROJECT_ROOT.resolve("spec"))) {
      return Stream.concat(root, Stream.concat(docs, spec))
          .map(file -> PROJECT_ROOT.relativize(file).toString())
          .filter(name -> name.endsWith(".md"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String readPage(String page) {
    try {
      return Files.readString(PROJECT_ROOT.resolve(page));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void everyLinkHasATarget() {
    List<String> broken = new ArrayList<>();
    int count = 0;
    for (String page : listManualPages()) {
      Matcher link = MARKDOWN_LINK_PATTERN.matcher(readPage(page));
      while (link.find()) {
        String to =
            link.group(1).isEmpty()
                ? page
                : Path.of(page).resolveSibling(link.group(1)).normalize().toString();
        if (!targetExists(to, link.group(2))) {
          broken.add(page + ": " + link.group());
        }
        count++;
      }
    }
    assertThat(broken).isEmpty();
    assertThat(count).isGreaterThan(50);
  }

  @GateTest
  @Test
  void everyPageNamedInTheSourceExists() throws IOException {
    List<String> broken = new ArrayList<>();
    int count = 0;
    try (Stream<Path> files = Files.walk(PROJECT_ROOT)) {
      for (Path file : files.filter(each -> each.toString().matches(".*/src/.*\\.java")).toList()) {
        Matcher named = DOC_REFERENCE_PATTERN.matcher(Files.readString(file));
        while (named.find()) {
          String section = named.group(3);
          if (!targetExists(named.group(1), named.group(2))
              || (section != null
                  && !readPage(named.group(1)).contains("\n## " + section + ". "))) {
            broken.add(PROJECT_ROOT.relativize(file) + ": " + named.group());
          }
          count++;
        }
      }
    }
    assertThat(broken).isEmpty();
    assertThat(count).isGreaterThan(20);
  }

  @Test
  void tablesOfWarningsListExactlyTheWarningKinds() throws IOException {
    Set<WarningKind> documented =
        WARNING_CODE_PATTERN
            .matcher(readPage("docs/reference/messages.md"))
            .results()
            .map(code -> WarningId.parse(code.group(1)).kind())
            .collect(Collectors.toSet());
    assertThat(documented)
        .containsExactlyInAnyOrderElementsOf(EnumSet.complementOf(EnumSet.of(WarningKind.UNKNOWN)));
  }

  @Test
  void everyTestThatTheSecurityPagesCiteExists() throws IOException {
    String pages = readPage("docs/reference/trust.md") + readPage("docs/reference/access.md");
    List<String> cited =
        Pattern.compile("`(\\w+Test)`")
            .matcher(pages)
            .results()
            .map(each -> each.group(1) + ".java")
            .collect(Collectors.toCollection(ArrayList::new));
    assertThat(cited).hasSizeGreaterThan(30);
    try (Stream<Path> files = Files.walk(PROJECT_ROOT)) {
      cited.removeAll(files.map(each -> each.getFileName().toString()).collect(Collectors.toSet()));
    }
    assertThat(cited).as("tests that do not exist").isEmpty();
  }

  private static boolean targetExists(String file, String heading) {
    return Files.exists(PROJECT_ROOT.resolve(file))
        && (heading == null
            || readPage(file)
                .lines()
                .filter(line -> line.startsWith("#"))
                .anyMatch(line -> headingAnchor(line.replaceFirst("#+ ", "")).equals(heading)));
  }

  /** Returns the anchor that Markdown generates for a heading. */
  private static String headingAnchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
  }
}
