package hotline.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a cell in which dashes join the names of places. */
class DashedCellTest {
  private static final InputReader INPUT =
      new InputReader(
          Reviews.INPUT.nowUs(),
          List.of(
              Map.entry("Juba", Position.ofDegrees(4.87, 31.6)),
              Map.entry("Bor", Position.ofDegrees(6.2, 31.55)),
              Map.entry("Pibor", Position.ofDegrees(6.8, 33.13))),
          2_000);

  private static RowDecision decideUnder(String heading) {
    String file =
        """
        Call sign,Date,Start (UTC),End (UTC),%s,Radius (NM),Floor,Ceiling
        A1,2027-03-04,06:30,09:20,JUBA-BOR-PIBOR-JUBA,3,GND,FL095
        """
            .formatted(heading);
    var line =
        new SpreadsheetReview.Environment(
            INPUT,
            List.of("transit"),
            List.of(),
            List.of(),
            _ -> {
              throw new AssertionError("only a page of the review needs previews");
            },
            _ -> Optional.empty(),
            _ -> {
              throw new AssertionError("only a node reads sorties");
            },
            _ -> Optional.empty());
    Spreadsheet sheet = Spreadsheet.read(file.getBytes(UTF_8), 1 << 20).orElseThrow();
    return new SpreadsheetReview(new SheetReading(sheet, Reviews.mapping(""), line), line)
        .decisions()
        .getFirst();
  }

  @Test
  void routeIsSplitIntoItsPoints() {
    RowDecision decision = decideUnder("Route");
    assertThat(decision.faults).isEmpty();
    assertThat(requireNonNull(decision.row()).points())
        .containsExactly("JUBA", "BOR", "PIBOR", "JUBA");
  }

  @Test
  void areaIsNotTakenForARoute() {
    assertThat(decideUnder("Area").faults).singleElement().asString().contains("each corner");
  }
}
