package hotline.console.todo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.alarms.AcknowledgedItems;
import hotline.alarms.TodoService;
import hotline.api.Reply;
import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.page.Pages;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews;
import hotline.api.view.PartyState;
import hotline.api.view.StripViews;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.SampleMessages;
import hotline.console.SampleStrips;
import hotline.console.Samples;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Tests the order, size limits and acknowledgement of the to-do list. {@code NightShiftTest} covers
 * its items on real nodes.
 */
class TodoListTest {
  private final FakeLine line = new FakeLine();
  private final ScreenState screenState = new ScreenState();

  private PageContext contextForItem(String item) {
    var request =
        new Pages.Request("POST", "/", Map.of(), Map.of("item", List.of(item)), "token", Map.of());
    return PageContext.forPresent(line, request, null, screenState);
  }

  private TodoItem findSidebarItem(String title) {
    return TodoList.of(contextForItem("")).sidebarItems().stream()
        .filter(item -> titleOf(item).equals(title))
        .findFirst()
        .orElseThrow();
  }

  private static Html withBanner(PageContext page, TodoList list) {
    return Html.concat(AlarmBanner.of(page, list).render(page), list.render(page));
  }

  private String titleOf(TodoItem item) {
    return ItemCard.title(contextForItem(""), item).toPlainText();
  }

  private String bodyOf(TodoItem item) {
    return ItemCard.body(contextForItem(""), item, AdviceMode.INCLUDED).toPlainText();
  }

  @Test
  void statusTextThatRepeatsTheConditionIsShownOnce() {
    String words = "Rescue only.";
    line.setPartyStatus("south", "SUSPENDED", new Views.Condition(words, List.of()), words);
    assertThat(bodyOf(findSidebarItem("South has suspended the line"))).containsOnlyOnce(words);
  }

  @Test
  void acknowledgedItemIsSilentUntilItsCauseRecurs() {
    String title = "South is not reachable. STOP and flights do not get through: telephone South";
    line.warnings.add(
        new Views.Trouble(Samples.NOW.minusSeconds(60), "not-reachable-south", "Call.", true));
    line.warnings.add(new Views.Trouble(Samples.NOW, "line-check-east", "Test it.", true));
    var _ = AcknowledgeForm.acknowledgeItem(contextForItem(findSidebarItem(title).key()));
    assertThat(findSidebarItem(title).state()).isEqualTo(TodoItem.State.ACCEPTED);
    assertThat(findSidebarItem("The line test is overdue").state())
        .isEqualTo(TodoItem.State.UNACCEPTED);

    line.warnings.set(0, new Views.Trouble(Samples.NOW, "not-reachable-south", "Call.", true));
    assertThat(findSidebarItem(title).state()).isEqualTo(TodoItem.State.UNACCEPTED);
  }

  @Test
  void stopKeepsSoundingIfTheNodeRefusesTheAcknowledgement() {
    line.addMessage(SampleMessages.incomingStop());
    line.forcedRefusal = Reply.refused("disk", "No.");
    var _ =
        AcknowledgeForm.acknowledgeItem(contextForItem(findSidebarItem("STOP from South").key()));
    assertThat(findSidebarItem("STOP from South").state()).isEqualTo(TodoItem.State.UNACCEPTED);
  }

  @Test
  void stopAndConflictStayVisibleDuringWarningFlood() {
    for (int i = 100; i < 250; i++) {
      line.addMessage(
          Samples.message(i, "WARNING", "south", Samples.NOW.minusSeconds(i), 4, "Again."));
    }
    line.addMessage(SampleMessages.incomingStop());
    TodoList list = TodoList.of(contextForItem(""));
    assertThat(list.sidebarItems())
        .hasSizeLessThan(12)
        .anyMatch(item -> item.groupKey().equals("conflict"));
    assertThat(titleOf(list.sidebarItems().getFirst())).isEqualTo("STOP from South");
    assertThat(list.render(contextForItem("")).toPlainText()).contains("Show 146 more");
  }

  private void setStopFlood(long count, long through) {
    line.floods.clear();
    line.floods.add(
        SampleMessages.stopFlood(
            count, through, SampleMessages.incomingStop(), SampleMessages.incomingStop()));
  }

  @Test
  void floodAcknowledgementCoversOnlyDisplayedMessages() {
    setStopFlood(331, 400);
    TodoItem drawn = findSidebarItem("331 × STOP from South");
    assertThat(drawn.state()).isEqualTo(TodoItem.State.UNACCEPTED);
    assertThat(withBanner(contextForItem(""), TodoList.of(contextForItem(""))).toPlainText())
        .contains("Read all 331", "Acknowledge all");
    new ConsoleClient(line)
        .assertSelfContained("/messages/flood?key=live-stop-unacknowledged-south");

    setStopFlood(332, 401);
    var _ = AcknowledgeForm.acknowledgeItem(contextForItem(drawn.key()));
    assertThat(line.receivedRequests)
        .singleElement()
        .asString()
        .contains("AcceptFlood", "through=400");
    assertThat(findSidebarItem("332 × STOP from South").state())
        .isEqualTo(TodoItem.State.UNACCEPTED);
  }

  @Test
  void newestStopStaysVisibleAfterItsAcknowledgement() {
    for (int i = 100; i < 110; i++) {
      line.addMessage(Samples.message(i, "STOP", "south", Samples.NOW.minusSeconds(i), 4, null));
    }
    line.addMessage(Samples.message(99, "STOP", "south", Samples.NOW, 6, null));
    assertThat(TodoList.of(contextForItem("")).sidebarItems())
        .filteredOn(item -> item.groupKey().equals("STOP-south"))
        .hasSize(5)
        .last()
        .extracting(TodoItem::statementId, TodoItem::state)
        .containsExactly(Samples.statementId(99), TodoItem.State.ACCEPTED);
  }

  @Test
  void lastStopToArriveStaysVisibleWhenTheSendersClockWasSetBack() {
    for (int i = 100; i < 110; i++) {
      line.addMessage(Samples.message(i, "STOP", "south", Samples.NOW.minusSeconds(i), 4, null));
    }
    line.addMessage(
        Samples.message(99, "STOP", "south", Samples.NOW, Samples.NOW.minusSeconds(900), 6, null));
    assertThat(TodoList.of(contextForItem("")).sidebarItems())
        .extracting(TodoItem::statementId)
        .contains(Samples.statementId(99));
  }

  @Test
  void floodItemReportsOldestAndNewestMessagesAsDisplayed() {
    for (String party : List.of("north", "south")) {
      int number = party.equals("south") ? 100 : 200;
      line.floods.add(
          SampleMessages.stopFlood(
              9,
              9,
              Samples.message(number, "STOP", party, Samples.NOW.minusSeconds(9), 4, null),
              Samples.message(number + 8, "STOP", party, Samples.NOW, 4, null)));
    }
    assertThat(TodoList.of(contextForItem("")).newlyDisplayedMessageIds(false))
        .containsExactly(Samples.statementId(100), Samples.statementId(108));
  }

  @Test
  void dueItemsAreSortedByDeadline() {
    line.addOffer(Samples.offer());
    line.addMessage(
        SampleMessages.withReplyDeadline(
            Samples.message(7, "QUERY", "south", Samples.NOW, 4, "Yours?"),
            Samples.NOW.plusSeconds(5)));
    assertThat(
            TodoList.of(contextForItem("")).items().stream()
                .filter(item -> item.rank() == TodoItem.Rank.DUE)
                .map(TodoItem::time))
        .hasSize(4)
        .startsWith(Samples.NOW.plusSeconds(5))
        .isSorted();
  }

  @Test
  void stopInEffectPrecedesWarningsQuestionsAndConflicts() {
    var wilco = new MessagingViews.PartyAnswer("north", AnswerWord.WILCO, null, Samples.NOW);
    line.addMessage(SampleMessages.withAnswer(SampleMessages.incomingStop(), wilco));
    var question = Samples.message(7, "QUERY", "north", Samples.NOW, 4, "Yours?");
    line.addMessage(SampleMessages.withReplyDeadline(question, Samples.NOW.plusSeconds(5)));
    line.warnings.add(new Views.Trouble(Samples.NOW, "silent-post-ops", "Call.", true));
    assertThat(TodoList.of(contextForItem("")).items())
        .extracting(TodoItem::groupKey)
        .containsSubsequence("STOP-south", "silent", "QUERY-north", "conflict");
  }

  @Test
  void unavailableRecordSoundsAlarmAfterFailure() {
    line.recordClosedReason = "The disk is full.";
    assertThat(findSidebarItem("Only urgent messages work").state())
        .isEqualTo(TodoItem.State.QUIET);
    line.warnings.add(new Views.Trouble(Samples.NOW, "urgent-only", "The disk is full."));
    TodoItem item =
        findSidebarItem(
            "Only urgent messages work. Flights and traffic are not being checked: telephone South");
    assertThat(item.state()).isEqualTo(TodoItem.State.UNACCEPTED);
    assertThat(bodyOf(item)).contains("Call South now");
  }

  @Test
  void immediateSuspensionIsInEffectEvenIfThePartysClockIsAhead() {
    Instant ahead = Samples.NOW.plusSeconds(90);
    line.parties.add(suspendedParty("east", ahead, ahead));
    Views.PartyStatus west = suspendedParty("west", ahead, Samples.NOW);
    line.parties.add(west);
    line.channelWords.add(
        new TermsViews.ChannelWord(
            "west",
            false,
            new Views.Scope(null, null),
            PartyState.SUSPENDED,
            ahead,
            Samples.NOW,
            null,
            "",
            Samples.statementId('w'),
            true,
            false,
            List.of()));
    assertThat(new ConsoleClient(line).fetchHtml("/todo")).doesNotContain("West has suspended");
    assertThat(findSidebarItem("East has suspended the line").rank())
        .isEqualTo(TodoItem.Rank.STANDING);
    assertThat(findSidebarItem("West will suspend the line").rank()).isEqualTo(TodoItem.Rank.DUE);
  }

  private static Views.PartyStatus suspendedParty(String party, Instant effective, Instant said) {
    return new Views.PartyStatus(
        party,
        false,
        PartyState.SUSPENDED,
        effective,
        said,
        null,
        "",
        Samples.statementId(party.charAt(0)),
        true,
        Samples.NOW,
        List.of(),
        null,
        null,
        Samples.NOW);
  }

  @Test
  void lineTestIsTrackedForEachParty() {
    line.parties.add(
        new Views.PartyStatus(
            "east",
            false,
            PartyState.UNKNOWN,
            null,
            null,
            null,
            "",
            null,
            false,
            null,
            List.of(),
            null,
            null,
            null));
    assertThat(bodyOf(findSidebarItem("The line to East has never been tested")))
        .contains("Test the line");
  }

  @Test
  void stopOfAPartyThatLeftIsMarkedAsUnliftable() {
    line.addMessage(Samples.message(7, "STOP", "east", Samples.NOW, 6, null));
    assertThat(bodyOf(findSidebarItem("East has left the line and cannot lift its STOP")))
        .contains("Ask by telephone");
  }

  @Test
  void refusedStopSoundsAlarmAndNamesRefusingParty() {
    var stop = Samples.message(7, "STOP", "north", Samples.NOW, 6, null);
    var unable =
        new MessagingViews.PartyAnswer("east", AnswerWord.UNABLE, "No radio.", Samples.NOW);
    var wilco = new MessagingViews.PartyAnswer("south", AnswerWord.WILCO, null, Samples.NOW);
    line.addMessage(SampleMessages.withAnswer(SampleMessages.withAnswer(stop, wilco), unable));
    TodoItem item = findSidebarItem("Your STOP · Answered: UNABLE");
    assertThat(item.state()).isEqualTo(TodoItem.State.UNACCEPTED);
    assertThat(bodyOf(item))
        .contains("WILCO", "No radio.", "Call East now")
        .doesNotContain("Call South");
    var _ = AcknowledgeForm.acknowledgeItem(contextForItem(item.key()));
    assertThat(findSidebarItem("Your STOP · Answered: UNABLE").state())
        .isEqualTo(TodoItem.State.ACCEPTED);
  }

  @Test
  void liftMessageWarnsIfAnotherStopIsInEffect() {
    line.addMessage(SampleMessages.liftingMessage(Samples.statementId(7)));
    assertThat(TodoList.of(contextForItem("")).render(contextForItem("")).toPlainText())
        .contains("South has lifted its");
    line.addMessage(SampleMessages.incomingStop());
    assertThat(TodoList.of(contextForItem("")).render(contextForItem("")).toPlainText())
        .contains("South has lifted one alarm. A STOP is still in effect.")
        .doesNotContain("South has lifted its");
  }

  @Test
  void stopStaysVisibleWhenPartOfListFails() {
    line.addMessage(SampleMessages.incomingStop());
    line.failOffersQuery = true;
    assertThat(findSidebarItem("Some alarms cannot be checked").state())
        .isEqualTo(TodoItem.State.UNACCEPTED);
    assertThat(withBanner(contextForItem(""), TodoList.of(contextForItem(""))).toPlainText())
        .contains("STOP from South", "Conflict", "cannot be shown");
  }

  @Test
  void itemKeepsItsTitleIfItsBodyFailsToRender() {
    TodoItem item = TodoItem.of(ItemKind.OFFER, "a:", null, Sentence.verbatim("Gone"));
    assertThat(
            TodoList.of(contextForItem(""), List.of(item)).render(contextForItem("")).toPlainText())
        .contains("Gone", "cannot be shown", "Acknowledge");
  }

  @Test
  void itemThatFailsToRenderStillSoundsAndLeavesTheOthersInTheList() {
    TodoItem broken =
        TodoItem.of(
            ItemKind.STOP, "a:", SampleMessages.incomingStop(), Sentence.verbatim("Broken"));
    TodoItem sound = TodoItem.of(ItemKind.RULE_FAILED, "b:", null, Sentence.verbatim("Intact"));
    TodoList list = TodoList.of(contextForItem(""), List.of(broken, sound));
    // The item's "Acknowledge" names the post, and is outside the item's body.
    FakeLine failing =
        new FakeLine() {
          @Override
          public synchronized List<MessagingViews.Watch> watch() {
            throw new IllegalStateException("no posts");
          }
        };
    PageContext page =
        PageContext.forPresent(failing, contextForItem("").request(), null, screenState);

    assertThat(withBanner(page, list).renderDocument())
        .containsSubsequence(
            "data-state=\"unaccepted\" data-key=\"a:\"", "Broken", "value=\"a:\"", "Intact");
  }

  @Test
  void restorationKeepsSoundingButMovesBelowImminentConflicts() {
    TodoItem restored =
        TodoItem.of(ItemKind.RESTORATION, "restored:", null, Sentence.verbatim("Restored"))
            .withRaised(Samples.NOW);

    assertThat(restored.sounds()).isTrue();
    assertThat(restored.section(Samples.NOW.plusSeconds(299))).isEqualTo(TodoSection.ACT_NOW);
    assertThat(restored.section(Samples.NOW.plusSeconds(540))).isEqualTo(TodoSection.INFORMATION);
  }

  @Test
  void informationIsListedBelowWhatNeedsAction() {
    var wilco = new MessagingViews.PartyAnswer("south", AnswerWord.WILCO, null, Samples.NOW);
    var warning = Samples.message(7, "WARNING", "north", Samples.NOW, 6, "Traffic.");
    line.addMessage(SampleMessages.withAnswer(warning, wilco));
    line.warnings.add(
        new Views.Trouble(Samples.NOW.plusSeconds(1), "disk-low", "Free some space."));

    List<TodoItem> items = TodoList.of(contextForItem("")).items();
    TodoItem answer = items.getLast();
    assertThat(items)
        .extracting(TodoItem::kind)
        .containsSubsequence(ItemKind.NODE_WARNING, ItemKind.ANSWER);
    assertThat(answer.section(Samples.NOW.plusSeconds(299))).isEqualTo(TodoSection.INFORMATION);
    assertThat(answer.section(Samples.NOW.plusSeconds(300))).isEqualTo(TodoSection.LATER);
  }

  @Test
  void acknowledgementDoesNotCoverALaterEscalation() {
    line.warnings.add(new Views.Trouble(Samples.NOW, "feed-mast", "Silent.", true));
    String feedTitle =
        "A traffic feed has a fault. Traffic alerts may be missing: monitor traffic by other means";
    TodoItem fault = findSidebarItem(feedTitle);
    var by = new TodoApi.Acknowledgement(null, Samples.NOW);

    line.todo().acknowledgeItems(List.of(fault.withSeverity(Severity.MINOR)), by);
    assertThat(findSidebarItem(feedTitle).sounds()).isTrue();
    line.todo().acknowledgeItems(List.of(fault.withState(TodoItem.State.UNSEEN)), by);
    assertThat(findSidebarItem(feedTitle).sounds()).isTrue();
    line.todo().acknowledgeItems(List.of(fault), by);
    assertThat(findSidebarItem(feedTitle).sounds()).isFalse();
  }

  @Test
  void ownAircraftOutsideItsFlightSoundsAndCanBeReportedFromItsCard() {
    line.stripsNeedingAttention = SampleStrips.attentionFor(StripViews.Concern.DEVIATION);
    assertThat(TodoList.of(contextForItem("")).items())
        .filteredOn(item -> item.kind() == ItemKind.OWN_AIRCRAFT_OFF_PLAN)
        .isNotEmpty()
        .allMatch(item -> item.sounds() && bodyOf(item).contains("Report"));
  }

  @Test
  void ownStopWithAnOverdueAnswerSoundsAndOffersACall() {
    var stop = Samples.message(7, "STOP", "north", Samples.NOW.minusSeconds(60), 6, null);
    line.addMessage(SampleMessages.withAnswerDue(stop, Samples.NOW.minusSeconds(1)));
    TodoItem item = findSidebarItem("Your STOP · Acknowledged by M. Okafor");
    assertThat(item.sounds()).isTrue();
    assertThat(bodyOf(item)).contains("Call South now");
  }

  @Test
  void ownStopWhoseAnswerIsNotYetDueIsSilent() {
    var stop = Samples.message(7, "STOP", "north", Samples.NOW.minusSeconds(59), 6, null);
    line.addMessage(SampleMessages.withAnswerDue(stop, Samples.NOW.plusSeconds(1)));
    TodoItem item = findSidebarItem("Your STOP · Acknowledged by M. Okafor");
    assertThat(item.sounds()).isFalse();
    assertThat(bodyOf(item)).doesNotContain("Call South now");
  }

  /** A pager would send a second page for a new id. */
  @Test
  void conflictKeepsItsIdWhenItBecomesImminent() {
    var conflict = line.conflicts.getFirst();
    var now = new AtomicReference<>(conflict.overlapStart().minusSeconds(3_600));
    var todo =
        new TodoService(
            line,
            new AcknowledgedItems(List.of(), _ -> {}),
            Runnable::run,
            now::get,
            () -> 0,
            wait -> wait);
    Supplier<TodoItem> item =
        () ->
            todo.readList(TodoApi.Patience.LONG).items().stream()
                .filter(each -> conflict.equals(each.subject()))
                .findFirst()
                .orElseThrow();

    TodoItem distant = item.get();
    now.set(conflict.overlapStart().minusSeconds(60));
    assertThat(item.get().id()).isEqualTo(distant.id());
    assertThat(item.get().occurrenceId()).isNotEqualTo(distant.occurrenceId());
  }

  @Test
  void longTextIsNotTruncatedInsideNumber() {
    line.addMessage(
        Samples.message(7, "STOP", "north", Samples.NOW, 6, "ab ".repeat(52) + "FL380 now"));
    assertThat(bodyOf(findSidebarItem("Your STOP · Acknowledged by M. Okafor")))
        .contains("ab …")
        .doesNotContain("FL38");
  }

  @Test
  void emptyListShowsNumberOfUncheckedAircraft() {
    var sky = line.trafficSummary();
    assertThat(TodoList.of(contextForItem(""), List.of()).render(contextForItem("")).toPlainText())
        .contains(
            "Aircraft checked: " + sky.watched(), "Not checked: " + (sky.live() - sky.watched()));
  }
}
