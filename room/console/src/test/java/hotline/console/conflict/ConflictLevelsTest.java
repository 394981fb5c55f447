package hotline.console.conflict;

import static hotline.console.Samples.bandInFeet;
import static hotline.console.Samples.todayAt;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.Notice;
import hotline.api.view.FlightViews.Volume;
import hotline.console.FakeLine;
import hotline.console.Samples;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConflictLevelsTest {
  /** The flights overlap from FL190 to FL200, and are closest at 14:26:10. */
  private static final Conflict CONFLICT = Samples.conflict(ConflictState.OPEN);

  /** Returns a leg from 14:21:10 to 14:31:10 with a buffer of 500 ft. */
  private static Volume leg(int fromLevel, int toLevel) {
    return new Volume(
        0,
        List.of(),
        null,
        bandInFeet(
            Math.min(fromLevel, toLevel) * 100L - 500, Math.max(fromLevel, toLevel) * 100L + 500),
        todayAt("14:20:00"),
        todayAt("14:32:00"),
        List.of(
            "2026-11-22T14:21:10Z 47.0 N 8.0 E FL" + fromLevel,
            "2026-11-22T14:31:10Z 47.5 N 8.5 E FL" + toLevel));
  }

  private static Volume area() {
    return new Volume(
        0,
        List.of(),
        null,
        bandInFeet(10_000, 20_000),
        todayAt("14:00:00"),
        todayAt("15:00:00"),
        null);
  }

  private static String levels(List<Volume> own, List<Volume> other) {
    return ConflictLevels.text(
        CONFLICT, entity -> Optional.of(flight(entity.equals(CONFLICT.ownEntity()) ? own : other)));
  }

  private static Notice flight(List<Volume> volumes) {
    return Samples.notice(
        "N-0412",
        "north",
        "patrol",
        null,
        bandInFeet(0, 40_000),
        "14:00:00",
        "15:00:00",
        volumes,
        1);
  }

  @Test
  void flightsAtOneLevelConflictAtThatLevelWithoutTheirBuffers() {
    assertThat(levels(List.of(leg(195, 195)), List.of(leg(195, 195)))).isEqualTo("FL195");
  }

  @Test
  void bothPartiesSeeTheLevelsOfBothFlightsAtTheClosestApproach() {
    List<Volume> climbing = List.of(leg(150, 250));
    List<Volume> level = List.of(leg(193, 193));

    assertThat(levels(climbing, level)).isEqualTo(levels(level, climbing)).isEqualTo("FL193–FL200");
  }

  @Test
  void routeThroughAnAreaConflictsAtTheLevelOfTheRoute() {
    assertThat(levels(List.of(area()), List.of(leg(195, 195)))).isEqualTo("FL195");
  }

  @Test
  void otherPartyCannotDistortTheLevelsWithAPathFarAboveTheConflict() {
    assertThat(levels(List.of(leg(195, 195)), List.of(leg(195, 195), leg(400, 400))))
        .isEqualTo("FL195");
  }

  @Test
  void hundredsOfSimultaneousVolumesAreNotExamined() {
    assertThat(levels(List.of(leg(195, 195)), Collections.nCopies(256, leg(195, 195))))
        .isEqualTo("FL190–FL200");
  }

  @Test
  void checkOfAnAmendmentIgnoresTheLevelOfTheDeclaredVersion() {
    FakeLine line = new FakeLine();
    line.notices.clear();
    line.notices.add(flight(List.of(leg(195, 195))));
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    var text =
        new ConflictText(PageContext.forPresent(line, request, null, new ScreenState()), CONFLICT);

    assertThat(text.levels().toPlainText()).isEqualTo("FL195");
    assertThat(text.levelsOfDraft().toPlainText()).isEqualTo("FL190–FL200");
  }

  @Test
  void withoutAPathTheLevelsAreThoseOfTheOverlap() {
    assertThat(levels(List.of(area()), List.of())).isEqualTo("FL190–FL200");
    assertThat(ConflictLevels.text(CONFLICT, _ -> Optional.empty())).isEqualTo("FL190–FL200");
  }
}
