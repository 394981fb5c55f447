package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.line.base.EntityId;
import hotline.line.base.GeometryCodecs;
import hotline.line.base.NoticeRef;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TelemetryTest {
  private static final NoticeRef NOTICE = new NoticeRef(new EntityId(new byte[16]), 3);
  private static final Position PLACE = new Position(47_000_000_000L, -8_000_000_000L);

  @Test
  void telemetrySurvivesRoundTrip() {
    for (Telemetry each :
        new Telemetry[] {
          new Telemetry(
              NOTICE, 5, PLACE, Optional.of(-1_000), Optional.of(359_999), Optional.of(300_000)),
          new Telemetry(NOTICE, 5, PLACE, Optional.empty(), Optional.empty(), Optional.empty())
        }) {
      assertThat(Telemetry.decode(each.content())).isEqualTo(new Decoded.Value<>(each));
    }
  }

  @Test
  void implausibleValuesAreDroppedButPositionIsRetained() {
    Telemetry made =
        new Telemetry(
            NOTICE, 5, PLACE, Optional.of(200_000), Optional.of(360_000), Optional.of(9_000_000));
    assertThat(made)
        .isEqualTo(
            new Telemetry(NOTICE, 5, PLACE, Optional.empty(), Optional.empty(), Optional.empty()));
    assertThat(Telemetry.decode(made.content())).isEqualTo(new Decoded.Value<>(made));
  }

  @Test
  void outOfRangeOrUnknownFieldsAreRejected() {
    assertThat(Telemetry.decode(with(4, 100_001)).fault()).isPresent();
    assertThat(Telemetry.decode(with(5, 360_000)).fault()).isPresent();
    assertThat(Telemetry.decode(with(6, -1)).fault()).isPresent();
    assertThat(Telemetry.decode(with(7, 1)).fault()).isPresent();
    assertThat(Telemetry.decode(CborMap.builder().build()).fault()).isPresent();
  }

  /** Returns a valid payload with the given value under the given key. */
  private static CborMap with(long other, long value) {
    CborMap.Builder all =
        CborMap.builder()
            .put(1, NoticeRef.CODEC.write(NOTICE))
            .put(2, 5)
            .put(3, GeometryCodecs.encode(PLACE))
            .put(other, value);
    for (long key = 4; key <= 6; key++) {
      if (key != other) {
        all = all.putOrNull(key, Optional.<Long>empty(), CborValue::of);
      }
    }
    return all.build();
  }
}
