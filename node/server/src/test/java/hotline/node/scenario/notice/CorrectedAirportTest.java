package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.FieldReader;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PointRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.atlas.WorldGazetteer;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that a flight stays where it was declared when a release corrects its airport. An own
 * point within 1 NM of the airport stands for the former position, and is then removed. A
 * correction this small is the hardest to notice, because it stays inside the flight's volumes.
 */
@GateTest
class CorrectedAirportTest {
  private static TwoNodes line;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SORTIE | LSZB [take off, 120 kt] to LSZG [FL090] to LSMP [land] |       |
          LEVEL  | LSZB to LSZG to LSMP                                   | FL090 | FL090
          BAND   | LSZB to LSZG to LSMP                                   | FL080 | FL090
          TURN   | LSZG to LSZB to LSMP                                   | FL080 | FL090
          """)
  void flightKeepsItsPositionWhenItIsMovedOrAmended(
      String label, String text, @Nullable String floor, @Nullable String ceiling) {
    Position present = WorldGazetteer.INSTANCE.find("LSZB").getFirst().position();
    var former = new Position(present.latNanodegrees() + 10_000_000, present.lngNanodegrees());
    assertSucceeded(
        line.north().submit(new PointRequest.Save("LSZB", TypedPosition.write(former))));
    String speed = floor == null ? null : "120 kt";
    NoticeRequest.Declare request =
        NoticeRequest.Declare.builder("transit")
            .label(label)
            .route(
                new NoticeRequest.Route(List.of(text), null, floor, ceiling, "+120", null, speed))
            .build();
    assertSucceeded(line.north().submit(request));
    line.waitUntil(() -> flight(label) != null, "the flight is listed");
    FlightViews.Notice declared = requireNonNull(flight(label));
    String entity = declared.entity();
    assertThat(line.north().notices().enteredFlight(entity, 1).orElseThrow().where())
        .contains("LSZB");

    assertSucceeded(line.north().submit(new PointRequest.Remove("LSZB")));
    assertSucceeded(line.north().submit(new NoticeRequest.Shift(entity, 1_000L, 600L, null)));
    FlightViews.Notice moved = line.findNotice(line.north(), entity);
    assertThat(moved.version()).isEqualTo(2);
    assertThat(footprintsOf(moved)).isEqualTo(footprintsOf(declared));

    // The form for an amendment starts from the entered route, or else from the volumes.
    EnteredFlight entered = line.north().notices().enteredFlight(entity, 2).orElse(null);
    NoticeRequest.Declare amendment =
        request.toBuilder()
            .entity(entity)
            .route(
                entered == null
                    ? null
                    : new NoticeRequest.Route(
                        List.of(entered.where()), null, floor, ceiling, "+150", null, speed))
            .volumes(
                entered == null
                    ? moved.volumes().stream().map(FieldReader::toExactRequestVolume).toList()
                    : List.of())
            .build();
    assertSucceeded(line.north().submit(amendment));
    line.waitUntil(
        () -> line.findNotice(line.north(), entity).version() == 3, "the amendment is listed");
    assertThat(footprintsOf(line.findNotice(line.north(), entity)))
        .isEqualTo(footprintsOf(declared));
  }

  private static FlightViews.@Nullable Notice flight(String label) {
    return line.north().notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .findFirst()
        .orElse(null);
  }

  private static List<List<String>> footprintsOf(FlightViews.Notice flight) {
    return flight.volumes().stream()
        .map(each -> FieldReader.toExactRequestVolume(each).outline())
        .toList();
  }
}
