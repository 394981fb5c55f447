package hotline.line.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.WatchBody;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.watch.Watch;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how officers take the watch at a post and hand it over to one another. */
class WatchTest {
  private static final StatementId PENDING_MESSAGE_ID = StatementId.of(new byte[32]);

  private final TestLine line = TestLine.createWithTwoParties();

  @Test
  void handoverCompletesWhenNamedOfficerTakesWatch() {
    assertThat(submitHandover("Boris")).isEqualTo("no-watch");
    assertThat(takeWatch("Anna").taken()).isEqualTo(Watch.Taken.FRESH);
    assertThat(submitHandover("Boris")).isEqualTo("ok");
    assertThat(currentDutyWatch().officer()).as("until Boris takes it").isEqualTo("Anna");
    assertThat(currentDutyWatch().handingTo()).isEqualTo("Boris");
    Watch taken = takeWatch("Boris");
    assertThat(taken.taken()).isEqualTo(Watch.Taken.AS_NAMED);
    assertThat(taken.handingTo()).isNull();
    assertThat(taken.open()).containsExactly(PENDING_MESSAGE_ID);
  }

  @Test
  void watchRecordsThatNewOfficerWasNotTheNamedSuccessor() {
    takeWatch("Anna");
    assertThat(takeWatch("Boris").taken()).isEqualTo(Watch.Taken.UNNAMED);
    submitHandover("Chen");
    assertThat(takeWatch("Dora").taken()).isEqualTo(Watch.Taken.OTHER_THAN_NAMED);
  }

  @Test
  void eachPartyAndPostHasItsOwnWatch() {
    takeWatch("Anna");
    assertThat(line.state.watches().watchAt("south", "duty")).isEmpty();
    assertThat(line.state.watches().watchAt("north", "watch")).isEmpty();
    assertThat(line.submit("north", new WatchBody.Take("attic", "Anna")).code())
        .isEqualTo("post-unknown");
  }

  @Test
  void liveAndExerciseModesHaveSeparateWatches() {
    takeWatch("Anna");
    submitAsExercise(new WatchBody.Take("duty", "Trainee"));
    submitAsExercise(new WatchBody.Handover("duty", "Other trainee", List.of()));
    assertThat(submitHandover("Boris")).isEqualTo("ok");
    Watch live = line.state.watches().watchAt("north", "duty", Mode.LIVE).orElseThrow();
    assertThat(live.officer()).isEqualTo("Anna");
    assertThat(live.handingTo()).isEqualTo("Boris");
    assertThat(line.state.watches().watchAt("north", "duty", Mode.EXERCISE).orElseThrow().officer())
        .isEqualTo("Trainee");
    assertThat(line.state.watches().watchAt("north", "duty", Mode.TEST)).isEmpty();
  }

  private void submitAsExercise(WatchBody body) {
    TestSigner north = line.nodeSigner("north");
    assertThat(line.submit(north, line.draft(north, body).withMode(Mode.EXERCISE)).code())
        .isEqualTo("ok");
  }

  private Watch takeWatch(String officer) {
    line.submitAccepted("north", new WatchBody.Take("duty", officer));
    return currentDutyWatch();
  }

  private String submitHandover(String relievingOfficer) {
    return line.submit(
            "north", new WatchBody.Handover("duty", relievingOfficer, List.of(PENDING_MESSAGE_ID)))
        .code();
  }

  private Watch currentDutyWatch() {
    return line.state.watches().watchAt("north", "duty").orElseThrow();
  }
}
