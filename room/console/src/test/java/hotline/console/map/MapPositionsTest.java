package hotline.console.map;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedPathPoint;
import hotline.airspace.typed.TypedPosition;
import hotline.api.view.FlightViews;
import hotline.console.Samples;
import hotline.text.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the map reads positions in the notations in which a node writes them. */
class MapPositionsTest {
  private static final Position ZURICH = Position.ofDegrees(47.46, 8.55);
  private static final List<FlightViews.Place> REFERENCES =
      List.of(
          new FlightViews.Place(
              ZURICH.latNanodegrees(), ZURICH.lngNanodegrees(), "Zurich", "zurich", null, null));

  @Test
  void bothAircraftOfAWarningAreFound() {
    Position southern = Position.ofDegrees(-33.5, -70.25);
    String text =
        "One is at %s, FL380, track 092, 441 kt. The other is at %s. Is one yours?"
            .formatted(
                Sentence.of("format.bearing-from", "045°", "12.0 NM", "Zurich"),
                TypedPosition.readable(southern));
    var found = MentionedPositions.findIn(text, REFERENCES);
    assertThat(found).extracting(MentionedPositions.Mention::level).containsExactly("FL380", "");
    assertThat(found.getFirst().track()).isEqualTo(92);
    List<Position> positions =
        found.stream()
            .map(each -> new Position(each.position().get(0), each.position().get(1)))
            .toList();
    assertThat(positions.getFirst().distanceMm(ZURICH.toward(45_000, 12 * 1_852_000)))
        .isLessThan(130_000);
    assertThat(positions.getLast()).isEqualTo(southern);
  }

  @Test
  void unknownPointsAndImpossibleValuesAreIgnored() {
    String text =
        "045° 12.0 NM from Zurichberg. 400° 1.0 NM from Zurich. 95°00.0'N 008°20.0'E. 045° 1.0 NM from Bern";
    assertThat(MentionedPositions.findIn(text, REFERENCES)).isEmpty();
  }

  @Test
  void declaredPathIsThinnedAndKeepsItsEnds() {
    Position place = Position.ofDegrees(-0.5, -179.25);
    List<String> lines =
        List.of(0L, 10L, 20L, 25L).stream()
            .map(s -> TypedPathPoint.write(s * 1_000_000, place, Datum.STANDARD_PRESSURE, 31_000))
            .toList();
    var volume =
        new FlightViews.Volume(
            0,
            List.of(),
            null,
            Samples.bandInFeet(0, 100),
            Samples.NOW,
            Samples.NOW.plusSeconds(25),
            lines);
    assertThat(MapPath.waypoints(List.of(volume)).getFirst())
        .containsExactly(
            new MapPath.Waypoint(0, -500_000_000L, -179_250_000_000L, 31_000),
            new MapPath.Waypoint(20_000, -500_000_000L, -179_250_000_000L, 31_000),
            new MapPath.Waypoint(25_000, -500_000_000L, -179_250_000_000L, 31_000));
  }
}
