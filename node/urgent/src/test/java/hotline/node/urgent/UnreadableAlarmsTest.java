package hotline.node.urgent;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.record.cbor.CborMap;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the alarm for a correctly signed STOP or DISTRESS that is unreadable or in another mode.
 */
@RealTime
class UnreadableAlarmsTest {
  private static final String CODE = "unreadable-stop-south";

  @TempDir Path folder;

  private UrgentLaneFixture openNorth() throws IOException {
    return new UrgentLaneFixture(folder, _ -> Optional.empty());
  }

  /**
   * Signs a message of South in which one field has the given text, or is missing if it is null.
   */
  private static Statement sign(
      UrgentLaneFixture north, Kind kind, long sequence, long key, @Nullable String text) {
    MessageBody.Message body = MessageBody.Message.withoutContent(kind);
    CborMap.Builder content = CborMap.builder();
    for (long each : LongStream.rangeClosed(1, 10).toArray()) {
      if (each != key) {
        body.content().get(each).ifPresent(value -> content.put(each, value));
      } else if (text != null) {
        content.put(each, text.translateEscapes());
      }
    }
    return north.sign("south", sequence, body, content.build());
  }

  @ParameterizedTest
  @CsvSource({
    "STOP, 3, Hold\\r\\nnow, text, unreadable-stop-south",
    "STOP, 3, Hold\\tnow, text, unreadable-stop-south",
    "STOP, 1, , to, unreadable-stop-south",
    "STOP, 4, en-GB, language, unreadable-stop-south",
    "STOP, 2, , replyByUs, unreadable-stop-south",
    "DISTRESS, 10, Hold, 10, unreadable-distress-south"
  })
  void soundsAndTheRefusalNamesTheField(
      Kind kind, long key, @Nullable String text, String field, String code) throws IOException {
    try (UrgentLaneFixture north = openNorth()) {
      PeerReply reply = north.lane.receive(sign(north, kind, 1, key, text).bytes());

      assertThat(reply.status()).isEqualTo(422);
      assertThat(PeerProblems.detail(reply)).contains("Field " + field + ":");
      Views.Trouble warning = north.warnings().activeWarnings().getFirst();
      assertThat(warning.code()).isEqualTo(code);
      assertThat(warning.alarm()).isTrue();
      assertThat(warning.sentence()).contains("“" + field + "”").doesNotContain("Hold", "en-GB");
    }
  }

  @Test
  void stopWithoutContentSounds() throws IOException {
    try (UrgentLaneFixture north = openNorth()) {
      MessageBody.Message body = MessageBody.Message.withoutContent(Kind.STOP);
      Statement stop = north.sign("south", 1, body, CborMap.builder().build());

      assertThat(PeerProblems.detail(north.lane.receive(stop.bytes()))).contains("Field to:");
      assertThat(north.warnings().activeWarnings().getFirst().code()).isEqualTo(CODE);
    }
  }

  @Test
  void forgedMessageAndOtherKindsRaiseNothing() throws IOException {
    Statement forged;
    try (UrgentLaneFixture withOtherKeys = openNorth()) {
      forged = sign(withOtherKeys, Kind.STOP, 1, 4, "en-GB");
    }
    try (UrgentLaneFixture north = openNorth()) {
      assertThat(north.deliverAndGetStatus(forged)).isEqualTo(422);
      assertThat(north.deliverAndGetStatus(sign(north, Kind.LINE_CHECK, 1, 4, "en-GB")))
          .isEqualTo(422);
      assertThat(north.warnings().activeWarnings()).isEmpty();
    }
  }

  @Test
  void soundsOnceAndStaysAcrossARestartUntilItIsDismissed() throws IOException {
    Views.Trouble first;
    try (UrgentLaneFixture north = openNorth()) {
      Statement stop = sign(north, Kind.STOP, 1, 4, "en-GB");
      north.lane.onRecorded(stop);
      first = north.warnings().activeWarnings().getFirst();
      assertThat(north.deliverAndGetStatus(stop)).isEqualTo(422);
      assertThat(north.warnings().activeWarnings()).containsExactly(first);
    }
    try (UrgentLaneFixture north = openNorth()) {
      assertThat(north.warnings().activeWarnings()).containsExactly(first);
      Statement second = sign(north, Kind.STOP, 2, 4, "en-GB");
      assertThat(north.deliverAndGetStatus(second)).isEqualTo(422);
      assertThat(north.warnings().activeWarnings().getFirst().since().getEpochSecond())
          .as("a new STOP is a new alarm")
          .isNotEqualTo(first.since().getEpochSecond());

      north.lane.unusableStatements().dismiss(CODE);
      assertThat(north.deliverAndGetStatus(second)).isEqualTo(422);
      assertThat(north.warnings().activeWarnings()).isEmpty();
    }
    try (UrgentLaneFixture north = openNorth()) {
      assertThat(north.warnings().activeWarnings()).isEmpty();
    }
  }

  @Test
  void floodIsOneWarningThatSoundsOnlyForItsFirstMessagesAndThenOnceAMinute() throws IOException {
    try (UrgentLaneFixture north = openNorth()) {
      Set<Instant> alarmTimes = new HashSet<>();
      for (int i = 1; i <= 13; i++) {
        north
            .lane
            .unusableStatements()
            .unreadableAlarms
            .report(sign(north, Kind.STOP, i, 4, "EN"), Instant.ofEpochSecond(10L * i));
        assertThat(north.warnings().activeWarnings()).hasSize(1);
        alarmTimes.add(north.warnings().activeWarnings().getFirst().since());
      }
      assertThat(alarmTimes)
          .map(Instant::getEpochSecond)
          .containsExactlyInAnyOrder(10L, 20L, 30L, 40L, 100L);
      assertThat(north.warnings().activeWarnings().getFirst().sentence()).contains("affected: 13.");

      for (long second : List.of(159L, 160L, 300L)) {
        north.lane.unusableStatements().soundDeferred(Instant.ofEpochSecond(second));
        assertThat(north.warnings().activeWarnings().getFirst().since().getEpochSecond())
            .as("the last three messages sound once, when their minute has ended")
            .isEqualTo(second < 160 ? 100 : 160);
      }
    }
  }

  @Test
  void stopInTestModeSoundsUntilDismissedWhateverItsSenderDoesNext() throws IOException {
    String code = "stop-in-other-mode-south";
    try (UrgentLaneFixture north = openNorth()) {
      north.signingMode = Mode.TEST;
      for (int i = 1; i <= 10; i++) {
        assertThat(north.deliverAndGetStatus(sign(north, Kind.STOP, i, 3, "Land now")))
            .isEqualTo(204);
      }
      assertThat(north.warnings().activeWarnings())
          .map(Views.Trouble::code)
          .containsExactly("other-mode-south", code);
      assertThat(north.lane.ownStatements()).as("receipts").isEmpty();
      north.signingMode = Mode.LIVE;
      north.lane.onRecorded(sign(north, Kind.LINE_CHECK, 11, 3, "Live again"));
      assertThat(north.warnings().activeWarnings()).map(Views.Trouble::code).containsExactly(code);
    }
    try (UrgentLaneFixture north = openNorth()) {
      Views.Trouble warning = north.warnings().activeWarnings().getFirst();
      assertThat(warning.alarm()).isTrue();
      assertThat(warning.sentence()).contains("TEST", "affected: 10.").doesNotContain("Land now");
      north.lane.unusableStatements().dismiss(code);
      assertThat(north.warnings().activeWarnings()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"EXERCISE, STOP", "TEST, LINE_CHECK"})
  void exerciseOrLesserMessageInAnotherModeIsReportedSilently(Mode mode, Kind kind)
      throws IOException {
    try (UrgentLaneFixture north = openNorth()) {
      Statement earlier = sign(north, kind, 1, 3, "Live");
      north.lane.onRecorded(earlier);
      north.signingMode = mode;
      north.lane.onRecorded(sign(north, kind, 2, 3, "Not live"));
      assertThat(north.deliverAndGetStatus(earlier)).as("a replay").isEqualTo(204);
      assertThat(north.warnings().activeWarnings())
          .singleElement()
          .returns("other-mode-south", Views.Trouble::code)
          .returns(false, Views.Trouble::alarm);
    }
  }

  @Test
  void forgedStopInAnotherModeRaisesNoWarning() throws IOException {
    try (UrgentLaneFixture north = openNorth()) {
      north.signingMode = Mode.TEST;
      byte[] forged = sign(north, Kind.STOP, 1, 3, "Forged").bytes();
      forged[forged.length - 64] ^= 1;
      assertThat(north.lane.receive(forged).status()).isEqualTo(422);
      assertThat(north.warnings().activeWarnings()).isEmpty();
    }
  }
}
