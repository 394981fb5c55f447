package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which levels, times and words can be proposed. */
@GateTest
class ArrangedFiguresScenesTest extends ArrangedScenes {

  @Test
  void altitudesOfTheFormCanBeAgreed() {
    declareBoth(amsl("HAWK1", 3_000, 7_000), amsl("ORLAN1", 3_000, 7_000));
    ArrangementDraft draft = draft();

    arrange(levels(requireNonNull(draft.ownLevel()), requireNonNull(draft.otherLevel())));

    assertThat(requireNonNull(conflict(scene.north).arrangement()).instruction().toString())
        .contains("altitude");
  }

  @Test
  void flightLevelsDoNotDivideNarrowBlocksAboveSeaLevel() {
    declareBoth(amsl("HAWK1", 5_000, 6_000), amsl("ORLAN1", 5_000, 6_000));

    assertThat(scene.north.api().submit(levels("FL080", "FL070")).done()).isFalse();
  }

  @Test
  void formKeepsTheDatumMarginBetweenAnAltitudeAndAFlightLevel() {
    declareBoth(amsl("HAWK1", 8_000, 14_000), block("ORLAN1", BLOCK));
    ArrangementDraft draft = draft();

    arrange(levels(requireNonNull(draft.ownLevel()), requireNonNull(draft.otherLevel())));

    assertThat(requireNonNull(conflict(scene.south).arrangement()).method().toString())
        .contains("14000 ft AMSL", "FL100");
  }

  @Test
  void timesThatHavePassedAreRefusedForTwoActiveFlights() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).turns(3);
    launchBoth();
    scene.playUntil(200);

    assertThat(scene.north.api().submit(times(60, 120)).done()).isFalse();
  }

  private NoticeRequest.Declare amsl(String label, int floorFt, int ceilingFt) {
    var volume =
        new NoticeRequest.Volume(
            List.of(place(0, 0)),
            "10 NM",
            floorFt + " ft AMSL",
            ceilingFt + " ft AMSL",
            at(60).toString(),
            at(2_700).toString(),
            null);
    return NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(volume)).build();
  }
}
