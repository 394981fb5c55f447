package hotline.bench.planning;

import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.InputReader;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.flight.SortieBuilder.Level;
import hotline.line.terms.TermsDefaults;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws one day of sorties over Switzerland, under the default terms and on flat land at 1,500 ft.
 *
 * <p>Each party has one base, 60 NM from the other's, and its take-offs follow at random, three an
 * hour for twelve hours. A sortie flies at 250 to 350 kt to a random point of the area at least 40
 * NM from its base, orbits within 10 NM of it for 20 to 120 minutes, and returns. The levels of the
 * two transits and the orbit are drawn independently from FL100 to FL250, and those of the transits
 * suit their direction.
 */
final class DrawnSorties {
  static final long DAY_START_US = Instant.parse("2027-03-04T06:00:00Z").toEpochMilli() * 1_000;

  static final EarthSurface FLAT_LAND =
      new EarthSurface() {
        @Override
        public SeaLevel seaLevel(Footprint footprint) {
          return new SeaLevel(0, 0);
        }

        @Override
        public Ground ground(Footprint footprint) {
          return new Ground(457_200, 457_200, 0);
        }
      };

  private static final long NM = 1_852_000;
  private static final long MINUTE_US = 60_000_000;
  private static final Position WEST_BASE = Position.ofDegrees(46.9, 7.4);
  private static final List<Position> BASES = List.of(WEST_BASE, WEST_BASE.toward(80_000, 60 * NM));

  private DrawnSorties() {}

  /** Returns the sorties of party 0 or 1. The same seed gives the same sorties with any options. */
  static List<Sortie> draw(long seed, int party, SortieBuilder.Options options) {
    var random = new SplittableRandom(2 * seed + party);
    List<Sortie> sorties = new ArrayList<>();
    for (double minute = 20 * random.nextExponential();
        minute < 12 * 60;
        minute += 20 * random.nextExponential()) {
      sorties.add(
          drawOne(random, BASES.get(party), DAY_START_US + ((long) minute) * MINUTE_US, options));
    }
    return sorties;
  }

  private static Sortie drawOne(
      SplittableRandom random, Position base, long takeOffUs, SortieBuilder.Options options) {
    Position orbit;
    do {
      orbit = Position.ofDegrees(random.nextDouble(45.8, 47.8), random.nextDouble(6, 10.5));
    } while (orbit.distanceMm(base) < 40 * NM);
    boolean leavesEastward = orbit.lngNanodegrees() > base.lngNanodegrees();
    double knots = random.nextInt(250, 351);
    return new SortieBuilder(
            new BandReader(
                new InputReader(DAY_START_US, List.of(), TermsDefaults.SEPARATION.datumMarginFt()),
                FLAT_LAND,
                200),
            new SortieBuilder.Clauses(
                TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS),
            options,
            base,
            takeOffUs)
        .ground(0, 0, null)
        .flyTo(1, orbit, cruisingLevel(random, leavesEastward), knots)
        .stay(
            2,
            random.nextLong(20, 121) * MINUTE_US,
            10 * NM,
            Level.of("FL" + 10 * random.nextInt(10, 26)))
        .flyTo(3, base, cruisingLevel(random, !leavesEastward), knots)
        .ground(3, 0, null)
        .build("");
  }

  private static Level cruisingLevel(SplittableRandom random, boolean isEastward) {
    return Level.of("FL" + ((isEastward ? 110 : 100) + 20 * random.nextInt(8)));
  }
}
