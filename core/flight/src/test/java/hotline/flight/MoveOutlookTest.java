package hotline.flight;

import static hotline.line.terms.TermsDefaults.GRANULARITY;
import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Position;
import hotline.flight.SortieBuilder.Level;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.planner.Displacement;
import hotline.testkit.Chance;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the outlook with the conflict check of a flight that has really been moved. */
class MoveOutlookTest {
  private static final long MINUTE_US = 60_000_000;
  private static final AgreedMinima MINIMA = SEPARATION.minimaWith(List.of());

  private static List<ExactVolume> randomFlight(Chance chance) {
    double lat = chance.fraction() - 0.5;
    double lng = chance.oneIn(2) ? 0.6 : -0.6;
    return SortiePlanningTest.builder(Position.ofDegrees(lat, lng), chance.between(100, 140))
        .flyTo(1, Position.ofDegrees(-lat, -lng), Level.of("FL" + 5 * chance.between(40, 42)), 300)
        .build("")
        .volumes();
  }

  @Test
  void everyConflictAfterADelayIsFoundAndIsNotKnownWithoutTheVolumes() {
    Set<Boolean> outcomes = new HashSet<>();
    for (long seed = 0; seed < 12; seed++) {
      Chance chance = Chance.of(seed);
      List<ExactVolume> own = randomFlight(chance);
      List<ExactVolume> other = randomFlight(chance);
      var comparison =
          new MoveOutlook<>(
                  List.of(new MoveOutlook.Traffic<>("other", other, true)),
                  List.of(
                      new MoveOutlook.Gap<>(
                          "other", Extents.enclosing(other, GRANULARITY), _ -> false)),
                  MINIMA,
                  GRANULARITY,
                  0)
              .compare(own, own, 60 * MINUTE_US);
      var located = other.stream().map(each -> each.under(MINIMA)).toList();
      for (long us = -60 * MINUTE_US; us <= 60 * MINUTE_US; us += MINUTE_US) {
        boolean conflicts =
            MovedVolumes.of(own, new Displacement(0, us)).orElseThrow().stream()
                .map(each -> each.under(MINIMA))
                .anyMatch(each -> located.stream().anyMatch(each::conflictsWith));
        outcomes.add(conflicts);
        assertThat(comparison.conflictsAfter(us).findAny().isPresent())
            .as("seed %d, delay %d", seed, us)
            .isEqualTo(conflicts);
        if (conflicts) {
          assertThat(comparison.gapsAfter(us)).as("seed %d, delay %d", seed, us).hasSize(1);
        }
      }
    }
    assertThat(outcomes).hasSize(2);
  }
}
