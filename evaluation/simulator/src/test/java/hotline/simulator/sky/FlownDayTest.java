package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.simulator.Simulator;
import hotline.simulator.sky.FlownDay.Violation;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Lets two parties plan and fly up to twelve sorties in 45 minutes, with every feature at once.
 * Aircraft leave early, late or not at all, and the officers press what their screens offer, in any
 * order. The test has three rules:
 *
 * <ol>
 *   <li>Whenever two airborne aircraft come within the minima, a conflict or a mark that names both
 *       flights has been shown since the last press that changed either. Traffic alerts do not
 *       count.
 *   <li>An option that was shown as clear puts no two aircraft on course to come within the minima,
 *       unless both parties move at once.
 *   <li>The answer of Ready names a STOP, DISTRESS or WARNING near the route, a flight nearby that
 *       is off its plan, and a suspension.
 * </ol>
 *
 * <p>Only formations, intended meetings, and unamended delays that the checking node could not know
 * are exempt. Each exemption is counted, and the counts are printed.
 *
 * <p>{@code -Dhotline.skies=FIRST,COUNT} selects other seeds. {@link DayOfficer} has the table of
 * presses.
 */
@GateTest
class FlownDayTest {
  @Test
  void everyLossOfSeparationWasShownAndNoClearOptionCausesOne() {
    assertThat(playAll(FlownDay.Conduct.BUSY, 2))
        .containsKeys("loss: shown", "option: shown as clear", "press: Ready");
  }

  @Test
  void trackedFlightsAreDeclaredAsTheyFlyWithoutAnyPress() {
    assertThat(playAll(FlownDay.Conduct.HANDS_OFF, 2)).containsKey("inside an amended flight");
  }

  @Test
  void forgedTracksTakeNoProtectionAway() {
    assertThat(playAll(FlownDay.Conduct.SPOOFED, 1)).containsKey("inside an amended flight");
  }

  @Test
  void trackedChangesAreSafeAndTheirAirspaceIsCounted() {
    assertThat(playAll(FlownDay.Conduct.CHANGING, 2))
        .containsKeys("option: shown as clear", DayAirspace.COUNT_PREFIX + "DIVERT");
  }

  @Test
  void shortcutsDriftingOrbitsAndAScrambleAreSoonDeclaredAsTheyFly() {
    assertThat(playAll(FlownDay.Conduct.STRAYING, 2))
        .containsKeys(
            "press: Declare as-flown.direct",
            "press: Declare as-flown.wider",
            "press: Declare a scramble");
  }

  @Test
  void pilotsWhoFlyTheAgreedLevelsPassInSilence() {
    playAgreedLevels(each -> each.climb(AgreedLevelPass.Pilot.KEEPS));
    playAgreedLevels(AgreedLevelPass::descend);
  }

  @Test
  void pilotWhoEntersThePlaceBelowTheAgreedLevelSounds() {
    playAgreedLevels(each -> each.climb(AgreedLevelPass.Pilot.ENTERS_LOW));
  }

  private static void playAgreedLevels(Consumer<AgreedLevelPass> flight) {
    for (long seed : SkyOracleTest.seeds(1, 5).toArray()) {
      try (var pass = new AgreedLevelPass(seed)) {
        flight.accept(pass);
      }
    }
  }

  private static Map<String, Integer> playAll(FlownDay.Conduct conduct, int gateSeedCount) {
    Map<String, Integer> counts = new TreeMap<>();
    Map<String, Set<Long>> failingSeedsByRule = new TreeMap<>();
    List<String> reports = new ArrayList<>();
    for (long seed : SkyOracleTest.seeds(gateSeedCount, 20).toArray()) {
      FlownDay day = Simulator.withLoggingDisabled(() -> play(seed, conduct));
      day.counts.forEach((what, count) -> counts.merge(what, count, Integer::sum));
      for (Violation each : day.violations) {
        System.out.println(each.text());
        reports.add(each.text());
        failingSeedsByRule.computeIfAbsent(each.rule(), _ -> new TreeSet<>()).add(seed);
      }
    }
    counts.forEach((what, count) -> System.out.printf("%6d %s%n", count, what));

    assertThat(failingSeedsByRule)
        .as(
            "the failing seeds; all failures are printed, and the first is %s",
            reports.stream().limit(1).toList())
        .isEmpty();
    return counts;
  }

  private static FlownDay play(long seed, FlownDay.Conduct conduct) {
    try (var day = new FlownDay(seed, conduct)) {
      try {
        day.play();
      } catch (RuntimeException e) {
        // The remaining seeds are still played.
        e.printStackTrace(System.out);
        day.fail("exception", e.toString(), day.flights);
      }
      return day;
    }
  }
}
