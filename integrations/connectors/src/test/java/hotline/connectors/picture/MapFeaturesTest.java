package hotline.connectors.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.api.view.FlightStage;
import hotline.api.view.FlightViews;
import hotline.api.view.LineMode;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MapFeaturesTest {
  private static FlightViews.Notice sampleFlightNotice(boolean own, LineMode mode) {
    Instant start = Instant.parse("2027-03-04T10:00:00Z");
    Instant end = start.plusSeconds(3_600);
    var volume =
        new FlightViews.Volume(
            0,
            List.of(47_000_000_000L, 8_000_000_000L),
            5_000_000L,
            new FlightViews.Band(Datum.W84, 1_125, 2_450_000, ""),
            start,
            end,
            null);
    return new FlightViews.Notice(
        "9c",
        "N-1",
        "north",
        own,
        1,
        NoticeStatus.ACCEPTED,
        "transit",
        own ? "HAWK1" : null,
        new FlightViews.Band(Datum.W84, 0, 3_000_000, ""),
        start,
        end,
        0,
        false,
        List.of(),
        List.of(volume),
        List.of("47904"),
        0,
        List.of(),
        new MessagingViews.Delivery(start, null, null, null, null, null, null, null, null),
        mode,
        List.of(),
        List.of(),
        null,
        null,
        FlightStage.ON_GROUND);
  }

  @ParameterizedTest
  @CsvSource({
    "true, NONE, approximate",
    "true, OWN, exact",
    "true, ALL, exact",
    "false, NONE, approximate",
    "false, OWN, approximate",
    "false, ALL, approximate exact"
  })
  void exactFlightVolumesAreExportedOnlyIfThePrecisionSettingAllows(
      boolean own, Precision precision, String kinds) {
    assertThat(
            new MapFeatures().featuresOfFlight(sampleFlightNotice(own, LineMode.LIVE), precision))
        .extracting(feature -> feature.properties().get("precision"))
        .containsExactly(kinds.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"LIVE, HAWK1", "EXERCISE, EXERCISE HAWK1", "TEST, TEST HAWK1"})
  void flightIsLabelledWithItsOwnMode(LineMode flight, String label) {
    MapFeature feature =
        new MapFeatures()
            .featuresOfFlight(sampleFlightNotice(true, flight), Precision.ALL)
            .getFirst();
    assertThat(feature.name()).startsWith(label + " N-1");
    assertThat(feature.properties()).containsEntry("label", label);
  }
}
