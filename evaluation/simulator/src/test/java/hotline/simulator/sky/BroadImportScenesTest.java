package hotline.simulator.sky;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ImportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Imports the file of a broad flight again, at a party whose flights are exact by default. */
@GateTest
class BroadImportScenesTest extends OwnAircraftScenes {
  @Test
  void flightStaysBroadWhenItIsImportedAgainAfterAMove() {
    FlightViews.Notice flight = importBroadly();
    scene.north.submits(new NoticeRequest.Shift(flight.entity(), null, 600L, null));

    assertThat(imported("HAWK1", "20:10:00").broad()).isTrue();
  }

  @Test
  void flightStaysBroadWhenItIsImportedAgainWithAnotherCallSign() {
    var _ = importBroadly();

    assertThat(imported("HAWK2", "20:10:00").broad()).isTrue();
    assertThat(imported("HAWK2", "20:20:00").broad()).as("another flight").isNull();
  }

  private FlightViews.Notice importBroadly() {
    scene.north.submits(imported("HAWK1", "20:10:00").toBuilder().broad(true).build());
    return scene.north.api().notices().notices(false).getFirst();
  }

  private NoticeRequest.Declare imported(String label, String latitude) {
    String openAir =
        "AC R\nAN %s\nAL FL140\nAH FL160\nV X=%s N 038:10:00 E\nDC 3\n".formatted(label, latitude);
    ImportApi imports = scene.north.api().imports();
    List<String> mapping =
        List.of(
            "category-default=transit",
            "start-default=" + scene.zero().plusSeconds(7_200),
            "end-default=for 8 min");
    var query =
        new ImportApi.ImportQuery(
            imports.importFile(openAir.getBytes(UTF_8)).file(), mapping, null, null);
    return requireNonNull(imports.reviewImport(query).items().getFirst().declare());
  }
}
