package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.line.terms.AgreedLine;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@GateTest
class PlacesNearFlightsTest {
  @Test
  void onlyOurOwnFlightsMakeAPlaceLocalAndPutItFirst(@TempDir Path folder) throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      Terms terms =
          line.defaultTerms()
              .toDraft()
              .set(Zone.CLAUSE, List.of())
              .set(AgreedLine.CLAUSE, List.of())
              .set(ReferencePoint.CLAUSE, List.of())
              .build();
      line.agreeOnTerms(terms);
      assertThatThrownBy(() -> line.north().fieldReader().describeTypedPosition("Ashtabula"))
          .hasMessageContaining("is known in the line");

      assertSucceeded(line.north().submit(line.circleNotice("41.5 N 81.5 W", "5 NM", 10_000, 30)));
      line.awaitAllEntriesConfirmedAtSouth();

      assertThat(line.north().fieldReader().describeTypedPosition("Ashtabula").toString())
          .contains("OH");
      assertThatThrownBy(() -> line.north().fieldReader().describeTypedPosition("Geneva"))
          .hasMessageFindingMatch("these: “[^”]*” for Geneva, OH");
      assertThatThrownBy(() -> line.south().fieldReader().describeTypedPosition("Geneva"))
          .hasMessageContaining("these: “Geneva, CH”");
    }
  }
}
