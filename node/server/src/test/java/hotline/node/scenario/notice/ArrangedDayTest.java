package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.ArrangementRequest;
import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.FlightViews.Conflict;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the conflicts of the {@link MixedDay} for which a room's form has figures that the other
 * node accepts. Nothing is agreed, so each conflict is judged without the others.
 */
@LongTest
class ArrangedDayTest {
  @TempDir Path folder;

  /** The runs differ in the IDs of the flights, and in the room that proposes. */
  @Test
  void formsHaveFiguresForManyConflictsOfTheDay() throws IOException {
    int runs = Integer.getInteger("hotline.runs", 10);
    for (int seed = 1; seed <= runs; seed++) {
      try (var day = new MixedDay(folder.resolve("run" + seed), seed)) {
        int conflicts = day.conflicts().size();
        List<LineApi> rooms = List.of(day.line.south(), day.line.north());
        long accepted = countAccepted(day, rooms.get(seed % 2), rooms.get(1 - seed % 2));
        System.out.printf("Run %d: %d of %d conflicts accepted%n", seed, accepted, conflicts);
        assertThat(100 * accepted / conflicts).isGreaterThanOrEqualTo(40);
      }
    }
  }

  private static long countAccepted(MixedDay day, LineApi proposer, LineApi addressee) {
    List<String> ids = new ArrayList<>();
    for (Conflict each : proposer.conflicts().conflicts(false)) {
      ArrangementDraft draft =
          proposer.conflicts().arrangementDraft(each.reference()).orElseThrow();
      if (draft.ownLevel() == null) {
        assertThat(draft.levelsNote()).as("the cause").isNotNull();
      }
      // An officer prefers figures that nothing is said against.
      boolean usesTimes = draft.timesNote() == null && draft.levelsNote() != null;
      if (usesTimes || draft.ownLevel() != null) {
        var request =
            new ArrangementRequest.Propose(
                each.reference(),
                usesTimes ? ArrangementForm.TIMES : ArrangementForm.LEVELS,
                draft.ownLevel(),
                draft.otherLevel(),
                String.valueOf(draft.ownTime()),
                String.valueOf(draft.otherTime()),
                null);
        ids.add(Objects.requireNonNull(assertSucceeded(proposer.submit(request)).id()));
      }
    }
    day.line.waitUntil(() -> proposalsAt(addressee, ids).size() == ids.size(), "all have arrived");
    List<Arrangement> arrived = proposalsAt(addressee, ids);
    System.out.printf("%d proposed%n", arrived.size());
    return arrived.stream().filter(each -> each.state() == ArrangementState.PROPOSED).count();
  }

  private static List<Arrangement> proposalsAt(LineApi party, List<String> ids) {
    return party.conflicts().conflicts(false).stream()
        .map(Conflict::proposal)
        .filter(each -> each != null && ids.contains(each.id()))
        .toList();
  }
}
