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
  private static final NoticeRef SAMPLE_NOTICE = new NoticeRef(new EntityId(new byte[16]), 3);
  private static final Position AIRCRAFT_POSITION = new Position(47_000_000_000L, -8_000_000_000L);

  @Test
  void telemetrySurvivesRoundTrip() {
    for (Telemetry each :
        new Telemetry[] {
          new Telemetry(
              SAMPLE_NOTICE,
              5,
              AIRCRAFT_POSITION,
              Optional.of(-1_000),
              Optional.of(359_999),
              Optional.of(300_000)),
          new Telemetry(
              SAMPLE_NOTICE,
              5,
              AIRCRAFT_POSITION,
              Optional.empty(),
              Optional.empty(),
              Optional.empty())
        }) {
      assertThat(Telemetry.decode(each.toPayload())).isEqualTo(new Decoded.Value<>(each));
    }
  }

  @Test
  void implausibleAltitudeTrackAndSpeedAreDroppedButPositionIsRetained() {
    Telemetry sanitised =
        new Telemetry(
            SAMPLE_NOTICE,
            5,
            AIRCRAFT_POSITION,
            Optional.of(200_000),
            Optional.of(360_000),
            Optional.of(9_000_000));
    assertThat(sanitised)
        .isEqualTo(
            new Telemetry(
                SAMPLE_NOTICE,
                5,
                AIRCRAFT_POSITION,
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
    assertThat(Telemetry.decode(sanitised.toPayload())).isEqualTo(new Decoded.Value<>(sanitised));
  }

  @Test
  void outOfRangeOrUnknownFieldsAreRejected() {
    assertThat(Telemetry.decode(telemetryPayloadWithField(4, 100_001)).fault()).isPresent();
    assertThat(Telemetry.decode(telemetryPayloadWithField(5, 360_000)).fault()).isPresent();
    assertThat(Telemetry.decode(telemetryPayloadWithField(6, -1)).fault()).isPresent();
    assertThat(Telemetry.decode(telemetryPayloadWithField(7, 1)).fault()).isPresent();
    assertThat(Telemetry.decode(CborMap.builder().build()).fault()).isPresent();
  }

  /**
   * Returns an encoded telemetry payload that has the given value under the given CBOR key, and is
   * otherwise valid.
   */
  private static CborMap telemetryPayloadWithField(long replacedKey, long value) {
    CborMap.Builder all =
        CborMap.builder()
            .put(1, NoticeRef.CODEC.write(SAMPLE_NOTICE))
            .put(2, 5)
            .put(3, GeometryCodecs.encode(AIRCRAFT_POSITION))
            .put(replacedKey, value);
    for (long key = 4; key <= 6; key++) {
      if (key != replacedKey) {
        all = all.putOrNull(key, Optional.<Long>empty(), CborValue::of);
      }
    }
    return all.build();
  }
}
