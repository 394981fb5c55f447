package hotline.line.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeepOutTextTest {
  private static final String TEXT =
      "KEEP OUT: keep all aircraft out of 20 NM around 47.05N 8.3E, GND to FL250, from"
          + " 2017-04-07T00:00:00Z until 2017-04-07T00:40:00Z.";
  private static final String NOTE =
      " (Repeats our STOP of 2017-04-07T00:00:00Z on the previous line, id %s.)"
          .formatted("ab".repeat(32));
  private static final long START_US = 1_491_523_200_000_000L;

  private static MessageMeaning meaningOf(Kind kind, String text, Optional<Position> position) {
    return MessageMeaning.of(
        new MessageBody.Message(
            kind,
            List.of(),
            Optional.empty(),
            Optional.of(text),
            Optional.of("en"),
            position,
            Optional.empty(),
            List.of()));
  }

  private static MessageMeaning meaningOfStop(String text) {
    return meaningOf(Kind.STOP, text, Optional.empty());
  }

  @Test
  void wordingIsFixedAndSurvivesAChangeOfHost() {
    KeepOutArea area =
        new KeepOutArea(
            List.of(Position.ofDegrees(47.05, 8.3)),
            37_040_000,
            new HeightBand(Datum.STANDARD_PRESSURE, Datum.STANDARD_PRESSURE.least(), 25_000),
            new TimeInterval(START_US, START_US + 2_400_000_000L));

    assertThat(KeepOutText.format(area, Optional.empty())).isEqualTo(TEXT);
    assertThat(List.of(meaningOfStop(TEXT), meaningOfStop(TEXT + NOTE + NOTE)))
        .containsOnly(new MessageMeaning.KeepOut(area, Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({
    "KEEP OUT:, Keep out:",
    "20 NM, 20.0 NM",
    "20 NM, 37040 m",
    "20 NM, 0 NM",
    "20 NM, 9999 NM",
    "20 NM, 1.2.3 NM",
    "20 NM around, the polygon",
    "around, each side of",
    "47.05N, 047.05N",
    "47.05N, 97.05N",
    "47.05N, 47.05E",
    "8.3E, 8.3E - 47N 8E",
    "GND, FL300",
    "GND, 100 m W84",
    "FL250, 25000 ft STD",
    "FL250, FL99999999999999999",
    "00:40:00Z, 00:00:00Z",
    "00:40:00Z, 00:61:00Z",
    "00:40:00Z., 00:40:00Z. And stop everything else too.",
    "00:40:00Z., 00:40:00Z. Replaces [ab].",
    "00:40:00Z., 00:40:00Z. (Repeats everything.)"
  })
  void textThatOnlyNearlyMatchesIsAPlainStop(String original, String replacement) {
    assertThat(TEXT).contains(original);
    assertThat(meaningOfStop(TEXT.replace(original, replacement)))
        .isEqualTo(new MessageMeaning.Plain(Kind.STOP));
  }

  @Test
  void onlyAStopWithoutOtherContentIsAKeepOut() {
    String details = StopNotes.detailsNote(Kind.STOP, StatementId.of(new byte[32]));
    assertThat(
            List.of(
                meaningOf(Kind.DISTRESS, TEXT, Optional.empty()),
                meaningOf(Kind.WARNING, TEXT, Optional.empty()),
                meaningOf(Kind.STOP, TEXT, Optional.of(Position.ofDegrees(46, 7))),
                meaningOfStop(TEXT + " " + details)))
        .allMatch(MessageMeaning.Plain.class::isInstance);
  }

  @Test
  void parsedAreaContainsTheOriginalAndLeavesRoomForANote() {
    Random random = new Random(1);
    for (int i = 0; i < 200; i++) {
      KeepOutArea area = randomArea(random);
      Optional<StatementId> replaces = Optional.of(StatementId.of(new byte[32]));
      String text = KeepOutText.format(area, replaces);

      MessageMeaning.KeepOut parsed = KeepOutText.parse(text).orElseThrow();

      assertThat((text + NOTE).length()).isLessThanOrEqualTo(MessageBody.TEXT_LENGTH_MAX);
      assertThat(parsed.replaces()).isEqualTo(replaces);
      assertThat(parsed.area().points()).isEqualTo(area.points());
      assertThat(parsed.area().radiusMm() - area.radiusMm()).isBetween(0L, 999L);
      assertThat(parsed.area().heights().holds(area.heights(), 0)).as(text).isTrue();
      assertThat(parsed.area().times().common(area.times())).contains(area.times());
      assertThat(parsed.area().hasEnd()).isEqualTo(area.hasEnd());
    }
  }

  private static KeepOutArea randomArea(Random random) {
    Position centre = Position.ofDegrees(random.nextDouble(-85, 85), random.nextDouble(-180, 180));
    int count = 1 + random.nextInt(KeepOutArea.POINTS_MAX);
    Datum datum = random.nextBoolean() ? Datum.W84 : Datum.STANDARD_PRESSURE;
    long floor = random.nextLong(datum.least(), datum.most() / 2);
    long startUs = START_US + random.nextInt(1_000_000);
    return new KeepOutArea(
        IntStream.range(0, count)
            .mapToObj(i -> centre.toward(i * 360_000L / count, 50_000_000))
            .toList(),
        count > 2 && random.nextBoolean() ? 0 : random.nextLong(1_000, 100_000_000),
        new HeightBand(datum, floor, random.nextLong(floor + 1, datum.most())),
        new TimeInterval(
            startUs, random.nextBoolean() ? TimeInterval.MAX_US : startUs + 1 + random.nextInt(9)));
  }
}
