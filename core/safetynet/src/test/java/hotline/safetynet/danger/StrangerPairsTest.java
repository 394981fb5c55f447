package hotline.safetynet.danger;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.List;
import org.junit.jupiter.api.Test;

class StrangerPairsTest {
  private static final long SECOND_US = 1_000_000;

  private final StrangerPairs pairs = new StrangerPairs();

  private boolean soundsAt(int second, String... ids) {
    pairs.expire(second * SECOND_US);
    return !pairs.noteThreat(List.of(ids), second * SECOND_US);
  }

  private static Track seenAt(int second) {
    long atUs = second * SECOND_US;
    return new Track(
        "a",
        null,
        null,
        "feed",
        Track.State.LIVE,
        atUs,
        new Place(0, 0),
        atUs,
        600,
        null,
        null,
        70_000,
        0,
        -500,
        false,
        0,
        0);
  }

  @Test
  void pairSoundsAgainOnlyAfterFiveMinutesWithoutAThreat() {
    assertThat(soundsAt(0, "a", "b")).isTrue();
    assertThat(soundsAt(299, "b", "a")).isFalse();
    assertThat(soundsAt(299, "a", "c")).isTrue();
    assertThat(soundsAt(598, "a", "b")).isFalse();
    assertThat(soundsAt(898, "a", "b")).isTrue();
  }

  @Test
  void aircraftThatFliesOnAfterAnApproachHasNotLanded() {
    pairs.noteLanding(seenAt(0));

    assertThat(pairs.wasLanding(seenAt(20))).isTrue();
    assertThat(pairs.wasLanding(seenAt(21))).isFalse();
  }
}
