package hotline.bench.planning;

import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedPosition;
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

  static final BandReader BANDS =
      new BandReader(
          new InputReader(
              DAY_START_US - 3_600_000_000L, List.of(), TermsDefaults.SEPARATION.datumMarginFt()),
          FLAT_LAND,
          200);
  static final SortieBuilder.Clauses CLAUSES =
      new SortieBuilder.Clauses(
          TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS);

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
    Level out = cruisingLevel(random, leavesEastward);
    long stayMinutes = random.nextLong(20, 121);
    Level stay = Level.of("FL" + 10 * random.nextInt(10, 26));
    Level back = cruisingLevel(random, !leavesEastward);
    // A plan that moves the stay rebuilds the sortie from its text.
    String text =
        "%1$s [take off, %3$d kt] to %2$s [%4$s] to %2$s [%5$s, stay %6$d min, 10 NM] to %1$s [%7$s, land]"
            .formatted(
                TypedPosition.write(base),
                TypedPosition.write(orbit),
                (long) knots,
                out.floor(),
                stay.floor(),
                stayMinutes,
                back.floor());
    return new SortieBuilder(BANDS, CLAUSES, options, base, takeOffUs)
        .ground(0, 0, null)
        .flyTo(1, orbit, out, knots)
        .stay(2, stayMinutes * MINUTE_US, 10 * NM, stay)
        .flyTo(3, base, back, knots)
        .ground(3, 0, null)
        .build(text);
  }

  private static Level cruisingLevel(SplittableRandom random, boolean isEastward) {
    return Level.of("FL" + ((isEastward ? 110 : 100) + 20 * random.nextInt(8)));
  }
}
