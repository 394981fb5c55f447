package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.console.Console;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the page of the record says about a log of disclosures that has been damaged. */
@GateTest
class DisclosureGapPageTest {
  private static final String NOTHING_GIVEN = "No other party has been given";

  @Test
  void emptyLogProvesNothingOnceItHasAGap(@TempDir Path folder) throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      assertThat(recordPageAfterStart(line)).contains(NOTHING_GIVEN).doesNotContain("be missing");
      line.stopNode(line.northData);
      SqliteDamage.zeroPages(line.northData.resolve("private.db"));
      assertThat(recordPageAfterStart(line)).contains("be missing").doesNotContain(NOTHING_GIVEN);
    }
  }

  private static String recordPageAfterStart(TwoPartyLine line) throws IOException {
    LineApi api = line.startNode(line.northData).api();
    line.waitUntil(() -> api.urgentOnly().isEmpty(), "the record opens");
    var request = new Pages.Request("GET", "/record", Map.of(), Map.of(), "", Map.of());
    return new String(new Console(api).renderPage(request).content().toByteArray(), UTF_8);
  }
}
