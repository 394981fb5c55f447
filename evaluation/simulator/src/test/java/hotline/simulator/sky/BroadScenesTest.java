package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scenes with a broad flight, whose blocks are the four squares around the origin. */
@GateTest
class BroadScenesTest extends OwnAircraftScenes {
  @BeforeEach
  void declareBroadly() {
    scene.set("disclosure", "broad");
  }

  @Test
  void sortieAlongTheRouteIsSilentAlsoAfterTheRouteHasEnded() {
    scene.north.launchesOnRoute(120, cruising("HAWK1", 0).at(125).turns(3));
    scene.playUntil(330);

    scene.assertSounds().isEmpty();
    assertThat(scene.north.proposals()).isEmpty();
  }

  @Test
  void restartAfterTheRouteHasBeenFlownNeitherSoundsNorReports() {
    scene.north.launchesOnRoute(60, cruising("HAWK1", 0).at(65).heightTo(10_000));
    scene.playUntil(110);
    scene.restartNorth();
    scene.playUntil(190);

    scene.mustNotHaveSounded(0, 190, "OFF_PLAN");
    assertThat(scene.north.proposals()).isEmpty();
  }

  @Test
  void leavingTheRouteSoundsAndOnlyLeavingTheBlocksProposesAReport() {
    scene.north.launchesOnRoute(290, cruising("HAWK1", 0).at(20).turnsTo(90, 3).speedTo(540));
    scene.playUntil(150);
    scene.assertSounds(0, 150, "OFF_PLAN.*HAWK1").hasSize(1);
    assertThat(scene.north.proposals()).isEmpty();

    scene.playUntil(300);
    assertThat(scene.north.proposals()).containsExactly(NoticeStatus.NONCONFORMING);
    scene.mustHaveSounded(200, 300, "OFF_PLAN.*HAWK1");
  }

  @Test
  void keepOutInTheBlocksConcernsTheFlightOnlyIfItMeetsTheRoute() {
    scene.north.launchesOnRoute(290, cruising("HAWK1", 0));
    scene.south.closes(SceneArea.circle(3).around(-20, -20));
    scene.playUntil(20);
    assertThat(affectedFlightCount()).isZero();

    scene.south.closes(SceneArea.circle(3).around(0, 20));
    scene.playUntil(40);
    assertThat(affectedFlightCount()).isOne();
  }

  @Test
  void blocksDoNotExcuseCrossingAnAgreedLine() {
    scene.agreeOnRiver();
    var ours = scene.aircraft("HAWK1", -9, 0).flies(0, 300, 15_000).at(10).turnsTo(90, 3);
    scene.north.launches(SceneArea.circle(5).around(-9, 0).between(14_000, 16_000), ours);
    scene.north.amends(ours, SceneArea.circle(8.9).around(-9, 0).between(14_000, 16_000));
    scene.playUntil(160);

    scene.mustHaveSounded(20, 160, "PROXIMITY .*HAWK1.*River");
  }

  private long affectedFlightCount() {
    return scene.north.api().keepOuts().keepOutsInEffect().stream()
        .flatMap(each -> Stream.ofNullable(each.affected()))
        .mapToLong(each -> each.flights().size())
        .sum();
  }
}
