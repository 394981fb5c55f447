package hotline.node.scenario.paging;

import hotline.node.config.ConnectorsConfig;
import hotline.node.config.NodeConfigFile;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the examples of the manual, so that tests run the settings exactly as they are printed. */
public final class ManualSettings {
  private ManualSettings() {}

  /** Returns the code blocks in the given language from one section of the page on paging. */
  static List<String> blocks(String heading, String language) throws IOException {
    String section = readPage().split("\n## " + heading + "\n", 2)[1].split("\n## ", 2)[0];
    return findBlocks(section, language);
  }

  /** Returns every example of settings on the page on paging. */
  static List<String> allSettings() throws IOException {
    return findBlocks(readPage(), "toml");
  }

  private static String readPage() throws IOException {
    return Files.readString(ProjectRoot.resolve("docs/operations/paging.md"));
  }

  private static List<String> findBlocks(String text, String language) {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(text)
        .results()
        .map(each -> each.group(1))
        .toList();
  }

  public static ConnectorsConfig parse(String toml) {
    return NodeConfigFile.parse("party = 'north'\n" + toml).toNodeConfig(Path.of(".")).connectors();
  }
}
