package hotline.console.present;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.api.view.EnteredSortie.Span;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SortieLegsTest {
  private static Leg leg(Kind kind, String place, long startSeconds, long endSeconds) {
    var span =
        new Span(Instant.ofEpochSecond(startSeconds), Instant.ofEpochSecond(endSeconds), 0, 0);
    return new Leg(0, kind, place, "", "", span);
  }

  @Test
  void shortHoldBeforeALandingIsNoOrbit() {
    Leg orbit = leg(Kind.STAY, "Thun", 0, 300);
    Leg home = leg(Kind.TRANSIT, "LSMP", 300, 600);
    Leg descent = leg(Kind.STAY, "LSMP", 600, 900);
    Leg longHold = leg(Kind.STAY, "LSMP", 600, 3_000);
    Leg landing = leg(Kind.LANDING, "LSMP", 3_000, 3_000);

    assertThat(SortieLegs.orbitsOf(List.of(orbit, home, descent, landing))).containsExactly(orbit);
    assertThat(SortieLegs.orbitsOf(List.of(home, longHold, landing))).containsExactly(longHold);
  }

  @Test
  void stayThatAChangeOfLevelDividesIsNamedOnce() {
    List<Leg> legs =
        List.of(
            leg(Kind.TRANSIT, "Thun", 0, 600),
            leg(Kind.STAY, "Thun", 600, 1_623),
            leg(Kind.STAY, "Thun", 1_623, 3_000),
            leg(Kind.TRANSIT, "LSMP", 3_000, 3_600));
    var sortie = new EnteredSortie("LSMP", legs, List.of(), List.of(), 0, 0, 0, Sentence.EMPTY);

    assertThat(SortieLegs.describePlaces(sortie, Sentence::verbatim))
        .hasToString("LSMP → Thun (stay 40 min) → LSMP");
  }
}
