package hotline.node.service.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.record.merkle.Hash;
import hotline.record.statement.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;

class UntimelyFlightTest {
  private static final long HOUR_US = UntimelyFlight.HOLD_US;

  @Test
  void allExtentsThatEndLastAreHeldForAnOverdueFlight() {
    List<Extent> extents = List.of(extent(45, 0, 1), extent(46, 0, 2), extent(47, 20_000, 2));
    var notice =
        new Notice(
            new EntityId(new byte[EntityId.LENGTH_BYTES]),
            "north",
            1,
            NoticeState.ACTIVATED,
            Mode.LIVE,
            "transit",
            extents,
            Hash.of(new byte[32]),
            4,
            null,
            List.of(),
            0,
            7,
            7,
            List.of());

    assertThat(UntimelyFlight.asOverdue(notice).heldAirspace())
        .isEqualTo(UntimelyFlight.during(extents.subList(1, 3), 2 * HOUR_US, 3 * HOUR_US));
  }

  private static Extent extent(double latitude, long floorFt, int hours) {
    return new Extent(
        Cells.covering(new Circle(Position.ofDegrees(latitude, 7), 10_000_000), 8, 8),
        new HeightBand(Datum.STANDARD_PRESSURE, floorFt, 22_000),
        new TimeInterval(0, hours * HOUR_US));
  }
}
