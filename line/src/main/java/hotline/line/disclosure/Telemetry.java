package hotline.line.disclosure;

import static hotline.record.cbor.Key.key;

import hotline.airspace.Position;
import hotline.line.base.Codecs;
import hotline.line.base.GeometryCodecs;
import hotline.line.base.NoticeRef;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.RecordCodec;
import java.util.Optional;

/**
 * Where an aircraft is that does not fly as its party declared. It goes from node to node while the
 * notice says so and the terms ask for it, and is in no record.
 *
 * @param notice that it should be flying
 * @param atUs when it was there, by the sender's traffic, µs since 1970 UTC
 * @param pressureFt height on 1013.25 hPa, −2,000 to 100,000
 * @param trackMillidegrees over the ground from true north, 0 to 359,999
 * @param speedMilliknots over the ground, to 5,000 kt
 */
public record Telemetry(
    NoticeRef notice,
    long atUs,
    Position position,
    Optional<Integer> pressureFt,
    Optional<Integer> trackMillidegrees,
    Optional<Integer> speedMilliknots) {
  private static final int HEIGHT_LEAST_FT = -2_000;
  private static final int HEIGHT_MOST_FT = 100_000;
  private static final int CIRCLE_MILLIDEGREES = 360_000;
  private static final int SPEED_MOST_MILLIKNOTS = 5_000_000;

  public static final RecordCodec<Telemetry> CODEC =
      RecordCodec.of(
          key(1, "notice", NoticeRef.CODEC, Telemetry::notice),
          key(2, "atUs", Codecs.TIME_US, Telemetry::atUs),
          key(3, "position", GeometryCodecs.POSITION, Telemetry::position),
          key(
              4,
              "pressureFt",
              Codec.small(HEIGHT_LEAST_FT, HEIGHT_MOST_FT).nullable(),
              Telemetry::pressureFt),
          key(
              5,
              "trackMillidegrees",
              Codec.small(0, CIRCLE_MILLIDEGREES - 1).nullable(),
              Telemetry::trackMillidegrees),
          key(
              6,
              "speedMilliknots",
              Codec.small(0, SPEED_MOST_MILLIKNOTS).nullable(),
              Telemetry::speedMilliknots),
          Telemetry::new);

  /** Drops impossible values, so that a feed's error does not suppress the position. */
  public Telemetry {
    pressureFt = pressureFt.filter(feet -> feet >= HEIGHT_LEAST_FT && feet <= HEIGHT_MOST_FT);
    trackMillidegrees =
        trackMillidegrees.filter(track -> track >= 0 && track < CIRCLE_MILLIDEGREES);
    speedMilliknots = speedMilliknots.filter(speed -> speed >= 0 && speed <= SPEED_MOST_MILLIKNOTS);
  }

  /** The payload of the document. */
  public CborMap content() {
    return CODEC.encode(this);
  }

  /** Reads a hostile payload. */
  public static Decoded<Telemetry> decode(CborMap payload) {
    return CODEC.decode(payload);
  }
}
