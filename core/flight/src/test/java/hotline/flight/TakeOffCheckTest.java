package hotline.flight;

import static hotline.line.terms.TermsDefaults.GRANULARITY;
import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.flight.Departure.Option;
import hotline.flight.KnownTraffic.Source;
import hotline.flight.TakeOffCheck.Answer;
import hotline.flight.TakeOffCheck.Outcome;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import hotline.planner.FlightVolume;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.OtherFlight;
import hotline.planner.OwnFlight;
import hotline.planner.PlanningProblem;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the answers of a take-off check. Places are in NM from where the equator meets 8.5° E. */
class TakeOffCheckTest {
  private static final long SECOND_US = 1_000_000;
  private static final long ZERO_US = 1_000 * GridBlocks.PERIOD_STEP_US;
  private static final MoveLimits LIMITS = new MoveLimits(500, 4_000, 60_000_000, 900_000_000);
  private static final int FLIGHT_S = 600;
  private static final NoticeRef SOUTH = refOf(1);

  /** The flight that is checked. It passes the origin five minutes after its take-off. */
  private static final Leg READY = new Leg(0, 0, 90, 15_000, 360);

  private final List<OwnFlight<NoticeRef>> own = new ArrayList<>();
  private final List<OtherFlight<NoticeRef>> others = new ArrayList<>();
  private final List<KnownTraffic.Entry> further = new ArrayList<>();
  private boolean isComplete = true;
  private Displacement offset = Displacement.NONE;
  private boolean isLevelLocked;
  private boolean isTimeLocked;

  /** A flight of ten minutes at 300 kt, which is at a place halfway through. */
  private record Leg(double x, double y, double degrees, long feet, long halfwayS) {
    double xAt(long second) {
      return x + Math.sin(Math.toRadians(degrees)) * (double) (second - halfwayS) / 12;
    }

    double yAt(long second) {
      return y + Math.cos(Math.toRadians(degrees)) * (double) (second - halfwayS) / 12;
    }

    long startS() {
      return halfwayS - FLIGHT_S / 2;
    }

    Leg moved(long seconds, long byFeet) {
      return new Leg(x, y, degrees, feet + byFeet, halfwayS + seconds);
    }

    /** Compares two aircraft second by second on a plane, without any code of the product. */
    boolean comesWithinMinimaOf(Leg other) {
      double minimumNm = (double) SEPARATION.horizontalMm() / 1_852_000;
      return Math.abs(feet - other.feet) < SEPARATION.verticalFt()
          && LongStream.rangeClosed(
                  Math.max(startS(), other.startS()), Math.min(startS(), other.startS()) + FLIGHT_S)
              .anyMatch(s -> Math.hypot(xAt(s) - other.xAt(s), yAt(s) - other.yAt(s)) < minimumNm);
    }

    FlightAirspace exact() {
      List<PathPoint> points =
          Stream.of(startS(), startS() + FLIGHT_S)
              .map(s ->
                  new PathPoint(us(s), Position.ofDegrees(yAt(s) / 60, 8.5 + xAt(s) / 60), feet))
              .toList();
      var result =
          FlightPathConverter.toVolumes(
              new FlightPath(points, Datum.STANDARD_PRESSURE),
              SEPARATION,
              TermsDefaults.PLANNING,
              TermsDefaults.LIMITS);
      return FlightAirspace.exact(((FlightPathConverter.Result.Volumes) result).volumes());
    }
  }

  @Test
  void flightKeepsItsTimeOnlyWhileHalfOfItsBufferRemains() {
    assertThat(now(READY.exact(), 70).amends()).isFalse();
    assertThat(now(READY.exact(), 80).takeOffUs()).isEqualTo(us(80));
    assertThat(now(READY.exact(), 80).airspace()).isEqualTo(READY.moved(20, 0).exact());
  }

  @Test
  void takeOffIsRetimedHoweverLateItIsButAtMostAnHourEarly() {
    assertThat(Departure.of(READY.exact(), us(60 + 7_200)).now(SEPARATION)).isPresent();
    assertThat(Departure.of(READY.exact(), us(60 - 3_600)).now(SEPARATION)).isPresent();
    assertThat(Departure.of(READY.exact(), us(60 - 3_601)).now(SEPARATION)).isEmpty();
  }

  @Test
  void flightThatIsClearAsDeclaredWaitsIfItIsLateIntoAConflict() {
    southFlies(new Leg(0, 0, 0, 15_000, 2_160));

    assertThat(check(READY.exact(), 60).outcome()).isEqualTo(Outcome.NO_KNOWN_CONFLICT);
    Answer answer = check(READY.exact(), 1_860);

    assertThat(answer.outcome()).isEqualTo(Outcome.WAIT);
    assertThat(answer.inTheWay()).extracting(each -> each.source().flight()).containsExactly(SOUTH);
    assertThat(answer.later().orElseThrow().takeOffUs() % (60 * SECOND_US)).isZero();
    assertThat(answer.otherLevel().orElseThrow().feet()).as("eastbound").isEqualTo(2_000);
  }

  @Test
  void waitCountsFromTheRetimedFlightWhateverItsEarlierMoves() {
    offset = new Displacement(0, LIMITS.limitUs());
    southFlies(new Leg(0, 0, 0, 15_000, 2_160));

    assertThat(check(READY.exact(), 1_860).outcome()).isEqualTo(Outcome.WAIT);
  }

  @Test
  void levelIsPreferredToALongWait() {
    LongStream.of(360, 500, 640).forEach(s -> southFlies(new Leg(0, 0, 0, 15_000, s)));

    Answer answer = check(READY.exact(), 60);

    assertThat(answer.outcome()).isEqualTo(Outcome.OTHER_LEVEL);
    assertThat(answer.later().orElseThrow().takeOffUs()).isGreaterThan(us(360));
  }

  @Test
  void locksAreRespected() {
    southFlies(new Leg(0, 0, 0, 15_000, 360));

    isTimeLocked = true;
    assertThat(check(READY.exact(), 60).outcome()).isEqualTo(Outcome.OTHER_LEVEL);
    assertThat(check(READY.exact(), 60).later()).isEmpty();
    isLevelLocked = true;
    assertThat(check(READY.exact(), 60).outcome()).isEqualTo(Outcome.NO_MOVE);
  }

  /** One of South's flights is flying, and another plans to fill the route for an hour. */
  @Test
  void flightWithoutAGapWaitsBehindThoseThatAreFlying() {
    isLevelLocked = true;
    var flying = new Leg(0, 0, 0, 15_000, 360);
    southFlies(flying);
    others.add(
        new OtherFlight<>(
            refOf(50),
            LongStream.range(0, 30)
                .mapToObj(i -> new Leg(0, 0, 0, 15_000, 360 + 120 * i).exact().declared())
                .flatMap(each -> PlannerFlights.toFlightVolumes(each).stream())
                .toList()));
    TakeOffCheck check = newCheck(READY.exact(), 60);
    assertThat(check.answer().outcome()).isEqualTo(Outcome.NO_MOVE);

    Option wait = check.findWaitBehind(SOUTH::equals).orElseThrow();

    Leg accepted = READY.moved((wait.takeOffUs() - us(60)) / SECOND_US, 0);
    assertThat(accepted.comesWithinMinimaOf(flying)).isFalse();
    assertThat(check.findWaitBehind(_ -> false)).as("none is flying").isEmpty();
    assertThat(check.findWaitBehind(_ -> true)).as("no gap").isEmpty();
  }

  /** South crosses the route every two minutes, and only its first flight has left. */
  @Test
  void waitBehindFlyingAircraftCreatesNoConflictWithAFlightOnTheGround() {
    isLevelLocked = true;
    LongStream.range(0, 10).forEach(i -> southFlies(new Leg(0, 0, 0, 15_000, 360 + 120 * i)));
    TakeOffCheck check = newCheck(READY.exact(), 60);

    assertThat(check.among(SOUTH::equals).freeOption(us(420), 0)).isPresent();
    assertThat(check.behind(SOUTH::equals).freeOption(us(420), 0)).isEmpty();
    assertThat(check.findWaitBehind(SOUTH::equals)).isEmpty();
  }

  @Test
  void waitBehindFlyingAircraftRespectsLocksAndKeepOuts() {
    southFlies(new Leg(0, 0, 0, 15_000, 360));
    assertThat(newCheck(READY.exact(), 60).findWaitBehind(_ -> true)).isPresent();

    isTimeLocked = true;
    assertThat(newCheck(READY.exact(), 60).findWaitBehind(_ -> true)).isEmpty();
    isTimeLocked = false;
    closeOriginUntil(7_200);
    assertThat(newCheck(READY.exact(), 60).findWaitBehind(_ -> true)).isEmpty();
  }

  @Test
  void unknownAirspaceIsNeitherClearNorProposed() {
    isComplete = false;
    assertThat(check(READY.exact(), 60).outcome()).isEqualTo(Outcome.NOT_KNOWN);

    southFlies(new Leg(0, 0, 0, 15_000, 360));
    Answer answer = check(READY.exact(), 60);

    assertThat(answer.outcome()).isEqualTo(Outcome.NOT_KNOWN);
    assertThat(answer.inTheWay()).extracting(each -> each.source().flight()).containsExactly(SOUTH);
  }

  @Test
  void keepOutAloneCallsForAWait() {
    // The volume in which the aircraft nears the origin begins 90 s after its take-off.
    closeOriginUntil(290);

    assertThat(check(READY.exact(), 60).later().orElseThrow().takeOffUs()).isEqualTo(us(240));
  }

  @Test
  void broadFlightIsAmendedOnlyIfItLeavesItsBlocks() {
    FlightAirspace broad = FlightAirspace.broad(READY.exact().flown());

    assertThat(now(broad, 200).amends()).isFalse();
    assertThat(now(broad, 200).airspace().flown()).isEqualTo(READY.moved(140, 0).exact().flown());
    assertThat(now(broad, 400).amends()).isTrue();
  }

  /** South crosses the route, and has left the blocks before the next quarter of an hour. */
  @Test
  void waitThatAmendsABroadFlightAlsoClearsItsBlocksIfTheLimitAllowsIt() {
    FlightAirspace broad = FlightAirspace.broad(READY.exact().flown());
    southFlies(new Leg(0, 0, 0, 15_000, 540));
    TakeOffCheck check = newCheck(broad, 240);
    Option first = check.freeOption(us(540), 0).orElseThrow();
    assertThat(check.conflictsOfAmendedBlocks(first)).containsExactly(SOUTH);

    assertThat(check.answer().later().orElseThrow().takeOffUs()).isEqualTo(us(960));

    southFlies(new Leg(0, 12, 90, 15_000, 900));
    assertThat(check(broad, 240).later().orElseThrow().takeOffUs()).isEqualTo(us(540));
  }

  @Test
  void broadFlightIsCheckedAlongItsRoute() {
    southFlies(new Leg(0, 12, 90, 15_000, 360));

    assertThat(check(FlightAirspace.broad(READY.exact().flown()), 60).outcome())
        .isEqualTo(Outcome.NO_KNOWN_CONFLICT);
  }

  @GateTest
  @Test
  void noOptionBringsTwoOwnAircraftWithinTheMinimaAtTheirDelays() {
    Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
    int hiddenByDelay = 0;
    for (int seed = 0; seed < 200; seed++) {
      var random = new Random(seed);
      own.clear();
      others.clear();
      long nowS = 60L + random.nextInt(-600, 1_800);
      Leg planned = new Leg(0, 0, random.nextInt(360), 15_000, 360);
      Leg leavingNow = planned.moved(nowS - 60, 0);
      List<Leg> reallyFlown = new ArrayList<>();
      for (int i = 0; i <= seed % 4; i++) {
        Leg flown = randomLeg(random, nowS);
        long delayS = random.nextInt(-200, 900);
        Leg declared = flown.moved(-delayS, 0);
        reallyFlown.add(flown);
        own.add(
            new OwnFlight<>(
                refOf(100 + i),
                PlannerFlights.flownVolumesOf(declared.exact(), delayS * SECOND_US)));
        if (flown.comesWithinMinimaOf(leavingNow) && !declared.comesWithinMinimaOf(leavingNow)) {
          hiddenByDelay++;
        }
      }
      if (random.nextInt(4) == 0) {
        southFlies(randomLeg(random, nowS));
      }
      FlightAirspace airspace =
          seed % 3 == 0 ? FlightAirspace.broad(planned.exact().flown()) : planned.exact();

      Answer answer = check(airspace, nowS);

      counts.merge(answer.outcome(), 1, Integer::sum);
      List<Option> offered = new ArrayList<>();
      answer.later().ifPresent(offered::add);
      answer.otherLevel().ifPresent(offered::add);
      if (answer.outcome() == Outcome.NO_KNOWN_CONFLICT) {
        offered.add(now(airspace, nowS));
      }
      for (Option each : offered) {
        Leg accepted = planned.moved((each.takeOffUs() - us(60)) / SECOND_US, each.feet());
        assertThat(reallyFlown).as("seed %d", seed).noneMatch(accepted::comesWithinMinimaOf);
        assertThat(each.airspace().flown()).as("seed %d", seed).isEqualTo(accepted.exact().flown());
      }
    }
    assertThat(hiddenByDelay).isGreaterThan(10);
    Stream.of(Outcome.NO_KNOWN_CONFLICT, Outcome.WAIT, Outcome.OTHER_LEVEL)
        .forEach(each -> assertThat(counts.get(each)).as("%s", counts).isGreaterThan(10));
  }

  private static Leg randomLeg(Random random, long nowS) {
    return new Leg(
        random.nextInt(-10, 10),
        random.nextInt(-10, 10),
        random.nextInt(360),
        15_000 + (random.nextBoolean() ? 0 : 1_000L * random.nextInt(-2, 3)),
        nowS + random.nextInt(0, 600));
  }

  /** Returns the airspace around the origin, at all levels, during a period. */
  private static List<ExactVolume> areaDuring(long fromS, long untilS) {
    return List.of(
        new ExactVolume(
            new Volume(
                new Circle(Position.ofDegrees(0, 8.5), 1_852_000),
                new HeightBand(Datum.STANDARD_PRESSURE, 0, 60_000),
                new TimeInterval(us(fromS), us(untilS))),
            null));
  }

  private void closeOriginUntil(long second) {
    further.add(
        new KnownTraffic.KeepOut(new Source("south", "keep-out", null), areaDuring(0, second)));
  }

  private void southFlies(Leg leg) {
    others.add(
        new OtherFlight<>(
            refOf(1 + others.size()), PlannerFlights.toFlightVolumes(leg.exact().declared())));
  }

  private static Option now(FlightAirspace airspace, long nowS) {
    return Departure.of(airspace, us(nowS)).now(SEPARATION).orElseThrow();
  }

  private Answer check(FlightAirspace airspace, long nowS) {
    return newCheck(airspace, nowS).answer();
  }

  private TakeOffCheck newCheck(FlightAirspace airspace, long nowS) {
    long any = MoveConstraints.UNLIMITED_FEET;
    List<OwnFlight<NoticeRef>> flights = new ArrayList<>(own);
    flights.add(
        PlannerFlights.toOwnFlight(
            refOf(0),
            airspace,
            offset,
            isLevelLocked,
            isTimeLocked,
            new MoveConstraints(any, any, true, OptionalLong.empty())));
    var traffic =
        new PlanningProblem<>(
            flights,
            others,
            SEPARATION.minimaWith(List.of()),
            LIMITS,
            us(nowS),
            MoveRestrictions.<NoticeRef>none());
    List<KnownTraffic.Entry> entries = new ArrayList<>(further);
    others.forEach(each ->
        entries.add(
            new KnownTraffic.OtherFlight(
                Source.of("south", each.id()), toVolumes(each.volumes()), Timing.DECLARED)));
    own.forEach(each ->
        entries.add(
            new KnownTraffic.OwnFlight(
                Source.of("north", each.id()),
                flown(each.id(), FlightAirspace.exact(toVolumes(each.volumes()))))));
    return new TakeOffCheck(
        Departure.of(airspace, us(nowS)),
        now(airspace, nowS),
        traffic,
        new TakeOffCheck.Knowledge(
            new KnownTraffic(
                "north",
                entries,
                isComplete ? List.of() : List.of(BlindSpot.ofFlights(Sentence.verbatim("silent"))),
                traffic.minima(),
                GRANULARITY,
                us(nowS)),
            flown(refOf(0), airspace),
            List.of()));
  }

  private static FlownFlight flown(NoticeRef ref, FlightAirspace airspace) {
    return new FlownFlight(
        ref, airspace, Timing.DECLARED, FlownFlight.Company.NONE, SEPARATION.minimaWith(List.of()));
  }

  private static List<ExactVolume> toVolumes(List<FlightVolume> volumes) {
    return volumes.stream().map(each -> new ExactVolume(each.volume(), each.path())).toList();
  }

  static NoticeRef refOf(int number) {
    return new NoticeRef(
        new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(number).array()), 1);
  }

  private static long us(long second) {
    return ZERO_US + second * SECOND_US;
  }
}
