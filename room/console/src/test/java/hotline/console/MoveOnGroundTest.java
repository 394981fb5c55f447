package hotline.console;

import static hotline.console.EncounterFixture.with;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.ConflictState;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the card of a conflict in which the other party has to move. */
class MoveOnGroundTest {
  @ParameterizedTest
  @CsvSource({"true, false, true", "false, false, false", "true, true, false"})
  void searchLeadsWhileOnlyOurFlightIsOnTheGroundAndTheOtherPartyHasNotAnswered(
      boolean onlyOursOnGround, boolean answered, boolean isOffered) {
    FakeLine line = new FakeLine();
    line.conflicts.clear();
    line.conflicts.add(
        with(
            Samples.conflict(ConflictState.OPEN),
            Map.of(
                "toMove",
                "south",
                "toBeAnsweredHere",
                false,
                "onlyOursOnGround",
                onlyOursOnGround,
                "answered",
                answered)));

    String page = new ConsoleClient(line).fetchHtml("/todo");

    assertThat(page.contains("Yours is still on the ground")).isEqualTo(isOffered);
    assertThat(page)
        .contains("<button class=\"%s\">Find a move".formatted(isOffered ? "btn go" : "btn"));
  }
}
