package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.ConflictName;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.TrafficWarning;
import hotline.console.todo.ItemCard;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how the cards present a conflict, a person, the action "Call" and a WARNING. */
class CardsTest {
  private static final String RING = "data-call-action=\"ring\"";
  private static final String TELEPHONE_BUTTON = "class=\"btn go big\" href=\"tel:+41225550142\"";

  static final String GENERATED_WARNING =
      "Two aircraft are predicted to lose separation at 08:07:31Z. Going straight on they are"
          + " nearest at 08:07:46Z: 3.4 NM and 25 ft. One is at 208° 51.8 NM from Zurich, FL380,"
          + " track 290, 430 kt. The other is at 218° 60.8 NM from Zurich, FL380, track 027, 470 kt."
          + " Is one yours? Say what it will do. Radio: guard 121.5 MHz, guard-uhf 243 MHz."
          + " Advice on our screen for our aircraft (the second one) at 08:06:30Z: CLIMB TO FL390.";

  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  /** Returns the markup of the first item whose key begins with the prefix. */
  private String card(String keyPrefix) {
    String list = screen.fetchAlarmFragment();
    int start = list.indexOf("data-key=\"" + keyPrefix, list.indexOf("id=\"todo-list\""));
    assertThat(start).as(keyPrefix).isPositive();
    int next = list.indexOf("<li class=\"item", start);
    return list.substring(start, next < 0 ? list.length() : next);
  }

  private static String textOf(String markup) {
    return markup.replaceAll("<[^>]*>", "").replaceAll("\\s+", " ");
  }

  /** The parties can run different releases, so the expected name must never be changed. */
  @Test
  void conflictHasTheSameNameForBothParties() {
    assertThat(ConflictName.of("N-8ZHAX", "N-CHJGS"))
        .isEqualTo(ConflictName.of("N-CHJGS", "N-8ZHAX"))
        .isEqualTo("K166");
  }

  @Test
  void conflictHasOneNameOnItsCardAndOnTheMap() {
    line.nextTakeOffs.put(Samples.entityId(412), Samples.NOW.plusSeconds(300));
    String name = line.conflicts.getFirst().name();

    assertThat(textOf(card("conflict:")))
        .contains(
            "Conflict " + name + ": DLH4YK", "Move clear of South", "Closest 2.0 NM and 700 ft");
    assertThat(screen.fetchHtml("/map.json")).contains("\"name\":\"" + name + "\"");
  }

  @Test
  void conflictBeyondTheMinimaSaysWhyItIsListed() {
    String reason = "Separation can be lost. These figures hold only if";

    assertThat(conflictCard(12_408_400, 0)).contains("Closest 6.7 NM and 0 ft", reason);
    assertThat(conflictCard(6_852_400, 1_000)).contains(reason);
    assertThat(conflictCard(9_259_000, 999)).doesNotContain(reason);
  }

  @Test
  void answerThatIsNegativeOrHasATextIsNotFolded() {
    assertThat(ItemCard.fitsOneLine(answeredQuestion(AnswerWord.AFFIRM, ""))).isTrue();
    assertThat(ItemCard.fitsOneLine(answeredQuestion(AnswerWord.NEGATIVE, ""))).isFalse();
    assertThat(ItemCard.fitsOneLine(answeredQuestion(AnswerWord.AFFIRM, "Until 14:30."))).isFalse();
  }

  private static TodoItem answeredQuestion(AnswerWord word, String text) {
    var question = MessageRequest.Send.toAll(MessageKind.QUERY, "Is the range closed?", null);
    MessagingViews.Message message =
        SampleMessages.withAnswer(
            SampleMessages.sentByNorth(Samples.statementId(96), question),
            new MessagingViews.PartyAnswer("south", word, text, Samples.NOW));
    return TodoItem.of(ItemKind.ANSWER, "answer-north:", message, Sentence.verbatim("Answer"));
  }

  private String conflictCard(long horizontalMm, long verticalFeet) {
    line.conflicts.clear();
    line.conflicts.add(SampleConflicts.create(0, "S-0", horizontalMm, verticalFeet));
    return textOf(card("conflict:"));
  }

  @Test
  void conflictsWithTheSameNameAreToldApartByTheirReferences() {
    Conflict first = line.conflicts.getFirst();
    String chosen =
        IntStream.range(0, 1_000_000)
            .mapToObj(i -> "X-" + i)
            .filter(each -> ConflictName.of(first.ownReference(), each).equals(first.name()))
            .findFirst()
            .orElseThrow();
    line.conflicts.add(SampleConflicts.create(0, chosen));

    assertThat(textOf(screen.fetchAlarmFragment()))
        .contains(first.name() + " (C-31)", first.name() + " (C-100)");
  }

  @Test
  void callRingsAReachablePartyAndOtherwiseLeadsWithItsTelephoneNumber() {
    line.addMessage(Samples.message(7, "STOP", "north", Samples.NOW, 4, null));
    assertThat(card("STOP-north")).containsSubsequence(RING, "Call South now", "tel:");

    line.warnings.add(new Views.Trouble(Samples.NOW, "not-reachable-south", "Call.", true));
    assertThat(card("STOP-north")).contains(TELEPHONE_BUTTON).doesNotContain(RING);
  }

  @Test
  void callDoesNotRingForAStopThatHasNotArrived() {
    line.addMessage(Samples.message(7, "STOP", "north", Samples.NOW, 1, null));

    assertThat(card("STOP-north")).contains(TELEPHONE_BUTTON).doesNotContain(RING);
  }

  @Test
  void personIsShownWithARoleOnlyIfItIsNotThatOfAnOfficer() {
    line.calls.set(true, CallState.CONNECTED, null);

    assertThat(textOf(card("call-south")))
        .contains("M. Okafor", "Д. Соколова · interpreter")
        .doesNotContain("officer");
  }

  @Test
  void generatedWarningIsPresentedFromItsData() {
    line.addMessage(Samples.message(7, "WARNING", "south", Samples.NOW, 4, GENERATED_WARNING));

    assertThat(textOf(card("WARNING-south")))
        .containsSubsequence(
            "too close at 08:07:31Z",
            "Aircraft 1 FL380, track 290, 430 kt",
            "Aircraft 2 FL380, track 027, 470 kt",
            "guard 121.5 MHz, guard-uhf 243 MHz",
            "Aircraft 1: 208° 51.8 NM from Zurich",
            "Aircraft 2: 218° 60.8 NM from Zurich",
            "3.4 NM and 25 ft, at 08:07:46Z",
            "Aircraft 2, at 08:06:30Z: CLIMB TO FL390",
            "Is one of these aircraft yours?")
        .doesNotContain("Going straight on");
    assertThat(screen.fetchHtml("/messages/" + Samples.statementId(7))).contains(GENERATED_WARNING);
  }

  /** Wherever a sender inserts words of its own, the officer sees them. */
  @GateTest
  @Test
  void wordsInsertedIntoAGeneratedWarningAreNeverHidden() {
    for (String words : List.of(" We fire.", " FIRE", "FIRE")) {
      for (int at = 0; at <= GENERATED_WARNING.length(); at++) {
        String text = new StringBuilder(GENERATED_WARNING).insert(at, words).toString();
        if (TrafficWarning.parse(text).isPresent() || at % 100 == 0) {
          FakeLine other = new FakeLine();
          other.addMessage(Samples.message(7, "WARNING", "south", Samples.NOW, 4, text));
          assertThat(new ConsoleClient(other).fetchAlarmFragment()).as(text).contains(words);
        }
      }
    }
  }

  @Test
  void anotherPartysTextIsShownInFullEvenAfterItHasBeenAnswered() {
    String text = "The corridor closes at noon. ".repeat(30) + "Except for rescue.";
    var stop = Samples.message(7, "STOP", "south", Samples.NOW, 6, text);
    var wilco = new MessagingViews.PartyAnswer("north", AnswerWord.WILCO, null, Samples.NOW);
    line.addMessage(SampleMessages.withAnswer(stop, wilco));

    assertThat(card("STOP-south")).contains(text);
  }

  @Test
  void floodShowsItsNewestAndOldestTextsInFull() {
    String text = "The corridor closes at noon. ".repeat(30);
    line.floods.add(
        SampleMessages.stopFlood(
            9,
            9,
            Samples.message(7, "STOP", "south", Samples.NOW, 4, text + "Except for rescue."),
            Samples.message(8, "STOP", "south", Samples.NOW, 4, text + "Without exception.")));

    assertThat(bannerText()).contains("It has a long text.").doesNotContain("corridor");
    assertThat(screen.fetchHtml("/todo"))
        .contains(text + "Except for rescue.", text + "Without exception.");
  }

  @Test
  void bannerShowsATextInFullOrNotAtAll() {
    String text = "The corridor closes at noon. ".repeat(6) + "Except for rescue.";
    line.addMessage(Samples.message(7, "STOP", "south", Samples.NOW, 4, text));
    assertThat(bannerText()).contains("It has a long text.").doesNotContain("corridor");

    line.addMessage(Samples.message(8, "STOP", "south", Samples.NOW.minusSeconds(9), 4, "Land."));
    assertThat(bannerText()).contains("Land.").doesNotContain("It has a long text.");
  }

  private String bannerText() {
    String markup = screen.fetchAlarmFragment();
    int start = markup.indexOf("<li class=\"item p1 alarm-banner\"");
    return textOf(markup.substring(start, markup.indexOf("</li>", start)));
  }

  private String cardOfOverdueLifting(int completedSteps) {
    line.warnings.add(
        new Views.Trouble(Samples.NOW, "unheard-" + Samples.statementId(96), "Call.", true));
    line.addMessage(SampleMessages.overdueOwnLifting(completedSteps));
    return card("lifting-north");
  }

  @Test
  void liftingThatHasNotArrivedAsksForACall() {
    assertThat(cardOfOverdueLifting(1))
        .contains("NOT DELIVERED", TELEPHONE_BUTTON, "Acknowledge <");
  }

  @Test
  void deliveredLiftingDoesNotEscalate() {
    assertThat(cardOfOverdueLifting(4)).doesNotContain("Call South", "Acknowledge <");
  }

  @Test
  void everyCardHasAtMostOneMainAction() {
    SampleConflicts.add(line, 0, 4);
    line.alerts.set(0, SampleTraffic.alert(8, "PREDICTED", "UNACCEPTED"));
    line.addMessage(SampleMessages.incomingStop());
    line.addMessage(Samples.message(7, "WARNING", "north", Samples.NOW, 4, GENERATED_WARNING));
    String page = screen.fetchHtml("/todo");

    assertThat(page.substring(page.indexOf("id=\"todo-all\"")).split("<li class=\"item", -1))
        .hasSizeGreaterThan(8)
        .allMatch(card -> ConsoleClient.countOccurrences(card, "class=\"btn go") <= 1);
  }

  @Test
  void handOverPrecedesTheOpenItemsOfWhichMostConflictsAreFolded() {
    SampleConflicts.add(line, 0, 45);
    String page = screen.fetchHtml("/watch");

    assertThat(textOf(page.substring(page.indexOf("name=\"toOfficer\""))))
        .containsSubsequence("Hand over", "open items are handed over", "43 more conflicts");
  }
}
