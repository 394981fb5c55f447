package hotline.node.oracle;

import hotline.node.oracle.Flight.HeightReference;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the flights of one random test scenario from a seed. Each flight is placed relative to
 * an earlier one. The two either overlap, or lie just inside, exactly at or just outside the
 * separation limit in height, distance or time.
 */
final class ScenarioGenerator {
  private static final List<Long> VERTICAL_GAPS_FT =
      List.of(0L, 500L, 995L, 995L, 1_000L, 1_000L, 1_000L, 1_005L, 1_500L);
  private static final List<Double> HORIZONTAL_GAPS_M =
      List.of(
          3_700.0,
          SeparationModel.HORIZONTAL_MINIMUM_M - 500,
          SeparationModel.HORIZONTAL_MINIMUM_M - 25,
          SeparationModel.HORIZONTAL_MINIMUM_M - 25,
          SeparationModel.HORIZONTAL_MINIMUM_M + 350);

  private final Chance chance;

  private ScenarioGenerator(Chance chance) {
    this.chance = chance;
  }

  /**
   * Returns the five flights of the scenario with the given seed, in the order in which they are to
   * be declared.
   */
  static List<Flight> generateFlights(long seed) {
    return new ScenarioGenerator(Chance.of(seed)).generateScenario("SEED" + seed + "F");
  }

  /**
   * Generates the five flights of a scenario. The first two belong to different parties, and the
   * next two to either party. The fifth belongs to the same party as the first, and occupies the
   * airspace into which the first flight could most easily be moved.
   */
  private List<Flight> generateScenario(String labelPrefix) {
    List<String> parties =
        chance.oneIn(2) ? TwoNodeDriver.PARTY_NAMES : TwoNodeDriver.PARTY_NAMES.reversed();
    Flight first = randomFlight(labelPrefix + 0, parties.getFirst(), randomHeightReference());
    List<Flight> flights = new ArrayList<>(List.of(first));
    for (int i = 1; i < 4; i++) {
      Flight anchor = chance.pick(flights);
      String party = i == 1 ? parties.getLast() : chance.pick(parties);
      HeightReference reference = chance.oneIn(4) ? randomHeightReference() : anchor.reference();
      flights.add(
          placeNearSeparationMinimum(anchor, randomFlight(labelPrefix + i, party, reference)));
    }
    flights.add(randomFlightObstructingMove(labelPrefix + 4, first, flights.get(1)));
    return flights;
  }

  /**
   * Returns a new flight of the same party as {@code flight}, placed so that it obstructs a move of
   * {@code flight} away from {@code intruder}. If {@code flight} has a path, the new flight is
   * usually a second aircraft on the same path, so close that the declared volumes of the two
   * overlap.
   */
  private Flight randomFlightObstructingMove(String label, Flight flight, Flight intruder) {
    long gapFt = SeparationModel.VERTICAL_MINIMUM_FT + 500 * chance.between(0, 1);
    boolean below = intruder.lowestFt() > flight.lowestFt();
    if (flight.form().hasPath() && !chance.oneIn(4)) {
      Flight twin =
          new Flight(label, flight.party(), flight.form(), flight.reference(), flight.pieces());
      return flight.pieces().stream().allMatch(leg -> leg.climbFt() == 0)
          ? twin.movedBy(Point.ORIGIN, 0, 60 * chance.pick(List.of(-2L, -1L, 1L, 2L)))
          : twin.movedBy(Point.ORIGIN, below ? -gapFt : gapFt, 0);
    }
    Flight own = randomFlight(label, flight.party(), flight.reference());
    long riseFt =
        below
            ? flight.lowestFt() - gapFt - own.highestFt()
            : flight.highestFt() + gapFt - own.lowestFt();
    return own.movedBy(Point.ORIGIN, riseFt, 0);
  }

  private HeightReference randomHeightReference() {
    if (chance.oneIn(8)) {
      return HeightReference.SEA_LEVEL;
    }
    return chance.oneIn(4) ? HeightReference.ELLIPSOID : HeightReference.PRESSURE;
  }

  /** Returns a random flight that begins near the scenario's origin at time 0. */
  private Flight randomFlight(String label, String party, HeightReference reference) {
    InputForm form = chance.pick(List.of(InputForm.values()));
    while (!DeclarationWriter.canExpressHeightReference(form, reference)) {
      form = chance.pick(List.of(InputForm.values()));
    }
    long floorFt = 20_000 + 500 * chance.between(0, 20);
    long ceilingFt = floorFt + 500 * chance.between(1, 3);
    long endS = 60 * chance.between(4, 20);
    List<FlightSegment> pieces =
        switch (form) {
          case CIRCLE, CIRCLE_PHRASE, OPENAIR_CIRCLE ->
              List.of(
                  FlightSegment.block(
                      List.of(Point.ORIGIN), randomRadiusM(), floorFt, ceilingFt, 0, endS));
          case POLYGON, GEOJSON_POLYGON, KML_POLYGON, NOTAM_POLYGON ->
              List.of(FlightSegment.block(randomPolygon(), 0, floorFt, ceilingFt, 0, endS));
          case GEOJSON_CORRIDOR -> {
            List<Point> ends = List.of(Point.ORIGIN, randomVector(5_000, 30_000));
            yield List.of(FlightSegment.block(ends, randomRadiusM(), floorFt, ceilingFt, 0, endS));
          }
          case CHAIN -> randomCircleChain(floorFt, ceilingFt);
          case TRACK, UNBUFFERED_TRACK, STRAY_TRACK -> randomPath(floorFt, 0, false);
          case ROUTE_AT_LEVEL -> randomPath(floorFt, 0, true);
          case ROUTE_IN_BAND -> randomPath(floorFt, ceilingFt - floorFt, true);
        };
    return new Flight(label, party, form, reference, pieces);
  }

  /**
   * Returns a random radius in metres. It is a multiple of 0.1 NM, so that every input format can
   * express it exactly.
   */
  private double randomRadiusM() {
    return 185.2 * chance.between(2, 60);
  }

  private Point randomVector(long minM, long maxM) {
    return Point.fromPolar(2 * Math.PI * chance.fraction(), (double) chance.between(minM, maxM));
  }

  /**
   * Returns the corners of a random polygon. They are ordered by their bearing from the origin, so
   * that no two edges cross.
   */
  private List<Point> randomPolygon() {
    long count = chance.between(3, 7);
    double rotation = 2 * Math.PI * chance.fraction();
    List<Point> corners = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      double bearing = rotation + 2 * Math.PI * (i + 0.4 * chance.fraction()) / (double) count;
      corners.add(Point.fromPolar(bearing, (double) chance.between(1_500, 15_000)));
    }
    return corners;
  }

  private List<FlightSegment> randomCircleChain(long floorFt, long ceilingFt) {
    Point step = randomVector(5_000, 15_000);
    long climbFt = 500 * chance.between(-1, 1);
    List<FlightSegment> pieces = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      pieces.add(
          FlightSegment.block(List.of(Point.ORIGIN), randomRadiusM(), floorFt, ceilingFt, 0, 180)
              .movedBy(step.scaledBy(i), climbFt * i, 180L * i));
    }
    return pieces;
  }

  /**
   * Returns a random flight path of one to three legs. If {@code hasConstantSpeedAndHeight} is
   * true, all legs have the same speed and height.
   */
  private List<FlightSegment> randomPath(
      long startHeightFt, long heightBandFt, boolean hasConstantSpeedAndHeight) {
    boolean level = hasConstantSpeedAndHeight || chance.oneIn(2);
    long knots = chance.between(80, 470);
    double bearing = 2 * Math.PI * chance.fraction();
    Point at = Point.ORIGIN;
    long heightFt = startHeightFt;
    long timeS = 0;
    List<FlightSegment> legs = new ArrayList<>();
    for (long left = chance.between(1, 3); left > 0; left--) {
      long seconds = 30 * chance.between(2, 5);
      knots = hasConstantSpeedAndHeight ? knots : chance.between(80, 470);
      Point travel = Point.fromPolar(bearing, (double) (seconds * knots) * 1_852 / 3_600);
      long climbFt = level ? 0 : 500 * chance.between(-3, 3);
      legs.add(
          new FlightSegment(
              List.of(at),
              0,
              travel,
              heightFt,
              heightFt + heightBandFt,
              climbFt,
              timeS,
              timeS + seconds));
      at = at.plus(travel);
      heightFt += climbFt;
      timeS += seconds;
      bearing += 2 * chance.fraction() - 1;
    }
    return legs;
  }

  /**
   * Returns a copy of {@code flight} that is placed relative to {@code anchor}. The copy either
   * coincides with {@code anchor}, or is separated from it by about the minimum in height, in
   * distance, in both of these, or in time.
   */
  private Flight placeNearSeparationMinimum(Flight anchor, Flight flight) {
    long boundaryCase = chance.between(0, 9);
    boolean isNearVerticalMinimum = boundaryCase <= 4;
    boolean isNearHorizontalMinimum = boundaryCase >= 4 && boundaryCase <= 7;
    boolean isNearTimeLimit = boundaryCase == 8;
    Flight together =
        flight.movedBy(
            anchor.pieces().getFirst().corners().getFirst(),
            isNearVerticalMinimum
                ? randomVerticalOffsetFt(anchor, flight)
                : anchor.lowestFt() - flight.lowestFt(),
            anchor.startS());
    if (isNearTimeLimit) {
      long delayS = anchor.endS() - anchor.startS() + chance.pick(List.of(-60L, -1L, 0L, 0L, 60L));
      return alignNotamToMinute(together.movedBy(Point.ORIGIN, 0, delayS));
    }
    Flight timed = alignNotamToMinute(together);
    return isNearHorizontalMinimum
        ? placeAtDistance(anchor, timed, chance.pick(HORIZONTAL_GAPS_M))
        : timed;
  }

  private static Flight alignNotamToMinute(Flight flight) {
    return flight.form() == InputForm.NOTAM_POLYGON
        ? flight.movedBy(Point.ORIGIN, 0, -Math.floorMod(flight.startS(), 60))
        : flight;
  }

  private long randomVerticalOffsetFt(Flight anchor, Flight flight) {
    long gapFt =
        chance.pick(VERTICAL_GAPS_FT)
            + SeparationModel.datumUncertaintyFt(anchor.reference(), flight.reference());
    return chance.oneIn(2)
        ? anchor.highestFt() + gapFt - flight.lowestFt()
        : anchor.lowestFt() - gapFt - flight.highestFt();
  }

  /**
   * Returns a copy of {@code flight} that is moved horizontally, in a random direction, until its
   * closest approach to {@code anchor} is {@code gapM} metres.
   */
  private Flight placeAtDistance(Flight anchor, Flight flight, double gapM) {
    Point direction = randomVector(1, 1);
    double nearM = 0;
    double farM = 131_072;
    while (farM - nearM > 1) {
      double middleM = (nearM + farM) / 2;
      Flight trial = flight.movedBy(direction.scaledBy(middleM), 0, 0);
      if (SeparationModel.closestApproach(anchor, trial, Double.POSITIVE_INFINITY)
          .filter(at -> at.horizontalM() < gapM)
          .isPresent()) {
        nearM = middleM;
      } else {
        farM = middleM;
      }
    }
    return flight.movedBy(direction.scaledBy(nearM), 0, 0);
  }
}
