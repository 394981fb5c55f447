package hotline.line.disclosure;

import static hotline.record.cbor.Key.key;

import hotline.airspace.Position;
import hotline.line.base.Codecs;
import hotline.line.base.Coded;
import hotline.line.base.EntityId;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import java.util.List;
import java.util.Optional;

/**
 * The positions that one party reports to another at one time, under the clause on shared
 * positions. A batch identifies each aircraft only by its flight, and is never recorded.
 */
public record PositionBatch(Status status, List<Report> reports) {
  public static final int REPORTS_MAX = 128;

  /** The size of an encoded report, in bytes, unless it has extreme values. */
  public static final int REPORT_BYTES = 48;

  public static final int AGE_MAX_MS = 600_000;

  /** The unit of latitude and longitude, which is about a metre. */
  public static final long COORDINATE_UNIT_NANODEGREES = 10_000;

  /** Whether a batch contains every position that its sender should send. */
  public enum Status implements Coded {
    COMPLETE(0),
    /** Positions were omitted, because the link or the batch has no room for them. */
    TRUNCATED(1),
    /** The sender's supervisor has stopped the sending. */
    WITHHELD(2);

    private final int code;

    Status(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  /**
   * The position of one flight's aircraft. A height, track, speed or vertical rate that is out of
   * range is discarded, so that the position can still be sent.
   *
   * @param ageMs the age of the position when the batch was signed
   * @param lat the latitude in units of {@link #COORDINATE_UNIT_NANODEGREES}
   * @param trackDecidegrees the ground track in tenths of a degree from true north
   */
  public record Report(
      EntityId flight,
      int ageMs,
      int lat,
      int lng,
      Optional<Integer> pressureFt,
      Optional<Integer> geometricFt,
      Optional<Integer> trackDecidegrees,
      Optional<Integer> speedKnots,
      Optional<Integer> climbFpm) {
    private static final int HEIGHT_MIN_FT = -2_000;
    private static final int HEIGHT_MAX_FT = 100_000;
    private static final int TRACK_MAX = 3_599;
    private static final int SPEED_MAX_KNOTS = 5_000;
    private static final int CLIMB_MAX_FPM = 60_000;
    private static final Codec<Optional<Integer>> HEIGHT =
        Codec.small(HEIGHT_MIN_FT, HEIGHT_MAX_FT).nullable();

    private static final Codec<Report> CODEC =
        RecordCodec.of(
                key(0, "entity", Codecs.ENTITY_ID, Report::flight),
                key(1, "ageMs", Codec.small(0, AGE_MAX_MS), Report::ageMs),
                key(2, "lat", Codec.small(-9_000_000, 9_000_000), Report::lat),
                key(3, "lng", Codec.small(-18_000_000, 18_000_000), Report::lng),
                key(4, "pressureFt", HEIGHT, Report::pressureFt),
                key(5, "geometricFt", HEIGHT, Report::geometricFt),
                key(
                    6,
                    "trackDecidegrees",
                    Codec.small(0, TRACK_MAX).nullable(),
                    Report::trackDecidegrees),
                key(
                    7,
                    "speedKnots",
                    Codec.small(0, SPEED_MAX_KNOTS).nullable(),
                    Report::speedKnots),
                key(
                    8,
                    "climbFpm",
                    Codec.small(-CLIMB_MAX_FPM, CLIMB_MAX_FPM).nullable(),
                    Report::climbFpm),
                Report::new)
            .inArray();

    public Report {
      pressureFt = within(pressureFt, HEIGHT_MIN_FT, HEIGHT_MAX_FT);
      geometricFt = within(geometricFt, HEIGHT_MIN_FT, HEIGHT_MAX_FT);
      trackDecidegrees = within(trackDecidegrees, 0, TRACK_MAX);
      speedKnots = within(speedKnots, 0, SPEED_MAX_KNOTS);
      climbFpm = within(climbFpm, -CLIMB_MAX_FPM, CLIMB_MAX_FPM);
    }

    private static Optional<Integer> within(Optional<Integer> value, int min, int max) {
      return value.filter(each -> each >= min && each <= max);
    }

    public Position position() {
      return new Position(lat * COORDINATE_UNIT_NANODEGREES, lng * COORDINATE_UNIT_NANODEGREES);
    }
  }

  public static final RecordCodec<PositionBatch> CODEC =
      RecordCodec.of(
          key(1, "status", Codecs.byNumericCode(Status.values()), PositionBatch::status),
          key(2, "reports", Report.CODEC.list(0, REPORTS_MAX), PositionBatch::reports),
          PositionBatch::new);

  public PositionBatch {
    reports = List.copyOf(reports);
  }
}
