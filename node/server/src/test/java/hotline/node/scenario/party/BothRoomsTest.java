package hotline.node.scenario.party;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusalCodes;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.MessagingViews;
import hotline.api.view.PartyState;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a change of the line's status or of the watch shows in each room that it concerns. */
@GateTest
class BothRoomsTest {
  private TwoNodes line;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterEach
  void stop() throws IOException {
    line.close();
  }

  private String submit(LineApi party, Request request) {
    String id = Objects.requireNonNull(assertSucceeded(party.submit(request)).id());
    line.awaitAllEntriesConfirmedAtSouth();
    return id;
  }

  private static List<TodoItem> items(LineApi party, ItemKind kind) {
    return party.todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(each -> each.kind() == kind)
        .toList();
  }

  private static List<String> titles(LineApi party, ItemKind kind) {
    return items(party, kind).stream().map(each -> each.title().toString()).toList();
  }

  @Test
  void announcedSuspensionIsListedUntilItTakesEffect() {
    String start = line.clock.instant().plusSeconds(600).toString();
    submit(line.south(), new StatusRequest.State(PartyState.SUSPENDED, start, null, "Firing."));
    assertThat(titles(line.north(), ItemKind.ANNOUNCED_SUSPENSION))
        .containsExactly("South will suspend the line");
    assertThat(items(line.north(), ItemKind.ANNOUNCED_SUSPENSION)).allMatch(TodoItem::sounds);
    assertThat(items(line.south(), ItemKind.ANNOUNCED_SUSPENSION))
        .singleElement()
        .matches(each -> !each.sounds());
    assertThat(items(line.north(), ItemKind.SUSPENSION)).isEmpty();

    line.advanceClockMinutes(11);
    line.waitUntil(() -> !items(line.north(), ItemKind.SUSPENSION).isEmpty(), "the suspension");
    assertThat(items(line.north(), ItemKind.ANNOUNCED_SUSPENSION)).isEmpty();
  }

  @Test
  void partyLearnsThatItsOfferWasRefusedOrHasLapsed() {
    submit(line.south(), new StatusRequest.State(PartyState.SUSPENDED, null, null, "Firing."));
    String offer = submit(line.north(), new StatusRequest.Offer(null, "Medical only.", 3_600));
    submit(line.south(), new StatusRequest.Decide(offer, StatusRequest.Verb.REFUSE, "Not yet."));
    assertThat(titles(line.north(), ItemKind.CASEWORK))
        .containsExactly("South has refused the offer to restore the line");
    assertThat(line.north().casework().waitingItems().getFirst().subject()).isEqualTo("Not yet.");

    submit(line.north(), new StatusRequest.Offer(null, "By day only.", 60));
    line.advanceClockMinutes(2);
    line.runFor(Duration.ofSeconds(2));
    assertThat(titles(line.north(), ItemKind.CASEWORK))
        .contains("The offer to restore the line was not accepted in time");
    assertThat(items(line.south(), ItemKind.CASEWORK)).isEmpty();
  }

  private static MessagingViews.Watch watchOfSouth(LineApi party) {
    return party.watches().watch().stream()
        .filter(each -> each.party().equals(SOUTH))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void watchIsHandedOverWhileTheHostIsDown() throws IOException {
    String post = watchOfSouth(line.south()).post();
    submit(line.south(), new WatchRequest.Take(post, "First", true));
    line.stop(NORTH);

    assertSucceeded(
        line.south().submit(new WatchRequest.HandOver(post, "Second", List.of(), "No radar.")));
    assertThat(watchOfSouth(line.south()))
        .returns("First", MessagingViews.Watch::officer)
        .returns("Second", MessagingViews.Watch::handingTo)
        .returns("No radar.", MessagingViews.Watch::note);
    assertThat(line.south().submit(new WatchRequest.Take(post, "Second", false)).code())
        .isEqualTo(RefusalCodes.OPEN_ITEMS_NOT_READ);

    assertSucceeded(line.south().submit(new WatchRequest.Take(post, "Second", true)));
    line.stop(SOUTH);
    line.start(SOUTH);
    MessagingViews.Watch unrecorded = watchOfSouth(line.south());
    assertThat(unrecorded.officer()).isEqualTo("Second");
    assertThat(unrecorded.handingTo()).isNull();
    assertThat(watchOfSouth(line.south().fromMemory()).officer()).isEqualTo("Second");

    line.start(NORTH);
    line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "the recording");
    assertThat(watchOfSouth(line.south())).isEqualTo(unrecorded);
    assertThat(watchOfSouth(line.north()).officer()).isEqualTo("Second");
  }
}
