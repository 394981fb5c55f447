package hotline.simulator.sky;

import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.SATELLITE;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.NoticeStatus;
import hotline.simulator.sky.RandomCollision.Cover;
import hotline.simulator.sky.RandomCollision.Nuisance;
import hotline.simulator.sky.RandomCollision.Round;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;

/** Plays a round of random collisions before two nodes, and requires a timely sound for each. */
abstract class RandomCollisionScenes {
  /**
   * Matches the sounds for a pair, which count only if they name both aircraft of the collision.
   */
  private static final String PAIR = "too close|^BACKSTOP";

  /**
   * Matches the warnings of traffic in a block, which do not count as a warning of the collision.
   */
  private static final String AREA = "^PROXIMITY|airspace of";

  @AutoClose private final Scene scene = new Scene();
  private final List<StagedCollision> staged = new ArrayList<>();
  private final Map<String, String> flightIds = new HashMap<>();

  void play(Round round) {
    scene.includeBackstop();
    round.collisions().forEach(each -> staged.add(new StagedCollision(each, staged.size())));
    staged.stream().flatMap(StagedCollision::aircraft).forEach(scene::add);
    // This connects the feed of the impostors.
    staged.getFirst().ours.at(100_000).seenBy(SATELLITE);
    int lastS =
        round.collisions().stream().mapToInt(RandomCollision::deadlineS).max().orElseThrow();
    for (int second = launch() - Scene.PREPARATION_S; second < lastS; second++) {
      if (second == round.restartS()) {
        scene.restartNorth();
      }
      if (second == round.changeS()) {
        staged.forEach(this::changeFlight);
      }
      sendImpostors(second);
      scene.playOneSecond();
    }
    List<RandomCollision> missed =
        staged.stream()
            .filter(each -> soundsOf(each).isEmpty())
            .map(each -> each.collision)
            .toList();
    System.out.printf(
        "%d collisions at a node, %d late or missed, %d sounded only by the backstop%n",
        staged.size(),
        missed.size(),
        staged.stream()
            .map(this::soundsOf)
            .filter(all -> !all.isEmpty())
            .filter(all -> all.stream().allMatch(each -> each.kind() == ItemKind.BACKSTOP))
            .count());
    assertThat(missed).as("late or missed, with a restart at %d s", round.restartS()).isEmpty();
  }

  /** Returns the timely sounds that name both sides, or are recent and name ours alone. */
  private List<Scene.Item> soundsOf(StagedCollision one) {
    RandomCollision collision = one.collision;
    String theirNames =
        StagedCollision.namesOf(one.theirSide)
            + (collision.cover() == Cover.SHARED ? "|reported by South" : "");
    return scene.sounds(1, collision.deadlineS(), StagedCollision.namesOf(one.ourSide)).stream()
        .filter(each ->
            each.matches(PAIR)
                ? each.matches(theirNames)
                : !each.matches(AREA) && each.second() >= collision.atS() - 120)
        .toList();
  }

  private void sendImpostors(int second) {
    List<Plot> plots =
        staged.stream()
            .flatMap(each -> each.impostors.stream())
            .flatMap(each -> Stream.ofNullable(each.report(ADSB, second)))
            .map(SceneAircraft.Report::plot)
            .toList();
    var now = scene.sky().machine("north").clock().instant();
    scene
        .sky()
        .session("north", SATELLITE.feedName())
        .onBytesReceived(SATELLITE.format.encode(plots, now, false));
  }

  /** Declares and activates all flights, and returns how many seconds that took. */
  private int launch() {
    for (StagedCollision each : staged) {
      declare("north", each.ours, each.block, each.ourMembers);
      if (each.collision.cover() == Cover.SHARED) {
        declare("south", each.theirs, each.block.between(50_000, 51_000), each.theirMembers);
      }
    }
    int seconds = awaitRecorded();
    for (String party : List.of("north", "south")) {
      for (var notice : scene.sky().machine(party).api().notices().notices(false)) {
        if (notice.own()) {
          flightIds.put(notice.label(), notice.entity());
          var activation = new NoticeRequest.ChangeState(notice.entity(), NoticeStatus.ACTIVATED);
          scene.sky().submit(party, activation);
        }
      }
    }
    for (StagedCollision each : staged) {
      if (each.collision.needsSquawk()) {
        var identifiers =
            new TrafficRequest.FlownBy(
                idOf(each), each.ours.callsign, null, each.ours.squawk(), null);
        scene.sky().submit("north", identifiers);
      }
    }
    return seconds + awaitRecorded();
  }

  private void declare(String party, SceneAircraft leader, SceneArea block, List<String> members) {
    scene
        .sky()
        .submit(party, declaration(null, leader, block).toBuilder().members(members).build());
  }

  private NoticeRequest.Declare declaration(
      @Nullable String id, SceneAircraft leader, SceneArea block) {
    var volumes = List.of(block.toVolume(scene.zero()));
    return NoticeRequest.Declare.builder("transit")
        .entity(id)
        .label(leader.callsign)
        .volumes(volumes)
        .build();
  }

  private int awaitRecorded() {
    int seconds = 0;
    do {
      scene.playOneSecond();
      seconds++;
    } while (scene.north.api().line().outbox().waiting() > 0
        || scene.south.api().line().outbox().waiting() > 0);
    return seconds;
  }

  private String idOf(StagedCollision one) {
    return Objects.requireNonNull(flightIds.get(one.ours.callsign));
  }

  private void changeFlight(StagedCollision one) {
    if (one.collision.nuisances().containsKey(Nuisance.FLIGHT_ENDED)) {
      scene.sky().submit("north", new NoticeRequest.ChangeState(idOf(one), NoticeStatus.ENDED));
    } else if (one.collision.nuisances().containsKey(Nuisance.FLIGHT_AMENDED)) {
      scene.sky().submit("north", declaration(idOf(one), one.ours, one.block.between(0, 39_000)));
    }
  }
}
