package hotline.demo.stage;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests how the demo's pilots follow advice. */
class FlightTracksTest {
  private static final TrackPoint START = FlightTracks.point(Instant.EPOCH, 47, 8, 12_000);
  private static final RecordedTrack EASTBOUND =
      FlightTracks.straight("TEST1", START, 90, Duration.ZERO, Duration.ofMinutes(2));

  @Test
  void changedAdviceYieldsTheNewInstruction() {
    assertThat(
            FlightTracks.findInstruction(
                "Cancel “CLIMB BY 800 FT”. Advice for our TEST1: TURN RIGHT 30°, TRACK 120 TRUE."))
        .hasValue("TURN RIGHT 30°, TRACK 120 TRUE");
    assertThat(FlightTracks.findInstruction("No safe manoeuvre was found.")).isEmpty();
  }

  @Test
  void pilotLeavesTheLevelAfterTheDelayAndStopsAtTheNewOne() {
    RecordedTrack flown = FlightTracks.following(EASTBOUND, "DESCEND BY 1000 FT", 30_000_000);
    assertThat(flown.at(30_000_000).orElseThrow().heightFt()).isEqualTo(12_000);
    assertThat(flown.points().getLast().heightFt()).isEqualTo(11_000);
  }

  @Test
  void pilotTurnsOntoTheTrack() {
    RecordedTrack flown = FlightTracks.following(EASTBOUND, "TURN RIGHT 90°, TRACK 180 TRUE", 0);
    TrackPoint turned = flown.at(60_000_000).orElseThrow();
    TrackPoint last = flown.points().getLast();
    assertThat(last.lngNanodegrees()).isEqualTo(turned.lngNanodegrees());
    assertThat(last.latNanodegrees()).isLessThan(turned.latNanodegrees());
  }
}
