package hotline.bench.outcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.bench.outcome.Arm.Procedure;
import hotline.bench.outcome.StudiedFlight.Conduct;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.planner.Displacement;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests how the study declares flights, divides the levels, and lets its officers act. */
@LongTest
class StudyPlanningTest extends StraightFlights {
  private static final Procedure LEVELS_ONLY = Procedure.NONE.withLevelsKeptBy(1);

  @Test
  void planningWithoutDeclarationsChangesNothing() {
    assertThat(
            flown(
                Procedure.EXACT_READY,
                draw(1, true, level(0), UNDECLARED, 0, 0),
                draw(2, false, level(180), UNDECLARED, 0, 0)))
        .noneMatch(each -> each.changesLevel() || each.changesTime());
  }

  @Test
  void ownFlightsAreSpacedAsPlannedAndNotAsFlown() throws IOException {
    List<RecordedFlight> flights = RecordedFlight.read(SWISS_HOURS);
    var levels = new DividedLevels(flights);
    List<Draw> draws = new Days(flights, 1, 1).draw(0, levels);
    assertSpacedAsPlanned(draws, each -> each);
    assertSpacedAsPlanned(draws, each -> levels.atOwnLevels(each, "north"));
  }

  private static void assertSpacedAsPlanned(
      List<Draw> draws, UnaryOperator<RecordedFlight> variantOf) {
    List<StudiedFlight> north =
        draws.stream()
            .filter(Draw::isNorth)
            .map(each ->
                new StudiedFlight(each)
                    .with(
                        FlightAirspace.exact(
                            each.atPlannedTime(variantOf.apply(each.recorded()).centreLine()))))
            .toList();
    int flownLosses = 0;
    for (int i = 1; i < north.size(); i++) {
      StudiedFlight flight = north.get(i);
      List<StudiedFlight> others = north.subList(0, i);
      assertThat(DayFlights.volumesOf(others).conflictsWith(flight.airspace().declared()))
          .isFalse();
      for (StudiedFlight other : others) {
        flownLosses +=
            flight.flown().entryS(other.flown(), FlownPath.Box.MINIMA) == FlownPath.NEVER ? 0 : 1;
      }
    }
    assertThat(flownLosses).isPositive();
  }

  @Test
  void approachIsDeclaredWithALandingAndIsNeverLifted() {
    Draw north = draw(1, true, path(0, 0, 8_000, 90, 120, -20), ACCEPTS, 0, 0);
    Draw south = draw(2, false, path(0, 0, 8_000, 100, 120, -20), ACCEPTS, 0, 0);
    Sortie sortie = Objects.requireNonNull(north.recorded().route().sortie());
    assertThat(sortie.legs().getLast().isOnGround()).isTrue();

    List<StudiedFlight> day = flown(Procedure.EXACT_READY, north, south);
    assertThat(day).noneMatch(StudiedFlight::changesLevel).anyMatch(StudiedFlight::changesTime);
    assertThat(collide(day)).isFalse();
  }

  @Test
  void stepClimbIsDeclaredWhereItBegins() {
    Sortie sortie =
        Objects.requireNonNull(precise(1, level(90).toLevel(22_000, 400)).route().sortie());
    assertThat(sortie.legs()).hasSize(2);
    assertThat(sortie.legs().getLast().startUs() / 1_000_000 - SortiePlan.START_S)
        .isBetween(370L, 420L);
  }

  @Test
  void dividedLevelsSeparateUndeclaredFlightsAtASharedLevel() {
    List<StudiedFlight> day =
        flown(
            LEVELS_ONLY,
            draw(1, true, path(0, 0, 37_000, 80, 200, 0), UNDECLARED, 0, 0),
            draw(2, false, path(0, 0, 37_000, 100, 200, 0), UNDECLARED, 0, 0));
    assertThat(day)
        .extracting(each -> each.flown().feetAt(Days.START_S + MIDDLE_S))
        .containsExactly(39_000.0, 35_000.0);
  }

  @Test
  void flightThatDoesNotKeepTheLevelsStaysAtItsRecordedOne() {
    Draw draw =
        draw(3, true, path(0, 0, 35_000, 90, 200, 0), new Conduct(true, true, 0.95, 0), 0, -1);
    assertThat(flown(Procedure.BROAD_READY.withLevelsKeptBy(0.9), draw))
        .noneMatch(StudiedFlight::changesLevel);
    assertThat(flown(LEVELS_ONLY, draw)).allMatch(StudiedFlight::changesLevel);
  }

  /** The aircraft climbs from FL200 to FL290 in six minutes, and North's level is FL270. */
  @Test
  void dividedLevelsMoveOnlyTheLevelLeg() {
    FlownPath recorded = level(90).toLevel(29_000, 0);
    FlownPath moved = LEVELS.atOwnLevels(precise(4, recorded), "north").path();
    assertThat(moved.feetAt(200)).isEqualTo(recorded.feetAt(200));
    assertThat(moved.feetAt(330)).isEqualTo(27_000);
    assertThat(moved.feetAt(500)).isCloseTo(27_000, within(1.0));

    var climb = precise(5, path(0, 0, 29_000, 90, 200, 25));
    assertThat(LEVELS.atOwnLevels(climb, "north")).isSameAs(climb);
  }

  @Test
  void officerWhoAcceptsNothingMovesNothing() {
    assertThat(lateCrossing(Procedure.EXACT_READY, IGNORES, false))
        .noneMatch(each -> each.changesLevel() || each.changesTime());
  }

  /** Both aircraft are airborne when the conflict appears, so neither can start later. */
  @Test
  void conflictAfterALateTakeOffIsResolvedByLevel() {
    assertThat(lateCrossing(Procedure.EXACT, ACCEPTS, false))
        .extracting(StudiedFlight::moved)
        .allMatch(each -> each.us() == 0)
        .anyMatch(each -> each.feet() != 0);
  }

  @Test
  void readyKeepsALateFlightFromItsOwnPartysFlight() {
    assertThat(collide(lateCrossing(Procedure.EXACT, ACCEPTS, true))).isTrue();

    List<StudiedFlight> day = lateCrossing(Procedure.EXACT_READY, ACCEPTS, true);
    assertThat(collide(day)).isFalse();
    assertThat(day.getLast().waitedS()).isBetween(60L, 330L);
    assertThat(day).extracting(StudiedFlight::moved).containsOnly(Displacement.NONE);
  }

  /** South's flight crosses 4,000 ft above North's, and is amended during the day. */
  @Test
  void broadFlightDoesNotKnowOfAnAmendmentOutsideItsBlocks() {
    Draw north = draw(1, true, level(0), ACCEPTS, 0, 0);
    Draw south = draw(2, false, path(0, 0, 24_000, 90, 200, 0), ACCEPTS, 0, 0);
    DayFlights planned = DayPlanning.plan(List.of(north, south), Procedure.BROAD_READY, LEVELS);
    DayFlights day = planned.copy();
    StudiedFlight own = day.all().getFirst();
    StudiedFlight other = day.all().getLast();
    FlownRoute raised = own.airspace().moved(new Displacement(4_000, 0)).orElseThrow().flown();
    assertThat(isKnownAlong(raised, new TakeOffKnowledge(planned, day, own), day)).isTrue();

    day.makeExact(other.ref());

    var knowledge = new TakeOffKnowledge(planned, day, own);
    assertThat(knowledge.knowsVolumesOf(other.ref())).isFalse();
    assertThat(isKnownAlong(raised, knowledge, day)).isFalse();
    assertThat(isKnownAlong(own.airspace().flown(), knowledge, day)).isTrue();
  }

  private static boolean isKnownAlong(
      FlownRoute route, TakeOffKnowledge knowledge, DayFlights day) {
    var known =
        knowledge.among(day.problemOfFlight(day.all().getFirst(), OptionalLong.empty(), 0), 0);
    return known
        .traffic()
        .unexaminedAlong(known.flight().with(FlightAirspace.exact(route)))
        .isEmpty();
  }

  /** Each offer is clear of the other declaration, so only an accepted silent offer helps. */
  @Test
  void twoLateFlightsAreResolvedThroughAnOfferWithoutAConflict() {
    assertThat(
            flown(
                Procedure.EXACT,
                draw(1, true, path(0, -48_000, 20_000, 0, 200, 0), ACCEPTS, 8, 0),
                draw(2, false, path(-48_000, 0, 20_000, 90, 200, 0), ACCEPTS, 3, 0)))
        .anyMatch(each -> each.moved().feet() != 0);
  }

  /** The flights are planned five minutes apart, and the second takes off five minutes late. */
  private static List<StudiedFlight> lateCrossing(
      Procedure procedure, Conduct conduct, boolean isOneParty) {
    return flown(
        procedure,
        draw(1, isOneParty, path(-48_000, 0, 20_000, 90, 200, 0), conduct, 0, 0),
        draw(2, true, path(0, -48_000, 20_000, 0, 200, 0), conduct, 5, 0));
  }

  private static boolean collide(List<StudiedFlight> pair) {
    return pair.getFirst().flown().collidesWith(pair.getLast().flown());
  }
}
