package hotline.node.service.keepout;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.api.view.KeepOutViews.KeepOutPeriod;
import hotline.line.message.KeepOutArea;
import hotline.line.message.MessageMeaning;
import hotline.node.service.keepout.KeepOutRegister.Entry;
import hotline.node.service.keepout.KeepOutRegister.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeepOutRegisterTest {
  private static final long MINUTE_US = 60_000_000;

  private static Standing keepOut(String id, String party, int startMinute, int endMinute) {
    var area =
        new KeepOutArea(
            List.of(Position.ofDegrees(47, 8)),
            1_000_000,
            new HeightBand(Datum.STANDARD_PRESSURE, 0, 10_000),
            new TimeInterval(startMinute * MINUTE_US, endMinute * MINUTE_US));
    return new Standing(
        id, party, false, 0, new MessageMeaning.KeepOut(area, Optional.empty()), null);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 99, UPCOMING",
    "0, 100, CURRENT",
    "0, 140, OVER",
    "30, 69, UPCOMING",
    "30, 70, CURRENT",
    "30, 139, CURRENT",
    "30, 140, OVER",
    "-30, 99, UPCOMING",
    "-30, 100, CURRENT",
    "-30, 170, CURRENT",
    "-30, 171, OVER"
  })
  void periodLastsWhileEitherClockIsWithinIt(int leadMinutes, int minute, KeepOutPeriod expected) {
    List<Entry> entries =
        KeepOutRegister.classify(
            List.of(keepOut("a", "south", 100, 140)),
            20,
            minute * MINUTE_US,
            _ -> Duration.ofMinutes(leadMinutes),
            _ -> false);

    assertThat(entries.getFirst().period()).isEqualTo(expected);
    assertThat(entries.getFirst().check() == KeepOutCheck.CHECKED)
        .isEqualTo(expected != KeepOutPeriod.OVER);
  }

  @Test
  void floodDisplacesNeitherACurrentKeepOutNorThatOfAnotherParty() {
    List<Standing> all = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      all.add(keepOut("later" + i, "south", 200 + i, 900));
      all.add(keepOut("over" + i, "south", 0, 50));
    }
    all.add(keepOut("current", "south", 90, 900));
    all.add(keepOut("other", "east", 800, 900));

    List<Entry> entries =
        KeepOutRegister.classify(all, 20, 100 * MINUTE_US, _ -> Duration.ZERO, "later0"::equals);

    assertThat(entries).hasSize(121).anyMatch(each -> each.check() == KeepOutCheck.TOO_MANY);
    assertThat(entries)
        .filteredOn(each -> each.check() == KeepOutCheck.CHECKED)
        .extracting(each -> each.standing().id())
        .hasSize(21)
        .contains("current", "other", "later19")
        .doesNotContain("later0", "later20");
  }
}
