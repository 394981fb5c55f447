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
 * The position of an aircraft that is deviating from its notice. If the terms require it, the
 * position is sent directly between nodes for as long as the deviation lasts. It is never added to
 * the record.
 *
 * @param notice the notice that the aircraft should be following
 * @param atUs the time of the position in the sender's traffic feed, in microseconds since 1970 UTC
 * @param pressureFt the pressure altitude (1013.25 hPa), from −2,000 to 100,000 ft
 * @param trackMillidegrees the ground track from true north, from 0 to 359,999
 * @param speedMilliknots the ground speed, up to 5,000 kt
 */
public record Telemetry(
    NoticeRef notice,
    long atUs,
    Position position,
    Optional<Integer> pressureFt,
    Optional<Integer> trackMillidegrees,
    Optional<Integer> speedMilliknots) {
  private static final int HEIGHT_MIN_FT = -2_000;
  private static final int HEIGHT_MAX_FT = 100_000;
  private static final int FULL_CIRCLE_MILLIDEGREES = 360_000;
  private static final int SPEED_MAX_MILLIKNOTS = 5_000_000;

  public static final RecordCodec<Telemetry> CODEC =
      RecordCodec.of(
          key(1, "notice", NoticeRef.CODEC, Telemetry::notice),
          key(2, "atUs", Codecs.TIME_US, Telemetry::atUs),
          key(3, "position", GeometryCodecs.POSITION, Telemetry::position),
          key(
              4,
              "pressureFt",
              Codec.small(HEIGHT_MIN_FT, HEIGHT_MAX_FT).nullable(),
              Telemetry::pressureFt),
          key(
              5,
              "trackMillidegrees",
              Codec.small(0, FULL_CIRCLE_MILLIDEGREES - 1).nullable(),
              Telemetry::trackMillidegrees),
          key(
              6,
              "speedMilliknots",
              Codec.small(0, SPEED_MAX_MILLIKNOTS).nullable(),
              Telemetry::speedMilliknots),
          Telemetry::new);

  /**
   * Discards an altitude, track or speed that is out of range, so that the position can still be
   * sent when the feed reports a bad value.
   */
  public Telemetry {
    pressureFt = pressureFt.filter(feet -> feet >= HEIGHT_MIN_FT && feet <= HEIGHT_MAX_FT);
    trackMillidegrees =
        trackMillidegrees.filter(track -> track >= 0 && track < FULL_CIRCLE_MILLIDEGREES);
    speedMilliknots = speedMilliknots.filter(speed -> speed >= 0 && speed <= SPEED_MAX_MILLIKNOTS);
  }

  /** Encodes this telemetry as the payload of a document. */
  public CborMap toPayload() {
    return CODEC.encode(this);
  }

  /** Decodes an untrusted payload. */
  public static Decoded<Telemetry> decode(CborMap payload) {
    return CODEC.decode(payload);
  }
}
