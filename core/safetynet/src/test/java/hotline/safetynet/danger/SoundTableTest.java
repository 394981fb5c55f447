package hotline.safetynet.danger;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.report.Place;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.Track;
import hotline.traffic.track.TrackAssessment;
import hotline.traffic.watch.Course.Threat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoundTableTest {
  private static final DangerFacts.Involved OURS = new DangerFacts.Involved("a", null, true, false);

  private static Track at(int feet) {
    return new Track(
        "a",
        null,
        null,
        "feed",
        Track.State.LIVE,
        0,
        new Place(0, 0),
        0,
        feet,
        null,
        null,
        300_000,
        0,
        0,
        false,
        0,
        0);
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, true, 30000, MEMBERS",
    "false, false, true, 30000, STRANGERS",
    "false, true, true, 30000, OWN_AND_FOREIGN",
    "false, true, false, 19500, OWN_AT_HEIGHT",
    "false, true, false, 19400, OWN"
  })
  void firstRowThatFitsApplies(
      boolean areMembers, boolean involvesOwn, boolean mayBeForeign, int feet, SoundTable row) {
    assertThat(
            SoundTable.rowOf(
                areMembers,
                involvesOwn,
                mayBeForeign,
                false,
                List.of(at(19_000), at(feet)),
                _ -> false))
        .isEqualTo(row);
  }

  @Test
  void aircraftThatHasJumpedIsUncertain() {
    Track jumped = at(5_000).withAssessment(TrackAssessment.of(Doubt.JUMP));

    assertThat(SoundTable.rowOf(false, true, false, false, List.of(at(5_000), jumped), _ -> false))
        .isEqualTo(SoundTable.OWN_AND_UNCERTAIN);
  }

  @ParameterizedTest
  @CsvSource({"1000, STRANGERS_IN_CIRCUIT", "2500, STRANGERS", "38000, STRANGERS_IN_CIRCUIT"})
  void strangersAreInACircuitIfBothAreOrIfAHeightIsGarbled(int feet, SoundTable row) {
    List<Track> pair = List.of(at(1_700), at(feet));

    assertThat(
            SoundTable.rowOf(
                false,
                false,
                false,
                false,
                pair,
                each -> Objects.requireNonNull(each.pressureFt()) < 2_000))
        .isEqualTo(row);
  }

  /** An x stands for a sound. The threats are in the order of their declaration. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The losses are a predicted one, one in silence, and one after a sound.
          EVERY_ALERT       | true  | xxx | xxxxx-
          EVERY_ALERT       | false | xxx | -xx---
          MEMBERS           | true  | --- | -----x
          OWN_AND_FOREIGN   | true  | xxx | xxxxx-
          OWN_AND_UNCERTAIN | true  | xxx | xxxxx-
          OWN_AND_INTRUDER  | true  | xxx | xxxxx-
          OWN_AT_HEIGHT     | true  | xxx | xxxxx-
          OWN               | true  | --x | xxxxx-
          STRANGERS         | false | --- | -xx---
          STRANGERS_IN_CIRCUIT | false | --- | ---xx-
          """)
  void rowSoundsForItsLossesAndThreats(
      SoundTable row, boolean involvesOwn, String losses, String threats) {
    assertThat(
            marks(
                Stream.of(
                    row.soundsForPredictedLoss(),
                    row.soundsForLoss(false),
                    row.soundsForLoss(true))))
        .isEqualTo(losses);
    assertThat(marks(Stream.of(Threat.values()).map(each -> row.soundsFor(each, involvesOwn))))
        .isEqualTo(threats);
  }

  private static String marks(Stream<Boolean> sounds) {
    return sounds.map(each -> each ? "x" : "-").collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({
    "false, a, true, true",
    "true, b, false, true",
    "true, b, true, false",
    "true, a, false, false"
  })
  void silentAlertSoundsOnlyForTheLossOfAStrangerThatWasNotLeaving(
      boolean isQuiet, String lost, boolean isLeaving, boolean sounds) {
    var last =
        new DangerFacts(
            null,
            null,
            null,
            List.of(OURS),
            false,
            isQuiet,
            null,
            null,
            new Outlook(null, null, isLeaving));

    assertThat(SoundTable.soundsForLostContact(last, List.of(lost))).isEqualTo(sounds);
  }
}
