package hotline.console.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusedException;
import hotline.api.page.Pages;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.Samples;
import org.junit.jupiter.api.Test;

/** Tests the preview of a notice before it is sent. */
class NoticePreviewPaneTest {
  private static final String FLIGHT_FORM_FIELDS =
      "category=rescue&label=SECRET1&where=5 NM around 47.5 N 8.5"
          + " E&levels=FL180-200&when=14:07-14:50";
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void previewShowsCrossingsAndKeepsTheInput() {
    line.crossings.add(
        Samples.lateRiverCrossing("crosses the <river>: 10 min notice is asked: late"));
    Pages.Response answer = screen.postForm("/act/notices", "do=draft&" + FLIGHT_FORM_FIELDS);
    assertThat(screen.bodyHtml(answer))
        .contains(
            "then send the flight",
            "The flight crosses the &lt;river&gt;: 10 min",
            "value=\"FL180-200\"")
        .doesNotContain("Refused");
    assertThat(line.receivedRequests).noneMatch(call -> call.startsWith("Declare["));
    line.crossings.clear();
    assertThat(screen.bodyHtml(screen.postForm("/act/notices", "do=draft&" + FLIGHT_FORM_FIELDS)))
        .doesNotContain("The flight crosses");
  }

  @Test
  void onlyTheCheckButtonSendsAnEnquiry() {
    assertThat(screen.fetchHtml("/notices/new")).contains("learns the approximate area");
    screen.fetchHtml("/notices/new?do=check&category=rescue");
    screen.postForm("/act/check", "checked=/act/notices&do=check&" + FLIGHT_FORM_FIELDS);
    screen.postForm("/act/notices", "do=draft&" + FLIGHT_FORM_FIELDS);
    assertThat(line.receivedRequests).noneMatch(call -> call.startsWith("check "));

    assertThat(screen.bodyHtml(screen.postForm("/act/notices", "do=check&" + FLIGHT_FORM_FIELDS)))
        .contains("Free alternative: 20 min later", "Declare the alternative");
    assertThat(line.receivedRequests).filteredOn(call -> call.startsWith("check ")).hasSize(1);
    assertThat(line.receivedRequests).noneMatch(call -> call.startsWith("Declare["));
  }

  @Test
  void previewShowsConflictsLeadTimeAndWhatOtherPartiesWillSee() {
    assertThat(screen.fetchHtml("/notices/new")).contains("Not checked yet. Fill in");
    Pages.Response answer = screen.postForm("/act/notices", "do=draft&" + FLIGHT_FORM_FIELDS);
    assertThat(answer.status()).isEqualTo(200);
    String page = screen.bodyHtml(answer);
    assertThat(page)
        .contains(
            "1 conflict",
            "1 possible conflict",
            "Late: the terms require you to declare 10 min before",
            "S-0287",
            "S-0288",
            "Possible conflict");
    String seen = page.substring(page.indexOf("id=\"seen\""));
    seen = seen.substring(0, seen.indexOf("</section>"));
    assertThat(seen)
        .contains(" NM of ", "14:07–14:50Z")
        .contains("South has a flight nearby")
        .doesNotContain("SECRET1", "Call sign");
    assertThat(
            screen.bodyHtml(
                screen.postForm("/act/check", "checked=/act/notices&" + FLIGHT_FORM_FIELDS)))
        .contains("1 conflict", "1 possible");
    line.previewRefusal = new RefusedException("not-understood", "Give a <level>.");
    assertThat(screen.postForm("/act/notices", "do=draft&category=rescue").status()).isEqualTo(422);
    Pages.Response typing =
        screen.postForm("/act/check", "checked=/act/notices&" + FLIGHT_FORM_FIELDS);
    assertThat(typing.status()).isEqualTo(200);
    assertThat(screen.bodyHtml(typing))
        .contains("Give a &lt;level&gt;.")
        .doesNotContain("id=\"seen\"");
    assertThat(line.receivedRequests).noneMatch(call -> call.startsWith("Declare["));
  }
}
