package hotline.flight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Position;
import hotline.flight.SortieBuilder.Level;
import hotline.line.arrangement.ConflictArea;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.Conflict;
import hotline.line.planning.CorridorPieces;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.OtherFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the conflicts of routes that have the default tolerances, and so consist of blocks. */
class CorridorConflictsTest {
  private static final long NM = 1_852_000;
  private static final long MINUTE_US = 60_000_000;
  private static final Position MIDDLE = Position.ofDegrees(46.84, 6.91);
  private static final AgreedMinima MINIMA = TermsDefaults.SEPARATION.minimaWith(List.of());
  private static final Level FL200 = Level.of("FL200");

  /** A flight of 50 minutes at 6 NM a minute, which passes the middle after 25 minutes. */
  private static Sortie through(long track, long startMinute) {
    Position from = MIDDLE.toward((track + 180) % 360 * 1_000, 150 * NM);
    return SortiePlanningTest.builder(from, startMinute, Tolerances.DEFAULT)
        .flyTo(0, MIDDLE.toward(track * 1_000, 150 * NM), FL200, 360)
        .build("");
  }

  private static Conflict conflictOf(Sortie own, Sortie other) {
    return KnownVolumes.of(List.of(noticeOf(2, other)), TermsDefaults.SEPARATION)
        .conflictsOf(noticeOf(1, own))
        .getFirst();
  }

  private static NoticeVolumes noticeOf(int number, Sortie sortie) {
    var id = new EntityId(HexFormat.of().parseHex("%032x".formatted(number)));
    return new NoticeVolumes(new NoticeRef(id, 1), sortie.volumes());
  }

  private static void assertMeeting(Sortie own, Sortie other, long eastNm, double minute) {
    Position place = MIDDLE.toward(eastNm < 0 ? 270_000 : 90_000, Math.abs(eastNm) * NM);
    for (Conflict each : List.of(conflictOf(own, other), conflictOf(other, own))) {
      assertThat(each.place().distanceMm(place)).isLessThan(2 * NM);
      assertThat((double) (Objects.requireNonNull(each.expectedUs()) - own.startUs()) / MINUTE_US)
          .isCloseTo(minute, within(0.5));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, 25",
    "0, 6, 0, 28",
    "30, 4, 0, 27",
    "200, -6, 0, 22",
    "270, 0, 0, 25",
    "270, 10, 30, 30"
  })
  void twoRoutesMeetWhereTheirPlansDo(long track, long lateMinutes, long eastNm, double minute) {
    assertMeeting(through(90, 0), through(track, lateMinutes), eastNm, minute);
  }

  @Test
  void routeMeetsAStayWhereItEntersIt() {
    Sortie stay =
        SortiePlanningTest.builder(MIDDLE, 0, Tolerances.DEFAULT)
            .stay(0, 60 * MINUTE_US, 18 * NM, FL200)
            .build("");
    assertMeeting(through(90, 0), stay, -18, 22);
  }

  @Test
  void delayOfACrossingFlightDoesNotTakeTheConflictElsewhere() {
    List<ExactVolume> own = through(90, 0).volumes();
    ConflictArea asked = ConflictArea.of(own, through(0, 0).volumes(), MINIMA).orElseThrow();
    assertThat(LongStream.rangeClosed(1, 12))
        .allMatch(minutes ->
            ConflictArea.of(own, through(0, minutes).volumes(), MINIMA)
                .orElseThrow()
                .isInAirspaceOf(asked));
  }

  @Test
  void volumesShowTheMarginOfTime() {
    Sortie sortie = through(90, 0);
    var pieces = new CorridorPieces(sortie.volumes().stream().map(ExactVolume::volume).toList());
    Sortie.Piece piece = sortie.pieces().get(10);
    assertThat(pieces.marginUs(piece.level().volume()))
        .isEqualTo(sortie.marginUs(0, piece.startUs()));
  }

  @Test
  void movesEndAtCruisingLevelsAndNeedNoGap() {
    long any = MoveConstraints.UNLIMITED_FEET;
    Sortie own = through(90, 0);
    Sortie other = through(0, 5);
    var problem =
        new PlanningProblem<>(
            List.of(
                PlannerFlights.toOwnFlight(
                    1,
                    FlightAirspace.exact(FlownRoute.of(own)),
                    Displacement.NONE,
                    false,
                    false,
                    new MoveConstraints(any, any, true, OptionalLong.empty()))),
            List.of(new OtherFlight<>(2, PlannerFlights.toFlightVolumes(other.volumes()))),
            MINIMA,
            new MoveLimits(500, 2_000, MINUTE_US, 20 * MINUTE_US),
            own.startUs() - 60 * MINUTE_US,
            MoveRestrictions.none());
    assertThat(Planner.movesWithinLimits(problem, 1).keySet())
        .filteredOn(each -> each.us() == 0)
        .extracting(Displacement::feet)
        .containsExactlyInAnyOrder(-2_000L, -1_000L, 0L, 1_000L, 2_000L);
    assertThat(LongStream.rangeClosed(1, 20))
        .allMatch(minutes ->
            Planner.check(problem, Map.of(1, new Displacement(0, -minutes * MINUTE_US))).isEmpty());
  }
}
