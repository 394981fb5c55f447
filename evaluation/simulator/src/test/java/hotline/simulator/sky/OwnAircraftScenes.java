package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.StripViews.StripState;
import java.util.List;
import org.junit.jupiter.api.AutoClose;

/** A scene, and the flights of our aircraft that several tests share. */
abstract class OwnAircraftScenes {
  @AutoClose final Scene scene = new Scene();

  List<AircraftStrip> strips() {
    return scene.north.api().ownAircraft().strips();
  }

  void assertStates(StripState... states) {
    assertThat(strips()).extracting(AircraftStrip::state).containsExactly(states);
  }

  SceneAircraft tracker(int intervalS, int delayS) {
    return scene
        .aircraft("HAWK1", 0, 0)
        .flies(0, 120, 8_900)
        .reportsBySatellite(2, intervalS, delayS);
  }

  /** Adds an aircraft that touches down at 15 s, and brakes to a stop. */
  SceneAircraft landing() {
    var aircraft = scene.aircraft("HAWK1", 0, 0).flies(0, 130, 700).heightTo(500, 800);
    return aircraft.at(15).onGround(true).speedTo(0);
  }

  /** Adds a helicopter that lifts off at 10 s, and circles its airfield in a climb to 2,000 ft. */
  SceneAircraft circuit() {
    var aircraft = scene.aircraft("HAWK1", 0, 0).isParked();
    return aircraft.at(10).onGround(false).speedTo(90).heightTo(2_000, 2_000).turns(3);
  }

  SceneAircraft cruising(String callsign, double x) {
    return scene.aircraft(callsign, x, 0).flies(0, 300, 15_000);
  }
}
