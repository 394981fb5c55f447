package hotline.console.terms;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that new terms are drafted clause by clause, and previewed before they are proposed. */
class TermsFormTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void everyClauseHasAFieldWithItsCurrentValue() {
    screen.assertSelfContained("/terms/draft");
    assertThat(screen.fetchHtml("/terms")).contains("href=\"/terms/draft\"");
    assertThat(screen.fetchHtml("/terms?at=14:02Z")).doesNotContain("/terms/draft");
    assertThat(screen.fetchHtml("/terms/draft"))
        .contains("name=\"c-host\"", "name=\"c-reply-by\"", "name=\"r-zones-title\"")
        .contains("value=\"1 min\"", "46 N 8 E\n46 N 9 E", "name=\"c-effective\"")
        .contains("name=\"after\" value=\"af00\"", "Terms 9, not proposed")
        .doesNotContain("Sign and propose terms");
  }

  @Test
  void errorIsShownAtItsClauseAndOtherInputIsKept() {
    Pages.Response answer =
        screen.postForm(
            "/act/terms/sheet",
            "page=/terms/draft&do=look&after=af00&c-reply-by=soon&c-host=south");
    assertThat(answer.status()).isEqualTo(200);
    assertThat(screen.bodyHtml(answer))
        .contains("clause p2", "Give a time: 30 s.", "Correct 1 clause.")
        .contains("aria-invalid=\"true\"", "value=\"soon\"", "value=\"south\"")
        .doesNotContain("Sign and propose terms");
    assertThat(line.receivedRequests).isEmpty();
  }

  @Test
  void proposalCarriesTheHashOfThePreview() {
    String looked =
        screen.bodyHtml(
            screen.postForm(
                "/act/terms/sheet",
                "page=/terms/draft&do=look&after=af00&c-reply-by=2 min&lapses="));
    assertThat(looked)
        .contains("Nothing sent yet", "1 clause changes.", "<del>1</del>", "<ins>2</ins>")
        .contains("name=\"hash\" value=\"bead01\"", "Sign and propose terms 9");
    assertThat(line.receivedRequests).isEmpty();
    Pages.Response done =
        screen.postForm(
            "/act/terms/sheet",
            "page=/terms/draft&do=propose&after=af00&hash=bead01&c-reply-by=2 min&lapses=14:00Z");
    assertThat(done.status()).isEqualTo(303);
    assertThat(line.receivedRequests)
        .containsExactly(
            "Sheet[after=af00, clauses=[SheetClause[name=reply-by, values=[2 min]]],"
                + " hash=bead01, lapses=14:00Z]");
  }

  @Test
  void everyNotationSurvivesItsRow() {
    String corridor = "c = C = corridor = 46 N 8 E; 47 N 8 E = width 5 NM = FL100 to FL200";
    Map.of(
            RowClause.ZONES, "east = East = 46 N 8 E; 46 N 9 E; 47 N 9 E = 3 NM = 1000 ft",
            RowClause.LINES, corridor + " = right south = ahead 30 min",
            RowClause.FREQUENCIES, "guard = 121.5 MHz",
            RowClause.POINTS, "zurich = Zurich = 47.46 N 8.55 E")
        .forEach((type, text) -> assertThat(type.format(type.parse(text))).isEqualTo(text));
    assertThat(RowClause.LINES.parse(corridor).values())
        .containsEntry("width", "5 NM")
        .containsEntry("levels", "FL100 to FL200");
  }

  @Test
  void rowsAreRemovedAndNewOnesGetDistinctShortNames() {
    Map<String, List<String>> fields =
        Map.of(
            "r-points-name", List.of("old", "", "", ""),
            "r-points-title", List.of("Old", "Lake Thun", "Lake Thun!", ""),
            "r-points-position", List.of("1 N 1 E", "2 N 2 E", "3 N 3 E", ""),
            "r-points-remove", List.of("0"));
    var request = new Pages.Request("POST", "/act/terms/sheet", Map.of(), fields, "", Map.of());

    assertThat(TermsForm.readSheetRequest(request).clauses().getFirst().values())
        .containsExactly("lake-thun = Lake Thun = 2 N 2 E", "lake-thun-2 = Lake Thun! = 3 N 3 E");
  }

  @Test
  void refusedProposalIsRedisplayedWithItsInput() {
    line.forcedRefusal = Reply.refused("sheet-stale", "Start a new draft.");
    String refused =
        screen.bodyHtml(
            screen.postForm(
                "/act/terms/sheet",
                "page=/terms/draft&do=propose&after=af00&hash=bead01&c-host=south"));
    assertThat(refused).contains("Start a new draft.", "value=\"south\"");
  }

  @Test
  void untrustedTextIsEscaped() {
    String page =
        screen.bodyHtml(
            screen.postForm(
                "/act/terms/sheet",
                "page=/terms/draft&do=look&r-zones-name=a&r-zones-positions=</textarea><img src=x>&c-host=\"><i>"));
    assertThat(page).doesNotContain("<img", "\"><i>", "</textarea><img");
  }
}
