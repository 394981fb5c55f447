package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the frame's navigation and its alarm banner. */
class FrameTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  private static List<String> findAll(String regex, String text) {
    return Pattern.compile(regex, Pattern.DOTALL)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  private List<String> linksOf(String address, String navigationId) {
    return findAll("id=\"" + navigationId + "\"(.*?)</nav>", screen.fetchHtml(address)).stream()
        .flatMap(navigation -> findAll("href=\"([^\"]*)", navigation).stream())
        .toList();
  }

  @Test
  void sixTabsStandApartFromSettingsAndHelp() {
    assertThat(linksOf("/", "tabs"))
        .containsExactly("/", "/flights", "/messages", "/traffic", "/status", "/incidents");
    assertThat(linksOf("/", "utility-tabs")).containsExactly("/settings", "/help");
    assertThat(linksOf("/settings", "subnav")).contains("/keys", "/layers", "/stick");
  }

  @Test
  void everyPageIsAtMostTwoPressesAway() throws IOException {
    Set<String> reachable = new TreeSet<>(List.of("/menu", "/search"));
    for (String tab : linksOf("/", "(?:utility-)?tabs")) {
      reachable.add(tab);
      reachable.addAll(linksOf(tab, "subnav"));
    }
    reachable.addAll(findAll("href=\"(/terms/draft)", screen.fetchHtml("/terms")));
    reachable.addAll(findAll("href=\"(/report/repeat|/flights/past)", screen.fetchHtml("/report")));
    Path templates = ProjectRoot.resolve("room/console/src/main/jte/page");
    try (Stream<Path> files = Files.walk(templates)) {
      assertThat(
              files
                  .filter(Files::isRegularFile)
                  .map(file -> "/" + templates.relativize(file).toString().replace(".jte", "")))
          .isNotEmpty()
          .isSubsetOf(reachable);
    }
    assertThat(reachable).contains("/watch", "/paper", "/notices/new");
  }

  @Test
  void alarmStreamHasTheBannerOnlyForAnUnacknowledgedStopOrDistress() {
    line.addMessage(Samples.message(61, "WARNING", "south", Samples.NOW, 4, "Missile test."));
    line.addMessage(Samples.message(62, "STOP", "north", Samples.NOW, 4, "Our own."));
    assertThat(screen.fetchAlarmFragment())
        .contains("id=\"alarm-banner\"")
        .doesNotContain("alarm-title");

    line.addMessage(SampleMessages.incomingStop());
    assertThat(findAll("id=\"alarm-title\"[^>]*>([^<]*)", screen.fetchAlarmFragment()))
        .containsExactly("STOP from South");
    assertThat(screen.fetchHtml("/record")).contains(">STOP from South · Record · Hotline</title>");

    screen.postForm("/act/messages/" + Samples.statementId(94) + "/accept", "post=ops&officer=A");
    assertThat(screen.fetchAlarmFragment()).doesNotContain("alarm-title");
  }
}
