package hotline.node.scenario.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.PlannerFlights;
import hotline.flight.SortieBuilder;
import hotline.flight.Tolerances;
import hotline.line.terms.TermsDefaults;
import hotline.node.service.guidance.TerrainConstraints;
import hotline.planner.Displacement;
import hotline.planner.FlightVolume;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.OtherFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.terrain.Terrain;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Makes the planner descend over every summit of Natural Earth's list, without terrain files. The
 * built-in estimate was raised to these summits, so this tests its use, and not its accuracy.
 */
@GateTest
class SummitDescentsTest {
  private static final Terrain EARTH = new Terrain(null);
  private static final long MINUTE_US = 60_000_000;
  private static final long START_US = 30_000_000 * MINUTE_US;
  private static final long NM = 1_852_000;
  private static final long DATUM_MARGIN_FEET = 3_000;

  @Test
  void lowestProposedLevelClearsEverySummit() throws IOException {
    List<String> rows = Files.readAllLines(ProjectRoot.resolve("core/terrain/data/summits.csv"));
    assertThat(rows).hasSize(695);
    int belowFl180 = 0;
    for (String row : rows.subList(1, rows.size())) {
      String[] cells = row.split(",", -1);
      var summit = Position.ofDegrees(Double.parseDouble(cells[0]), Double.parseDouble(cells[1]));
      long summitFeet = Math.round(Double.parseDouble(cells[2]) / 0.3048);
      long lowestFeet = lowestProposedFeet(summit);
      if (EARTH.estimateHighestGroundMm(new Circle(summit, 20 * NM)).isPresent()) {
        assertThat(lowestFeet).as(row).isBetween(summitFeet + DATUM_MARGIN_FEET + 1_000, 35_000L);
      } else {
        assertThat(lowestFeet).as(row).isBetween(summitFeet + 1_000, 19_000L);
      }
      belowFl180 += lowestFeet < 18_000 ? 1 : 0;
    }
    assertThat(belowFl180).isGreaterThan(300);
  }

  /** Pushes a flight down with a block above it, for as long as the planner proposes a descent. */
  private static long lowestProposedFeet(Position summit) {
    long feet = 37_000;
    for (long stepFeet : new long[] {8_000, 1_000}) {
      while (descends(summit, feet, stepFeet)) {
        feet -= stepFeet;
      }
    }
    return feet;
  }

  private static boolean descends(Position summit, long levelFeet, long byFeet) {
    FlownRoute route =
        FlownRoute.of(
            new SortieBuilder(
                    new BandReader(
                        new InputReader(START_US, List.of(), DATUM_MARGIN_FEET), EARTH, 100),
                    new SortieBuilder.Clauses(
                        TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS),
                    new SortieBuilder.Options(2_000, Tolerances.NONE, false),
                    summit.toward(270_000, 5 * NM),
                    START_US)
                .flyTo(
                    1,
                    summit.toward(90_000, 5 * NM),
                    SortieBuilder.Level.of(levelFeet + " ft STD"),
                    300)
                .build(""));
    var terrain = TerrainConstraints.of(null, route, EARTH, DATUM_MARGIN_FEET);
    var own =
        PlannerFlights.toOwnFlight(
            0,
            FlightAirspace.exact(route),
            Displacement.NONE,
            /* levelLocked= */ false,
            /* timeLocked= */ true,
            new MoveConstraints(
                terrain.descentMaxFeet(), terrain.climbMaxFeet(), false, OptionalLong.empty()));
    var block =
        new Volume(
            new Circle(summit, NM),
            new HeightBand(Datum.STANDARD_PRESSURE, levelFeet, 60_000),
            new TimeInterval(START_US, START_US + 10 * MINUTE_US));
    var problem =
        new PlanningProblem<>(
            List.of(own),
            List.of(new OtherFlight<>(1, List.of(new FlightVolume(block, null)))),
            TermsDefaults.SEPARATION.minimaWith(List.of()),
            new MoveLimits(byFeet, byFeet, MINUTE_US, MINUTE_US),
            START_US - 60 * MINUTE_US,
            MoveRestrictions.none());
    return Planner.resolveOne(problem, 0)
        .displacements()
        .containsValue(new Displacement(-byFeet, 0));
  }
}
