package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Extent;
import hotline.line.body.Activity;
import hotline.line.body.ChannelState;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.line.status.Suspensions;
import hotline.testkit.GateTest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which flights enter a suspension. The zone east is around 8 E, and west around 8 W. */
@GateTest
class SuspensionsTest {
  private final TestLine line = TestLine.createWithTwoParties();

  /** A status is a sign (minus suspends), a zone and a category; a star stands for all. */
  @ParameterizedTest
  @CsvSource({
    "-east/*, 8, true",
    "-east/*, 0 8, true",
    "-east/*, 0 -8, false",
    "-east/transit, 0 8, true",
    "-east/survey, 0 8, false",
    "-east/* +*/*, 0 8, false",
    "-east/* +east/transit, 0 8, false",
    "-east/* +east/survey, 0 8, true",
    "-east/* +west/*, -8 8, true",
    "-*/* +east/*, 8, false",
    "-*/* +east/*, 0 8, true",
    "-*/* +east/* +west/*, -8 8, true"
  })
  void transitEntersASuspensionThatAppliesToAnyPartOfIt(
      String statuses, String longitudes, boolean enters) {
    for (String each : statuses.split(" ", -1)) {
      List<Optional<String>> names =
          Arrays.stream(each.substring(1).split("/", -1))
              .map(name -> Optional.of(name).filter(it -> !it.equals("*")))
              .toList();
      setStatus(
          each.startsWith("-") ? ChannelState.SUSPENDED : ChannelState.IN_FORCE,
          line.nowUs,
          new Scope(names.getFirst(), names.getLast()));
    }
    for (String party : List.of("north", "south")) {
      assertThat(blockedFromUs(party, longitudes) <= line.nowUs).isEqualTo(enters);
    }
  }

  @Test
  void announcedSuspensionBlocksFromItsTime() {
    long fromUs = line.nowUs + 60 * AirspaceSamples.MINUTE_US;
    setStatus(ChannelState.SUSPENDED, fromUs, new Scope(Optional.of("east"), Optional.empty()));
    assertThat(blockedFromUs("north", "0 8")).isEqualTo(fromUs);
    assertThat(blockedFromUs("north", "0")).isEqualTo(Long.MAX_VALUE);
  }

  private void setStatus(ChannelState state, long effectiveUs, Scope scope) {
    line.submitAccepted(
        "south", new StatusBody.State(state, effectiveUs, Optional.empty(), "Words.", scope));
    line.nowUs += TestLine.SECOND_US;
  }

  private long blockedFromUs(String party, String longitudes) {
    List<Extent> extents =
        Arrays.stream(longitudes.split(" ", -1))
            .map(each -> AirspaceSamples.extent(46, Integer.parseInt(each), 10, 10))
            .toList();
    return Suspensions.at(line.nowUs, line.state.statuses(), line.terms())
        .blockedFromUs(party, new Activity("transit", extents));
  }
}
