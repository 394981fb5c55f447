package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.WarningKind;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.MessagingViews.PartyAnswer;
import hotline.api.view.Views;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a collision course hides no party's STOP on a line of three parties. */
class SeveralStopsTest extends EncounterFixture {
  @BeforeEach
  void addAPartyAndACollisionCourse() {
    line.parties.add(Samples.partyInForce("east", false));
    line.alerts.add(alert(7, MissThreat.COLLISION_COURSE, false));
  }

  private static Message message(int number, String kind, String from) {
    return Samples.message(number, kind, from, Samples.NOW.minusSeconds(70 - number), 4, "Now.");
  }

  private static Message answered(Message message, String party, AnswerWord word) {
    return SampleMessages.withAnswer(message, new PartyAnswer(party, word, null, Samples.NOW));
  }

  private void assertAllStayInView(Message... messages) {
    for (Message message : messages) {
      line.addMessage(message);
    }
    String list = list();
    assertThat(messages)
        .extracting(Message::id)
        .allMatch(id -> banner().contains(id) != isPinned(list, id));
    assertThat(text(worstCard())).contains("Collision course");
  }

  private String banner() {
    String page = list();
    return page.substring(page.indexOf("id=\"alarm-banner\""), page.indexOf("class=\"bar\""));
  }

  private static boolean isPinned(String list, String id) {
    return list.matches("(?s).*:" + id + "[^>]*data-pin=\"stop\".*");
  }

  @Test
  void stopsOfTwoParties() {
    assertAllStayInView(message(61, "STOP", "south"), message(62, "STOP", "east"));
  }

  @Test
  void answeredStopBesideTheNewStopOfAnotherParty() {
    assertAllStayInView(
        answered(message(61, "STOP", "south"), "north", AnswerWord.WILCO),
        message(62, "STOP", "east"));
  }

  @Test
  void distressOfTwoParties() {
    assertAllStayInView(message(61, "DISTRESS", "south"), message(62, "DISTRESS", "east"));
  }

  @Test
  void ourStopBesideOurDistress() {
    assertAllStayInView(message(61, "DISTRESS", "north"), message(62, "STOP", "north"));
  }

  @Test
  void ourRefusedStopBesideTheDistressOfAThirdParty() {
    assertAllStayInView(
        answered(message(61, "STOP", "north"), "south", AnswerWord.UNABLE),
        message(62, "DISTRESS", "east"));
  }

  @Test
  void manyStopsOfOnePartyTakeOnePlaceBelowTheBanner() {
    for (int number = 61; number < 68; number++) {
      line.addMessage(message(number, "STOP", "south"));
    }
    assertAllStayInView(message(68, "STOP", "east"));
    assertThat(ConsoleClient.countOccurrences(list(), "data-pin=\"stop\"")).isEqualTo(2);
  }

  @Test
  void unreadableStop() {
    line.warnings.add(
        new Views.Trouble(Samples.NOW, WarningKind.UNREADABLE_STOP.about("east"), "Unreadable."));
    assertThat(list()).containsPattern("unreadable-stop-east[^>]*data-pin=\"stop\"");
  }

  @Test
  void bannerCountsTheStopsForWhichItHasNoRow() {
    line.addMessage(message(61, "STOP", "south"));
    line.addMessage(message(62, "STOP", "east"));
    line.addMessage(message(63, "STOP", "east"));
    assertThat(text(banner())).contains("from South", "from East", "Others not acknowledged: 1");
  }
}
