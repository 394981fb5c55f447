package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.request.NoticeRequest;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays each sortie with an exact and with a broad flight, and expects the same sounds. */
@GateTest
class BroadBesideExactScenesTest {
  private static final SceneArea AREA =
      SceneArea.circle(5).around(10, 10).between(14_000, 16_000).until(800);

  enum Sortie {
    OUR_OTHER_AIRCRAFT_FLIES_IN_THE_BLOCKS(
        80,
        scene -> {
          var second = scene.aircraft("HAWK2", 22, 22).flies(0, 300, 15_000).turns(3);
          scene.north.launches(AREA, circling(scene));
          scene.north.launches(AREA.around(22, 22), second);
        }),
    STRAYS_INTO_A_KEEP_OUT(
        120,
        scene -> {
          scene.north.launchesOnRoute(290, cruising(scene).at(5).turnsTo(90, 3));
          scene.south.closes(SceneArea.circle(2).around(11, 2));
        }),
    IS_MADE_EXACT_IN_FLIGHT(
        80,
        scene -> {
          var ours = cruising(scene);
          scene.north.launchesOnRoute(290, ours);
          scene.playUntil(20);
          String flight = scene.north.flightId(ours);
          if (scene.north.api().noticePreviews().previewExact(flight).isPresent()) {
            scene.north.submits(new NoticeRequest.MakeExact(flight, null, null));
          }
        }),
    REAPPEARS_OUTSIDE_THE_BLOCKS(
        220,
        scene -> {
          var ours = cruising(scene).at(20).vanishes().heightTo(21_000, 6_000);
          scene.north.launchesOnRoute(200, ours.at(150).seenBy(SceneFeed.ADSB));
        }),
    IS_OUTSIDE_THE_BLOCKS_FROM_THE_START(
        110, scene -> scene.north.launchesOnRoute(290, cruising(scene).flies(0, 300, 19_000)));

    private final int endS;

    @SuppressWarnings("ImmutableEnumChecker") // The scripts capture nothing.
    private final Consumer<Scene> script;

    Sortie(int endS, Consumer<Scene> script) {
      this.endS = endS;
      this.script = script;
    }
  }

  private static SceneAircraft cruising(Scene scene) {
    return scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
  }

  private static SceneAircraft circling(Scene scene) {
    return scene.aircraft("HAWK1", 10, 10).flies(0, 300, 15_000).turns(3);
  }

  @ParameterizedTest
  @EnumSource
  void broadFlightSoundsLikeAnExactOne(Sortie sortie) {
    assertThat(soundsOf(sortie, "broad")).isEqualTo(soundsOf(sortie, "exact"));
  }

  private static List<ItemKind> soundsOf(Sortie sortie, String disclosure) {
    try (var scene = new Scene()) {
      scene.set("disclosure", disclosure);
      sortie.script.accept(scene);
      scene.playUntil(sortie.endS);
      return scene.sounds(0, sortie.endS, "").stream().map(Scene.Item::kind).toList();
    }
  }
}
