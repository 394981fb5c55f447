package hotline.node.service.change;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.SortieText;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.flight.ChangeOfPlan;
import hotline.flight.CoarseVolumes;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.TermsDefaults;
import hotline.node.service.change.ChangePilot.Point;
import hotline.node.service.sortie.SortieSteps;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Changes random sorties in flight, and lets a {@link ChangePilot} fly each change in every way
 * that the manual permits. The aircraft must always be inside the amended flight.
 */
@GateTest
class ChangeContainmentTest {
  private static final long SECOND_US = 1_000_000;
  private static final long NM_MM = 1_852_000;
  private static final long START_US = 1_800_000_000 * SECOND_US;
  private static final int PILOTS = 12;
  private static final SortieBuilder.Clauses TERMS =
      new SortieBuilder.Clauses(
          TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS);

  private static final BandReader BANDS =
      new BandReader(
          new InputReader(START_US, List.of(), 3_000),
          new EarthSurface() {
            @Override
            public SeaLevel seaLevel(Footprint footprint) {
              return new SeaLevel(0, 0);
            }

            @Override
            public Ground ground(Footprint footprint) {
              return new Ground(0, 0, 0);
            }
          },
          200);

  private record Amended(Sortie next, List<ExactVolume> volumes) {}

  static LongStream seeds() {
    return Suite.selectSeeds(40, 400);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyPermittedTurnClimbAndDescentStaysInside(long seed) {
    var random = new Random(7_919 * seed);
    int knots = random.nextInt(100, 520);
    int rate = 500 * random.nextInt(2, 11);
    int feet = 1_000 * random.nextInt(6, 16);
    int radiusNm = random.nextInt(3, 16);
    Position base = Position.ofDegrees(random.nextInt(-65, 65), random.nextInt(-179, 180));
    int climbS = 90 + 60 * (feet + 3_000) / rate;
    int outS = climbS + random.nextInt(200, 500);
    Position stay = base.toward(random.nextInt(360_000), knots * NM_MM * outS / 3_600);
    Position corner = stay.toward(random.nextInt(360_000), random.nextLong(20, 60) * NM_MM);
    boolean hasCorner = random.nextBoolean();
    Sortie sortie =
        sortie(
            "%s [take off 0 ft, %d kt, rate %d ft/min] to %s [FL%03d, stay 40 min, %d NM] to %s %s [land 0 ft]"
                .formatted(
                    text(base),
                    knots,
                    rate,
                    text(stay),
                    feet / 100,
                    radiusNm,
                    hasCorner ? text(corner) + " to" : "",
                    text(base)));
    boolean isInStay = random.nextBoolean();
    int atS = isInStay ? outS + 600 : random.nextInt(climbS, outS - 100);
    FlightChange change =
        List.of(
                FlightChange.RETURN,
                FlightChange.DIVERT,
                FlightChange.DIVERT,
                FlightChange.LEVEL,
                FlightChange.LEAVE)
            .get(random.nextInt(isInStay ? 5 : 4));
    boolean hasLevel =
        change == FlightChange.LEVEL || (change == FlightChange.DIVERT && random.nextBoolean());
    int nextFeet =
        feet + (hasLevel ? 1_000 * random.nextInt(1, 5) * (random.nextBoolean() ? 1 : -1) : 0);
    Position planned =
        isInStay
            ? stay
            : base.toward(base.initialBearingMillidegrees(stay), knots * NM_MM * atS / 3_600);
    Position field =
        planned.toward(random.nextInt(360_000), random.nextLong(3 * NM_MM, 90 * NM_MM));
    var request =
        new ChangeInFlight(
            "",
            change,
            hasLevel ? "FL%03d".formatted(nextFeet / 100) : null,
            true,
            null,
            text(field));
    boolean isTracked = random.nextBoolean();
    int room = random.nextInt(4) == 0 ? random.nextInt(1, 8) : 256;

    for (int i = 0; i < PILOTS; i++) {
      var pilot = new ChangePilot(random, knots, rate);
      List<Point> before = isInStay ? pilot.orbit(stay, radiusNm) : pilot.cruise(base, stay, atS);
      Point now = before.getFirst();
      var sighting =
          new ChangeOfPlan.Sighting(
              now.position(), feet, 0, knots, (int) now.millidegrees(), isInStay, 0);
      Amended amended = amend(sortie, request, atS, isTracked ? sighting : null, room);
      List<Position> ahead =
          switch (change) {
            case DIVERT -> List.of(field);
            case LEAVE -> hasCorner ? List.of(corner, base) : List.of(base);
            case RETURN -> List.of(base);
            default -> isInStay ? List.of() : List.of(stay);
          };
      List<Point> path =
          pilot.proceed(
              before, ahead, isInStay, change == FlightChange.LEVEL ? 0 : holdS(amended.next));
      double[] levels =
          pilot.levels(before.size(), path.size(), feet, nextFeet, change != FlightChange.LEVEL);
      for (int second = 0; second < path.size(); second += 3) {
        assertThat(
                contain(amended.volumes, path.get(second).position(), levels[second], atS + second))
            .as(
                "%s at %d s of %s, tracked %b, room %d: %s is outside at %d of %d s, at %.0f ft",
                request,
                atS,
                sortie.text(),
                isTracked,
                room,
                pilot,
                second,
                path.size(),
                levels[second])
            .isTrue();
      }
    }
  }

  /** A fighter at 420 kt leaves a stay of 5 NM for its base, which is 22 NM away. */
  @Test
  void shortFlightHomeTakesNeitherALargeBlockNorTheStayAfterItsLanding() {
    Position base = Position.ofDegrees(35, 40);
    Position stay = base.toward(180_000, 22 * NM_MM);
    Sortie sortie =
        sortie(
            "%s [take off 0 ft, 420 kt, rate 5000 ft/min] to %s [FL140-150, stay 7 min, 5 NM] to %s [FL140, land 0 ft]"
                .formatted(text(base), text(stay), text(base)));
    var sighting =
        new ChangeOfPlan.Sighting(stay.toward(90_000, 3 * NM_MM), 14_000, 0, 420, 0, true, 0);

    Amended amended =
        amend(sortie, new ChangeInFlight("", FlightChange.RETURN), 340, sighting, 256);

    int landingS = (int) ((amended.next.endUs() - START_US) / SECOND_US);
    assertThat(contain(amended.volumes, stay.toward(90_000, 15 * NM_MM), 14_000, 430)).isTrue();
    assertThat(contain(amended.volumes, stay.toward(90_000, 19 * NM_MM), 14_000, 430)).isFalse();
    assertThat(contain(amended.volumes, base.toward(90_000, 10 * NM_MM), 14_000, 600)).isFalse();
    assertThat(contain(amended.volumes, stay, 14_000, landingS + 300)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void turnBackFromAStraightLegHasTheBlockOfACornerOnlyWithoutATrack(boolean isTracked) {
    Position base = Position.ofDegrees(35, 40);
    Position now = base.toward(0, 70 * NM_MM);
    Sortie sortie =
        sortie(
            "%s [take off 0 ft, 420 kt, rate 5000 ft/min] to %s [FL140] to %s [land 0 ft]"
                .formatted(text(base), text(base.toward(0, 140 * NM_MM)), text(base)));
    var sighting = isTracked ? new ChangeOfPlan.Sighting(now, 14_000, 0, 420, 0, false, 0) : null;

    Amended amended =
        amend(sortie, new ChangeInFlight("", FlightChange.RETURN), 600, sighting, 256);

    assertThat(contain(amended.volumes, now.toward(90_000, 11 * NM_MM), 14_000, 750)).isTrue();
    assertThat(contain(amended.volumes, now.toward(90_000, 22 * NM_MM), 14_000, 750))
        .isEqualTo(!isTracked);
  }

  @Test
  void sortieAtTheLimitOfVolumesGetsLongerPieces() {
    Position base = Position.ofDegrees(35, 40);
    Sortie sortie =
        SortieSteps.read(
            SortieText.parse(
                List.of(text(base) + " [FL100, 100 kt] to " + text(base.toward(0, 845 * NM_MM)))),
            START_US,
            BANDS,
            TERMS);

    assertThat(sortie.volumes()).hasSize(127);
  }

  private static String text(Position position) {
    return TypedPosition.write(position);
  }

  private static Sortie sortie(String text) {
    return SortieSteps.read(SortieText.parse(List.of(text)), START_US, BANDS, TERMS);
  }

  private static Amended amend(
      Sortie sortie,
      ChangeInFlight request,
      int atS,
      ChangeOfPlan.@Nullable Sighting sighting,
      int room) {
    long nowUs = START_US + atS * SECOND_US;
    SortieChange.Result changed =
        new SortieChange(request, sortie, 0, nowUs, nowUs, BANDS, TERMS).apply(false, false);
    long marginFeet = TERMS.separation().datumMarginFt();
    var moment = new ChangeOfPlan(changed.flown().volumes(), sighting, nowUs, nowUs, marginFeet);
    List<ExactVolume> way = CoarseVolumes.atMost(room, changed.way(moment, List.of()), marginFeet);
    assertThat(way).hasSizeLessThanOrEqualTo(room);
    List<ExactVolume> all = new ArrayList<>(way);
    all.addAll(changed.legs(moment).volumes());
    return new Amended(changed.next(), all);
  }

  /** Returns for how long a sortie holds over its landing place in order to lose height. */
  private static int holdS(Sortie sortie) {
    Sortie.Leg last = sortie.legs().get(sortie.legs().size() - 2);
    return last.isStay() ? (int) ((last.endUs() - last.startUs()) / SECOND_US) : 0;
  }

  /** The atmosphere is the standard one, and sea level is at the ellipsoid. */
  private static boolean contain(
      List<ExactVolume> volumes, Position position, double feet, int second) {
    long us = START_US + second * SECOND_US;
    return volumes.stream()
        .map(ExactVolume::volume)
        .filter(it -> it.times().startUs() <= us && us <= it.times().endUs())
        .filter(it -> {
          double height = it.heights().datum() == Datum.W84 ? feet * 304.8 : feet;
          return it.heights().floor() <= height && height <= it.heights().ceiling();
        })
        .anyMatch(it -> it.footprint().contains(position));
  }
}
