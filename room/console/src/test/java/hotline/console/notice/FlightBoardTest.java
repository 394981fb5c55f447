package hotline.console.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.Samples;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FlightBoardTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @BeforeEach
  void declareFlights() {
    line.notices.clear();
    for (int i = 10; i < 55; i++) {
      var band = Samples.bandInFeet(38_475, 38_500);
      line.notices.add(
          Samples.notice(
              "N-10" + i,
              "north",
              "patrol",
              "F" + i,
              band,
              "15:" + i + ":00",
              "16:30:00",
              List.of(),
              0));
    }
  }

  private String board(String query) {
    String page = screen.fetchHtml("/flights?" + query);
    return page.substring(page.indexOf("<main"));
  }

  @Test
  void longBoardIsPagedAndKeepsItsFilter() {
    assertThat(board("q=patrol"))
        .contains(">F10<", ">F39<", "FL384–FL385", "/flights?q=patrol&amp;from=30")
        .doesNotContain(">F40<");
    assertThat(board("from=30")).contains(">F25<", ">F54<").doesNotContain(">F24<");
    assertThat(board("from=9999999")).contains(">F54<");
    assertThat(board("from=-1")).contains(">F10<");
  }

  @Test
  void selectedFlightIsListedWhateverThePageAndTheFilter() {
    String selection = "select=flight:" + Samples.entityId(1050);
    assertThat(board(selection)).contains(">F50<", "aria-current").doesNotContain(">F10<");
    assertThat(board("q=F10&" + selection)).contains(">F10<", ">F50<");
  }

  @Test
  void selectionLeavesNineRowsAndOutlastsPaging() {
    String selection = "select=flight:" + Samples.entityId(1020);
    assertThat(board(selection))
        .contains(">F19<", ">F27<", "from=18&amp;" + selection)
        .doesNotContain(">F18<", ">F28<");
    assertThat(board("from=18&" + selection))
        .contains(">F28<", ">F36<", "id=\"selected\"")
        .doesNotContain(">F27<");
  }
}
