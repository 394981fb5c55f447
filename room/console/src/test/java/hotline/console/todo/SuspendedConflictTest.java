package hotline.console.todo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.LineAction;
import hotline.api.view.Permissions;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the card of a conflict advises while the line is suspended. */
class SuspendedConflictTest {
  @ParameterizedTest
  @CsvSource({"NO, which blocks moves. Telephone", "LIMITED, moves of up to"})
  void cardSaysWhatTheNodeWouldAccept(Permissions.Grant grant, String advice) {
    FakeLine line = new FakeLine();
    assertThat(new ConsoleClient(line).fetchHtml("/todo"))
        .doesNotContain(advice)
        .contains("Find a move");
    line.permissions.grants.put(LineAction.MOVE, grant);
    String page = new ConsoleClient(line).fetchHtml("/todo");
    assertThat(page).contains(advice);
    assertThat(page.contains("Find a move")).isEqualTo(grant == Permissions.Grant.LIMITED);
  }
}
