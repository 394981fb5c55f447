package hotline.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.InputReader;
import hotline.flight.SortieBuilder.Level;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import hotline.testkit.Chance;
import hotline.testkit.Suite;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Flies sorties with a pilot who shares no code with them, and checks their volumes and moves. */
class SortieTest {
  private static final long SECOND_US = 1_000_000;
  private static final long MINUTE_US = 60 * SECOND_US;
  private static final long NM = 1_852_000;
  private static final long START_US = 1_800_000_000 * SECOND_US;
  private static final Position BASE = Position.ofDegrees(46.84, 6.91);

  private static final EarthSurface FLAT_LAND =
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

  /** A flight to a stay and back, from a base at 1,500 ft. Levels are in feet. */
  private record Plan(
      long bearing,
      long lengthNm,
      long knots,
      long rate,
      long out,
      long orbit,
      long back,
      long stayMinutes) {
    static Plan draw(Chance chance) {
      return new Plan(
          chance.between(0, 359_999),
          chance.between(130, 220),
          chance.between(150, 260),
          chance.between(15, 30) * 100,
          chance.between(10, 25) * 1_000,
          chance.between(10, 25) * 1_000,
          chance.between(10, 25) * 1_000,
          chance.between(20, 120));
    }

    Plan raised(long feet) {
      return new Plan(
          bearing, lengthNm, knots, rate, out + feet, orbit + feet, back + feet, stayMinutes);
    }

    Sortie build(boolean hasOneBand) {
      return builder(rate, hasOneBand)
          .ground(0, 0, null)
          .flyTo(1, BASE.toward(bearing, lengthNm * NM), level(out), (double) knots)
          .stay(2, stayMinutes * MINUTE_US, 10 * NM, level(orbit))
          .flyTo(3, BASE, level(back), (double) knots)
          .ground(3, 0, null)
          .build("");
    }
  }

  private static final Plan TYPICAL = new Plan(90_000, 150, 300, 2_000, 22_000, 19_000, 21_000, 40);

  private static SortieBuilder builder(long rate, boolean hasOneBand) {
    return new SortieBuilder(
        new BandReader(new InputReader(START_US, List.of(), 3_000), FLAT_LAND, 200),
        new SortieBuilder.Clauses(
            TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS),
        new SortieBuilder.Options(rate, Tolerances.NONE, hasOneBand),
        BASE,
        START_US);
  }

  private static Level level(long feet) {
    return Level.of("FL" + feet / 100);
  }

  static LongStream seeds() {
    return Suite.selectSeeds(6, 200);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void volumesAndBlocksContainTheAircraftAtAnyPermittedRateBeforeAndAfterAMove(long seed) {
    Chance chance = Chance.of(seed);
    Plan plan = Plan.draw(chance);
    FlownRoute route = FlownRoute.of(plan.build(chance.oneIn(3)));
    var move = new Displacement(chance.between(-4, 4) * 1_000, chance.between(-20, 20) * MINUTE_US);

    for (FlightAirspace flight :
        List.of(FlightAirspace.exact(route), FlightAirspace.broad(route))) {
      fly(plan, START_US, flight.declared(), chance);
      fly(
          plan.raised(move.feet()),
          START_US + move.us(),
          flight.moved(move).orElseThrow().declared(),
          chance);
    }
  }

  /** A climb or descent, with its start in seconds after the take-off and its rate in ft/s. */
  private record Manoeuvre(double startS, double feet, double rate) {
    double after(double s) {
      return Math.signum(feet) * Math.clamp((s - startS) * rate, 0, Math.abs(feet));
    }
  }

  private static void fly(Plan plan, long startUs, List<ExactVolume> volumes, Chance chance) {
    double legS = 3_600.0 * (double) plan.lengthNm() / (double) plan.knots();
    double edgeS = 3_600.0 * 10 / (double) plan.knots();
    double leavesS = legS + 60.0 * (double) plan.stayMinutes();
    // The weather changes the pressure altitude of the base.
    double ground = 1_500.0 + (double) chance.between(-2_500, 2_500);
    List<Manoeuvre> manoeuvres =
        List.of(
            settingOut(0, (double) plan.out() - ground, plan, chance),
            arriving(legS - edgeS, (double) (plan.orbit() - plan.out()), plan, chance),
            settingOut(
                leavesS + edgeS * chance.fraction(),
                (double) (plan.back() - plan.orbit()),
                plan,
                chance),
            arriving(leavesS + legS, ground - (double) plan.back(), plan, chance));
    long lateUs = chance.between(-28, 28) * SECOND_US;
    Position centre = BASE.toward(plan.bearing(), plan.lengthNm() * NM);
    for (int s = 0; s < leavesS + legS; s += 15) {
      double share = s < legS ? s / legS : 1 - (s - leavesS) / legS;
      Position at =
          s >= legS && s <= leavesS
              ? centre.toward(chance.between(0, 359_999), chance.between(0, 10 * NM - 1_000))
              : BASE.toward(plan.bearing(), Math.round(share * (double) (plan.lengthNm() * NM)));
      double seconds = s;
      long feet =
          Math.round(ground + manoeuvres.stream().mapToDouble(each -> each.after(seconds)).sum());
      long atUs = startUs + s * SECOND_US + lateUs;
      assertThat(volumes.stream().anyMatch(each -> holds(each, at, feet, atUs)))
          .as("%s at %d ft after %d s", plan, feet, s)
          .isTrue();
    }
  }

  private static double drawRate(Plan plan, Chance chance) {
    return (double) plan.rate() / 60 * (chance.oneIn(2) ? 1 : 1 + 5 * chance.fraction());
  }

  private static Manoeuvre settingOut(double atS, double feet, Plan plan, Chance chance) {
    return new Manoeuvre(atS + 59 * chance.fraction(), feet, drawRate(plan, chance));
  }

  private static Manoeuvre arriving(double byS, double feet, Plan plan, Chance chance) {
    double rate = drawRate(plan, chance);
    double earliestS = byS - 60 * Math.abs(feet) / (double) plan.rate() - 59;
    return new Manoeuvre(
        earliestS + chance.fraction() * (byS - Math.abs(feet) / rate - earliestS), feet, rate);
  }

  private static boolean holds(ExactVolume exact, Position at, long feet, long atUs) {
    Volume volume = exact.volume();
    return volume.times().startUs() <= atUs
        && atUs < volume.times().endUs()
        && (exact.path() == null
            ? volume.heights().floor() <= feet && feet <= volume.heights().ceiling()
            : exact.path().points().getFirst().height() == feet)
        && volume.footprint().contains(at);
  }

  @Test
  void levelLegsArePathsAndAStayIsOneBlock() {
    List<ExactVolume> volumes = TYPICAL.build(false).volumes();

    assertThat(pathLevelsOf(volumes)).containsExactly(22_000L, 21_000L);
    assertThat(volumes)
        .filteredOn(each ->
            each.volume().footprint() instanceof Circle circle && circle.radiusMm() == 10 * NM)
        .singleElement()
        .extracting(each -> each.volume().times())
        .as(
            "the stay begins and ends when the aircraft passes its edge, two minutes from the centre")
        .isEqualTo(new TimeInterval(START_US + 1_650 * SECOND_US, START_US + 4_350 * SECOND_US));
  }

  private static List<Long> pathLevelsOf(List<ExactVolume> volumes) {
    return volumes.stream()
        .flatMap(each -> Stream.ofNullable(each.path()))
        .map(path -> path.points().getFirst().height())
        .distinct()
        .toList();
  }

  @Test
  void moveLeavesTheGroundAndTheFlownLegsWhereTheyAre() {
    FlightAirspace flight = FlightAirspace.exact(FlownRoute.of(TYPICAL.build(false)));
    var up = new Displacement(2_000, 0);

    assertThat(flight.moved(up).orElseThrow().declared())
        .isEqualTo(TYPICAL.raised(2_000).build(false).volumes());
    assertThat(pathLevelsOf(flight.moved(up, START_US + 40 * MINUTE_US).orElseThrow().declared()))
        .containsExactly(22_000L, 23_000L);
  }

  @Test
  void onlyAChangeBetweenReferencesIsWidenedByTheDatumMargin() {
    Position east = BASE.toward(90_000, 40 * NM);
    List<ExactVolume> volumes =
        builder(1_000, false)
            .ground(0, 0, null)
            .flyTo(1, east, Level.of("5000 ft AMSL"), 120)
            .flyTo(2, BASE.toward(90_000, 120 * NM), level(12_000), 120)
            .build("")
            .volumes();

    Map<Boolean, List<HeightBand>> bandsByFirstLeg =
        volumes.stream()
            .map(ExactVolume::volume)
            .collect(
                Collectors.partitioningBy(
                    each -> each.times().endUs() < START_US + 21 * MINUTE_US,
                    Collectors.mapping(Volume::heights, Collectors.toList())));
    assertThat(bandsByFirstLeg.get(true))
        .allMatch(band ->
            band.datum() == Datum.W84 && band.floor() > 390_000 && band.ceiling() < 1_590_000);
    assertThat(Objects.requireNonNull(bandsByFirstLeg.get(false)).getFirst())
        .matches(band -> band.floor() > 1_790 && band.floor() <= 1_800 && band.ceiling() == 12_000);
  }

  @Test
  void legThatIsTooShortIsReportedAndItsClimbContinues() {
    Position near = BASE.toward(90_000, 10 * NM);
    Sortie sortie =
        builder(1_000, false)
            .ground(0, 0, null)
            .flyTo(1, near, level(22_000), 300)
            .flyTo(2, BASE.toward(90_000, 200 * NM), level(22_000), 300)
            .build("");

    assertThat(sortie.shortLegs()).extracting(each -> each.leg().row()).containsExactly(1);
    assertThat(sortie.volumes())
        .anyMatch(
            each -> holds(each, BASE.toward(90_000, 50 * NM), 11_500, START_US + 10 * MINUTE_US));
    assertThat(TYPICAL.build(false).shortLegs()).isEmpty();
  }

  @Test
  void sharpCornerGetsABlockThatContainsTheOvershoot() {
    Position corner = BASE.toward(90_000, 60 * NM);
    Sortie sortie =
        builder(1_000, false)
            .flyTo(1, corner, level(20_000), 360)
            .flyTo(2, BASE, level(20_000), 360)
            .build("");

    // At 360 kt and 25 degrees of bank, half a turn takes two minutes and is 8 NM wide.
    assertThat(sortie.volumes())
        .anyMatch(each -> holds(each, corner.toward(0, 8 * NM), 20_000, START_US + 12 * MINUTE_US));
  }

  @Test
  void squaresHaveTheirOwnLevelsUnlessOneBandIsChosen() {
    List<ExactVolume> blocks = FlightAirspace.broad(FlownRoute.of(TYPICAL.build(false))).declared();
    List<ExactVolume> oneBand = FlightAirspace.broad(FlownRoute.of(TYPICAL.build(true))).declared();

    assertThat(blocks.stream().map(each -> each.volume().times()).distinct()).hasSize(1);
    assertThat(blocks).anyMatch(each -> each.volume().heights().floor() >= 19_000);
    assertThat(oneBand.stream().map(each -> each.volume().heights()).distinct()).hasSize(1);
    assertThat(GridBlocks.designatorsOf(oneBand)).isEqualTo(GridBlocks.designatorsOf(blocks));
  }

  @Test
  void differentSortiesWithEqualBlocksHaveEqualBlocksAfterAMoveAndARetiming() {
    FlightAirspace one = FlightAirspace.broad(FlownRoute.of(TYPICAL.build(false)));
    FlightAirspace other =
        FlightAirspace.broad(
            FlownRoute.of(
                new Plan(90_050, 150, 301, 2_010, 22_000, 19_000, 21_000, 39).build(false)));
    var move = new Displacement(3_000, 2 * MINUTE_US);

    assertThat(other.flown()).isNotEqualTo(one.flown());
    assertThat(other.declared()).isEqualTo(one.declared());
    FlightAirspace moved = one.moved(move).orElseThrow();
    assertThat(moved.declared())
        .isNotEqualTo(one.declared())
        .isEqualTo(other.moved(move).orElseThrow().declared())
        .isEqualTo(one.withoutRoute().moved(move).orElseThrow().declared());
    assertThat(moved.retimed(20 * MINUTE_US).orElseThrow().declared())
        .map(each -> each.volume().heights())
        .isEqualTo(moved.declared().stream().map(each -> each.volume().heights()).toList());
  }
}
