package hotline.console.board;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.Samples;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the board's axis, and that the panel of a flight outlasts a press in it. */
class BoardPageTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void shortFlightsHaveAShortAxis() {
    line.conflicts.clear();
    line.notices.clear();
    line.notices.add(
        Samples.notice(
            "N-0412",
            "north",
            "patrol",
            "HAWK1",
            Samples.bandInFeet(9_000, 9_000),
            "14:05:00",
            "14:25:00",
            List.of(),
            0));
    assertThat(screen.fetchHtml("/flights"))
        .contains(">14:00</text>", ">14:15</text>", ">14:30</text>")
        .doesNotContain(">15:00</text>");
  }

  @Test
  void presentHidesNoLabel() {
    Instant start = Samples.todayAt("13:20:00");
    assertThat(new BoardAxis(start, start.plusSeconds(210 * 60), Samples.NOW).ticks())
        .extracting(BoardAxis.Tick::label)
        .containsExactly("14:00", "15:00", "16:00");
  }

  @Test
  void acceptingTheAnswerOfACheckKeepsTheFlightSelected() {
    String flight = line.notices.getLast().entity();
    var response =
        screen.postForm("/act/notices/" + flight + "/take-off", "page=/flights&choice=NOW&q=DLH");
    assertThat(response.location()).startsWith("/flights?q=DLH&select=flight:" + flight);
  }
}
