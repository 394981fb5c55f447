package hotline.line.disclosure;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.record.statement.LineId;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.List;

/** Generates random volumes close to one another, and random notice references and secrets. */
public final class RandomVolumes {
  /** The start of 2026 (UTC), in microseconds since the epoch. */
  public static final long START_OF_2026_US = 1_767_225_600_000_000L;

  private static final long SECOND_US = 1_000_000;

  private RandomVolumes() {}

  /**
   * Returns 1 to {@code maxCount} random volumes within about 60 km and ten minutes of one another.
   */
  public static List<ExactVolume> randomVolumes(Chance chance, int maxCount) {
    List<ExactVolume> volumes = new ArrayList<>();
    for (long i = chance.between(1, maxCount); i > 0; i--) {
      volumes.add(randomVolume(chance));
    }
    return volumes;
  }

  /**
   * Returns a random volume whose heights use a randomly chosen datum, either WGS 84 or standard
   * pressure.
   */
  public static ExactVolume randomVolume(Chance chance) {
    return randomVolume(chance, chance.oneIn(3) ? Datum.W84 : Datum.STANDARD_PRESSURE);
  }

  /** Returns a random volume whose heights are measured from the given vertical datum. */
  public static ExactVolume randomVolume(Chance chance, Datum datum) {
    List<PathPoint> points = new ArrayList<>();
    long timeUs = START_OF_2026_US + chance.between(0, 600) * SECOND_US;
    long latitudeNanodeg = 47_000_000_000L + chance.between(-300_000_000, 300_000_000);
    long longitudeNanodeg = 8_000_000_000L + chance.between(-400_000_000, 400_000_000);
    long heightUnitsPerFoot = datum == Datum.W84 ? 304 : 1;
    long height = (30_000 + chance.between(0, 60) * 100) * heightUnitsPerFoot;
    long lowest = height;
    long highest = height;
    for (long i = chance.between(2, 13); i > 0; i--) {
      points.add(new PathPoint(timeUs, new Position(latitudeNanodeg, longitudeNanodeg), height));
      lowest = Math.min(lowest, height);
      highest = Math.max(highest, height);
      timeUs += chance.between(1, 10_000_000);
      latitudeNanodeg += chance.between(-20_000_000, 20_000_000);
      longitudeNanodeg += chance.between(-20_000_000, 20_000_000);
      height += chance.between(-3, 3) * 25 * heightUnitsPerFoot;
    }
    FlightPath path = new FlightPath(points, datum);
    List<Position> positions = points.stream().map(PathPoint::position).distinct().toList();
    long radiusMm = chance.between(1_000_000, 10_000_000);
    Footprint footprint =
        chance.oneIn(3)
            ? new Circle(positions.getFirst(), radiusMm)
            : Outline.around(positions, radiusMm);
    Volume volume =
        new Volume(
            footprint,
            new HeightBand(
                datum, lowest - 500 * heightUnitsPerFoot, highest + 500 * heightUnitsPerFoot),
            new TimeInterval(path.times().startUs() - 30_000_000, path.times().endUs() + 1));
    return new ExactVolume(volume, chance.oneIn(4) ? null : path);
  }

  /** Returns a reference to a random version of a random notice. */
  public static NoticeRef randomNoticeRef(Chance chance) {
    return new NoticeRef(
        new EntityId(chance.bytes(EntityId.LENGTH_BYTES)),
        chance.between(1, NoticeRef.VERSION_MAX));
  }

  /**
   * Returns a random {@link CommitmentSubject}, which identifies a notice of the given party on a
   * random line.
   */
  public static CommitmentSubject randomCommitmentSubject(Chance chance, String party) {
    return new CommitmentSubject(
        LineId.of(chance.bytes(LineId.BYTES)), party, randomNoticeRef(chance));
  }

  public static DisclosureSecret randomDisclosureSecret(Chance chance) {
    return new DisclosureSecret(chance.bytes(DisclosureSecret.LENGTH_BYTES));
  }
}
