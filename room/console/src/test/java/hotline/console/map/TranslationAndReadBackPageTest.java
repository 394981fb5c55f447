package hotline.console.map;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.RequestEnumParser;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.SignedBy;
import hotline.api.view.Understood;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.Samples;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests translations, read-backs and acknowledgement timers on the pages. */
class TranslationAndReadBackPageTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  private static MessagingViews.Message sampleMessage(
      String kind,
      boolean own,
      @Nullable String text,
      Understood.@Nullable ReadBack read,
      List<Understood.Translated> translations,
      @Nullable Instant acceptBy) {
    MessagingViews.Message sample =
        Samples.message(70, kind, own ? "north" : "south", Samples.NOW, 4, text);
    return new MessagingViews.Message(
        sample.id(),
        RequestEnumParser.parse(MessageKind.class, kind),
        sample.urgent(),
        sample.from(),
        own,
        sample.to(),
        sample.signed(),
        null,
        text,
        "ru",
        sample.place(),
        sample.band(),
        List.of("S-0288"),
        sample.delivery(),
        sample.answers(),
        sample.alarm(),
        false,
        sample.way(),
        sample.mode(),
        sample.index(),
        sample.by(),
        null,
        new Understood(
            null,
            read,
            translations,
            acceptBy,
            null,
            null,
            List.of("south"),
            List.of(),
            null,
            null));
  }

  @Test
  void freeTextIsUnofficialUntilAnInterpreterSignsATranslation() {
    line.addMessage(sampleMessage("TEXT", false, "Мы уходим", null, List.of(), null));
    String page = "/messages/" + Samples.statementId(70);
    assertThat(screen.fetchHtml(page)).contains("Мы уходим", "unofficial", "Sign this translation");
    Understood.Translated translated =
        new Understood.Translated(
            Samples.statementId(71),
            "north",
            "en",
            "We <i>leave",
            new SignedBy("Anna K.", "ok"),
            Samples.NOW);
    FakeLine again = new FakeLine();
    again.addMessage(sampleMessage("TEXT", false, "Мы уходим", null, List.of(translated), null));
    assertThat(new ConsoleClient(again).fetchHtml(page))
        .contains("Мы уходим", "We &lt;i&gt;leave", "Anna K.")
        .doesNotContain("unofficial");
    var _ =
        screen.postForm("/act/translations/" + Samples.statementId(70), "words=We+leave&into=en");
    assertThat(line.receivedRequests)
        .anyMatch(call ->
            call.contains("kind=TEXT") && call.contains("translates=" + Samples.statementId(70)));
  }

  @Test
  void incorrectReadBackIsShownAsNotAgreed() {
    assertThat(screen.fetchHtml("/notices/S-0288"))
        .contains("Read back to South")
        .doesNotContain("Read back by");
    line.addMessage(
        sampleMessage(
            "QUERY",
            true,
            "Right?",
            new Understood.ReadBack(false, Sentence.verbatim("ANOTHER PLACE")),
            List.of(),
            null));
    assertThat(screen.fetchHtml("/notices/S-0288")).contains("Not agreed", "ANOTHER PLACE");
    var _ =
        screen.postForm("/act/notices/S-0288/read-back", "position=N+47&floor=FL100&ceiling=FL200");
    assertThat(line.receivedRequests).anyMatch(call -> call.contains("readsBack=true"));
  }

  /** A notice travels only through the record, and needs no acknowledgement. */
  @Test
  void noticeHasNoDeliveredOrAnsweredStep() {
    assertThat(screen.fetchHtml("/notices/S-0288"))
        .contains("<b>confirmed</b>")
        .doesNotContain("<b>delivered</b>", "<b>answered</b>");
  }

  /**
   * Officers rarely end a notice explicitly, so expired ones would otherwise crowd out current
   * flights.
   */
  @Test
  void expiredNoticesAreHiddenByDefault() {
    var band = Samples.bandInFeet(10_000, 20_000);
    line.addNotice(
        Samples.notice(
            "N-0401", "north", "patrol", null, band, "12:00:00", "13:00:00", List.of(), 0));
    line.addMessage(Samples.message(60, "STOP", "south", Samples.NOW, 4, null));
    assertThat(screen.fetchHtml("/messages/" + Samples.statementId(60)))
        .contains("Your flights, soonest first", "DLH4YK")
        .doesNotContain("N-0401");
    for (String page : List.of("/", "/" + MapData.MAP_DATA_PATH, "/paper")) {
      assertThat(screen.fetchHtml(page))
          .as(page)
          .containsAnyOf("N-0412", "DLH4YK")
          .doesNotContain("N-0401");
    }
    assertThat(screen.fetchHtml("/flights?over=yes")).contains("N-0401");
  }

  @Test
  void senderAndReceiverSeeTheSameAcknowledgementTimer() {
    String page = "/messages/" + Samples.statementId(70);
    for (boolean own : new boolean[] {true, false}) {
      for (long seconds : new long[] {20, -20}) {
        FakeLine other = new FakeLine();
        other.addMessage(
            sampleMessage("STOP", own, null, null, List.of(), Samples.NOW.plusSeconds(seconds)));
        assertThat(new ConsoleClient(other).fetchHtml(page))
            .contains(
                seconds > 0 ? "left to acknowledge" : "past the time to acknowledge",
                "call by voice");
      }
    }
  }
}
