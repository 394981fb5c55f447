package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.console.Console;
import hotline.console.page.Navigation;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads every page of a node whose other party receives urgent messages only. */
@LongTest
@RealTime
class UrgentProfilePagesTest {
  @TempDir private Path folder;

  @Test
  void noPageOffersWhatCannotWorkOrReadsAsClear() throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      Files.writeString(
          line.northData.resolve("hotline.toml"),
          "[profiles]\nsouth = 'urgent'\n",
          StandardOpenOption.APPEND);
      LineApi api = line.startNode(line.northData).api();
      line.startNode(line.southData);
      line.agreeOnFirstTerms();
      submit(line.northData, "watch take duty Anna");
      Instant start = Instant.now().plusSeconds(3_600);
      NoticeRequest.Volume volume =
          new NoticeRequest.Volume(
              List.of("47 N 8 E"),
              "5 NM",
              "FL100",
              "FL120",
              start.toString(),
              start.plusSeconds(600).toString(),
              null);
      assertThat(
              api.submit(
                      NoticeRequest.Declare.builder("transit")
                          .label("TEST01")
                          .volumes(List.of(volume))
                          .build())
                  .done())
          .isTrue();

      List<String> paths = new ArrayList<>();
      paths.add("/notices/" + api.notices().notices(false).getFirst().entity());
      paths.add("/start");
      paths.add("/messages/" + submit(line.northData, "stop"));
      Navigation.TABS.forEach(tab -> tab.entries().forEach(entry -> paths.add(entry.path())));
      paths.removeIf(path -> path.startsWith("/admin") || path.startsWith("/help"));
      Console console = new Console(api);
      for (String path : paths) {
        Pages.Response response =
            console.renderPage(new Pages.Request("GET", path, Map.of(), Map.of(), "0", Map.of()));
        assertThat(new String(response.body(), StandardCharsets.UTF_8))
            .as(path)
            .contains("receives urgent messages only. It does not see your flights")
            .doesNotContain(
                "No conflict",
                "not confirmed by the other side",
                "has not set its status",
                "lamp unknown",
                "<h2>Open the line",
                "nobody on watch",
                "The node reports a problem",
                "href=\"/incidents\"",
                "href=\"/stick\"",
                "action=\"/act/calls\"",
                "action=\"/act/status\"",
                "action=\"/act/offers\"",
                "action=\"/act/incidents",
                "<option value=\"TEXT\"");
      }
      assertThat(runSuccessfully("conflict list --data", line.northData).out())
          .contains("South receives urgent messages only.");
    }
  }
}
