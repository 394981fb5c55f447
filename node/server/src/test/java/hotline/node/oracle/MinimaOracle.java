package hotline.node.oracle;

import static java.util.Objects.requireNonNull;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.planning.Conflict;
import hotline.line.planning.FlightPathConverter;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.line.terms.ZoneLevels;
import hotline.line.terms.ZoneMinima;
import hotline.safetynet.picture.TermsMinima;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import net.sf.geographiclib.Geodesic;
import net.sf.geographiclib.GeodesicData;

/**
 * Flies pairs of random flights among random zones and around FL410, and compares what happens with
 * what the conflict check and the live watch make of them. It computes positions, distances and the
 * minima at each position with its own code.
 */
public final class MinimaOracle {
  private static final long NM_MM = 1_852_000;
  private static final long START_US = 1_900_000_000_000_000L;
  private static final int DURATION_S = 240;
  private static final int PAIRS_PER_SEED = 40;

  /** The buffer in time under the default terms. */
  private static final int OFFSET_MAX_S = 30;

  private final Terms baseTerms;
  private final List<String> violations = new ArrayList<>();
  private final SortedSet<String> situations = new TreeSet<>();

  /** An aircraft that flies straight. With a speed of zero, it stays somewhere in a small block. */
  private record Aircraft(
      double lat, double lng, double course, double speedMps, long feet, long climbFt) {
    Position at(double seconds) {
      GeodesicData at = Geodesic.WGS84.Direct(lat, lng, course, speedMps * seconds);
      return Position.ofDegrees(at.lat2, at.lon2);
    }

    double feetAt(double seconds) {
      return (double) feet + (double) climbFt * seconds / DURATION_S;
    }
  }

  /** Where an aircraft is at one instant, and the minima there. */
  private record Sample(Position position, double feet, long horizontalMm, long verticalFt) {}

  /** Creates an oracle for a line that has the default minima and buffers. */
  public MinimaOracle(Terms baseTerms) {
    this.baseTerms = baseTerms;
  }

  /** Returns a description of each violation, beginning with its kind. */
  public List<String> violations() {
    return List.copyOf(violations);
  }

  /** Returns the kinds of situation that have occurred. */
  public SortedSet<String> situations() {
    return new TreeSet<>(situations);
  }

  /** Checks the flights of one seed. */
  public void check(long seed) {
    Chance chance = Chance.of(seed);
    double lat = (double) chance.between(-60, 60);
    double lng = (double) chance.between(-179, 180);
    List<Zone> zones = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      Position centre = randomAircraft(chance, lat, lng).at(0);
      var minima =
          new ZoneMinima(
              NM_MM * chance.pick(List.of(1, 3, 10)), chance.pick(List.of(500, 1_000, 3_000)));
      zones.add(
          new Zone(
              "z" + i,
              "Zone " + i,
              Cells.covering(new Circle(centre, NM_MM * chance.between(2, 12)), 12, 32),
              List.of(centre, centre.toward(90_000, NM_MM), centre.toward(0, NM_MM)),
              minima));
    }
    checkPairs(chance, lat, lng, zones, "seed " + seed);
    checkPairs(
        chance,
        lat,
        lng,
        zones.stream().map(zone -> withRandomLevels(zone, chance)).toList(),
        "seed " + seed + " with levels");
  }

  private void checkPairs(Chance chance, double lat, double lng, List<Zone> zones, String name) {
    Terms terms = baseTerms.toDraft().set(Zone.CLAUSE, zones).build();
    for (int pair = 0; pair < PAIRS_PER_SEED; pair++) {
      Aircraft a = randomAircraft(chance, lat, lng);
      Aircraft b = randomAircraft(chance, lat, lng);
      checkPair(a, b, terms, name + ", " + a + " and " + b);
    }
  }

  /** Gives a zone's minima a floor, a ceiling or both, among the levels of the aircraft. */
  private static Zone withRandomLevels(Zone zone, Chance chance) {
    ZoneMinima own = requireNonNull(zone.minima());
    long floorFt = 500 * chance.between(77, 84);
    long omitted = chance.between(0, 3);
    var levels =
        new ZoneLevels(
            Optional.of(floorFt).filter(_ -> omitted != 1),
            Optional.of(floorFt + 500 * chance.between(1, 5)).filter(_ -> omitted != 2));
    return new Zone(
        zone.zone(),
        zone.title(),
        zone.cells(),
        zone.outline(),
        new ZoneMinima(own.horizontalMm(), own.verticalFt(), levels));
  }

  private static Aircraft randomAircraft(Chance chance, double lat, double lng) {
    GeodesicData at =
        Geodesic.WGS84.Direct(lat, lng, 360 * chance.fraction(), 16_000 * chance.fraction());
    boolean isBlock = chance.oneIn(2);
    return new Aircraft(
        at.lat2,
        at.lon2,
        360 * chance.fraction(),
        isBlock ? 0 : (double) chance.between(40, 230),
        500 * chance.between(79, 85),
        isBlock || !chance.oneIn(3) ? 0 : 500 * chance.between(-4, 4));
  }

  private void checkPair(Aircraft a, Aircraft b, Terms terms, String description) {
    Optional<Conflict> conflict = findConflict(a, b, terms);
    if (conflict.isPresent() != findConflict(b, a, terms).isPresent()) {
      violations.add("one screen only: " + description);
    }
    List<Sample> first = fly(a, terms, description);
    List<Sample> second = fly(b, terms, description);
    if (comeWithinMinima(first, second, 0) && conflict.isEmpty()) {
      violations.add("missed conflict: " + description);
    }
    conflict.ifPresent(found -> {
      var applied = requireNonNull(found.minima());
      situations.add(
          applied.aboveFl410() ? "above FL410" : applied.zones().isEmpty() ? "general" : "zone");
      if (found.marginsOnly()) {
        situations.add("margins");
        if (comeWithinMinima(first, second, OFFSET_MAX_S)) {
          violations.add("not only margins: " + description);
        }
      }
    });
    if (a.speedMps() == 0
        && b.speedMps() == 0
        && conflict.isEmpty()
        && distanceMm(first.getFirst(), second.getFirst()) < 5 * NM_MM
        && Math.abs(a.feet() - b.feet()) < 1_000) {
      situations.add("clear under smaller minima");
    }
  }

  private static Optional<Conflict> findConflict(Aircraft own, Aircraft other, Terms terms) {
    List<ExactVolume> ownVolumes = declare(own);
    // A node knows only the volumes that enter the surroundings of its flight.
    Extents surroundings =
        Extents.enclosingWithMinima(ownVolumes, terms.minima(), terms.granularity());
    List<ExactVolume> disclosed =
        declare(other).stream().filter(each -> surroundings.intersects(each, 0)).toList();
    return disclosed.isEmpty()
        ? Optional.empty()
        : KnownVolumes.of(List.of(new NoticeVolumes(notice(2), disclosed)), terms)
            .conflictsOf(new NoticeVolumes(notice(1), ownVolumes))
            .stream()
            .findFirst();
  }

  private static NoticeRef notice(int number) {
    byte[] id = new byte[EntityId.LENGTH_BYTES];
    Arrays.fill(id, (byte) number);
    return new NoticeRef(new EntityId(id), 1);
  }

  private static List<ExactVolume> declare(Aircraft aircraft) {
    long endUs = START_US + DURATION_S * 1_000_000L;
    if (aircraft.speedMps() == 0) {
      var heights = new HeightBand(Datum.STANDARD_PRESSURE, aircraft.feet() - 100, aircraft.feet());
      var volume =
          new Volume(
              new Circle(aircraft.at(0), 1_500_000),
              heights,
              new TimeInterval(START_US, endUs + 1));
      return List.of(new ExactVolume(volume, null));
    }
    var path =
        new FlightPath(
            List.of(
                new PathPoint(START_US, aircraft.at(0), aircraft.feet()),
                new PathPoint(
                    endUs, aircraft.at(DURATION_S), aircraft.feet() + aircraft.climbFt())),
            Datum.STANDARD_PRESSURE);
    var result =
        FlightPathConverter.toVolumes(
            path, TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS);
    return ((FlightPathConverter.Result.Volumes) result).volumes();
  }

  /** Returns a sample for every five seconds, and compares its minima with those of the watch. */
  private List<Sample> fly(Aircraft aircraft, Terms terms, String description) {
    TermsMinima watch = TermsMinima.of(Optional.of(terms), 0);
    List<Sample> samples = new ArrayList<>();
    for (int second = 0; second <= DURATION_S; second += 5) {
      // An aircraft in a block circles along its edge.
      Position position =
          aircraft.speedMps() == 0
              ? aircraft.at(0).toward(second * 7_000L % 360_000, 1_490_000)
              : aircraft.at(second);
      double feet = Math.ceil(aircraft.feetAt(second));
      long horizontalMm = 0;
      long verticalFt = 0;
      for (Zone zone : terms.zones()) {
        if (zone.cells().contains(position)) {
          ZoneMinima own = requireNonNull(zone.minima());
          ZoneLevels levels = own.levels();
          if (levels != null) {
            boolean isBelow = feet < (double) levels.floorFt().orElse(0L);
            boolean isAbove = feet > (double) levels.ceilingFt().orElse(100_000L);
            situations.add(
                isBelow ? "below a floor" : isAbove ? "above a ceiling" : "within levels");
            if (isBelow || isAbove) {
              continue;
            }
          }
          horizontalMm = Math.max(horizontalMm, own.horizontalMm());
          verticalFt = Math.max(verticalFt, own.verticalFt());
        }
      }
      var sample =
          new Sample(
              position,
              feet,
              horizontalMm == 0 ? 5 * NM_MM : horizontalMm,
              Math.max(verticalFt == 0 ? 1_000 : verticalFt, feet > 41_000 ? 2_000 : 0));
      if (!watch
          .at(position, (int) feet)
          .equals(new Minima(sample.horizontalMm(), sample.verticalFt()))) {
        violations.add("other minima in the watch: " + description);
      }
      samples.add(sample);
    }
    return samples;
  }

  private static boolean comeWithinMinima(List<Sample> first, List<Sample> second, int offsetMaxS) {
    for (int i = 0; i < first.size(); i++) {
      for (int j = Math.max(0, i - offsetMaxS / 5);
          j < second.size() && j <= i + offsetMaxS / 5;
          j++) {
        Sample a = first.get(i);
        Sample b = second.get(j);
        // The allowances cover the rounding of heights and positions in the declared paths.
        if (Math.abs(a.feet() - b.feet()) < (double) Math.max(a.verticalFt(), b.verticalFt()) - 2
            && distanceMm(a, b) < (double) Math.max(a.horizontalMm(), b.horizontalMm()) - 1_000) {
          return true;
        }
      }
    }
    return false;
  }

  private static double distanceMm(Sample a, Sample b) {
    return 1000
        * Geodesic.WGS84.Inverse(
                a.position().latNanodegrees() / 1e9,
                a.position().lngNanodegrees() / 1e9,
                b.position().latNanodegrees() / 1e9,
                b.position().lngNanodegrees() / 1e9)
            .s12;
  }
}
