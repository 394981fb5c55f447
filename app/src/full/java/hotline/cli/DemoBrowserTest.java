package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Frame;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import hotline.testkit.GateTest;
import hotline.testkit.InBrowser;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

/** Steps through the demo in a browser, and checks that the rooms show what each caption claims. */
@InBrowser
@LongTest
@RealTime
class DemoBrowserTest {
  private static final List<String> STORY =
      List.of(
          "Two jets are flying head-on",
          "North's room sees the collision course",
          "South's room sees it",
          "Both pilots follow the advice",
          "each side declares its day",
          "The two days have",
          "with small changes of level and time",
          "north presses Search twice as far, and move stays",
          "The second search resolves",
          "north presses Apply the selected moves",
          "South plans in the same way",
          "conflicts are resolved",
          "one flies above the other",
          "north presses Propose to South",
          "its officer can agree",
          "south presses Agree",
          "The conflict is arranged",
          "The map shows how the jets avoid each other",
          "The collision is averted. The jets passed",
          "decides to suspend",
          "south presses Suspend",
          "South has suspended the line",
          "north presses STOP",
          "The STOP still sounds in South's room",
          "south presses Acknowledge",
          "south presses WILCO",
          "North sees South's answer");

  private static final List<String> SHORT_CHAPTERS =
      List.of(
          "RLF21 is 15 minutes late",
          "north presses Ready",
          "RLF21 is told to wait",
          "north presses Take off at",
          "RLF22 leaves 12 minutes late",
          "South's room learns that the late sortie now meets SOU10",
          "EAGLE8 is in its orbit",
          "north presses Check for all later legs too",
          "The climb of EAGLE8 must wait",
          "north presses Change at",
          "EAGLE8 is amended",
          "north presses Pilot told",
          "broadly, so its route stays",
          "South asks for everything",
          "decides to suspend",
          "south presses Suspend",
          "South has suspended the line",
          "must warn North to keep out",
          "south presses Send the keep-out",
          "names North's flights NOR3 and NOR4",
          "north presses Acknowledge",
          "north presses WILCO",
          "north presses Pilot told",
          "NOR3 climbs to FL160",
          "The line is open again",
          "wants the record to say",
          "Verification catches the change",
          "The sides divide the levels",
          "NOR14 at FL330, in the levels of South",
          "north presses Move",
          "NOR14 moves to FL310");

  @GateTest
  @Test
  void roomsShowTheClaimsOfTheStoryAndTheVisitorsTasksTickThemselvesOff() throws Exception {
    try (DemoVisitor visitor = DemoVisitor.start()) {
      Page page = visitor.openGuide();
      assertThat(visitor.assertClaim()).startsWith("Hotline keeps aircraft apart");
      Frame north = visitor.room("north");
      assertThat(north.locator("#todo").innerText())
          .doesNotContain("never been tested", "No traffic feed");
      assertThat(north.locator("#sound-off").isVisible()).isFalse();
      assertThat(north.locator(".bar-wide").isVisible()).as("the desktop layout").isTrue();
      assertThat(page.locator(".room[data-large]").boundingBox().width)
          .as("the large room is not scaled")
          .isCloseTo(((Number) north.evaluate("innerWidth")).doubleValue(), Offset.offset(1.0));

      assertThat(visitor.assertClaimsAfter("#start", visitor::assertRoomFits))
          .zipSatisfy(STORY, (claim, expected) -> assertThat(claim).contains(expected));
      assertThat(visitor.readOutputUntil("checks passed"))
          .noneMatch(each -> each.contains("FAILED"));
      assertThat(north.locator("#todo").textContent())
          .as("the day's arrangements outlast the suspension")
          .contains("SPOT1");

      assertThat(page.locator("#chapters button").allInnerTexts())
          .startsWith("A late take-off", "A change in flight", "A broad flight", "A keep-out");
      PlaywrightAssertions.assertThat(page.locator("#chapters button").last())
          .isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
      assertThat(page.locator("#tasks li").count()).isEqualTo(4);
      assertThat(page.locator("#tasks [data-done]").count()).isZero();
      stopAndAnswer(visitor, page);
      callTheOtherRoom(visitor, page);
      declareFlight(visitor, page);
      page.locator("#tasks [data-done]").nth(3).waitFor();
    }
  }

  @Test
  void roomsShowTheClaimsOfTheShortChapters() throws Exception {
    try (DemoVisitor visitor =
        DemoVisitor.start("--only", "ready,change,broad,suspension,tampering,levels")) {
      visitor.openGuide();
      assertThat(visitor.assertClaimsAfter("#start", visitor::assertRoomFits))
          .zipSatisfy(SHORT_CHAPTERS, (claim, expected) -> assertThat(claim).contains(expected));
      assertThat(visitor.stopAndReadOutput()).doesNotContain("FAILED");
    }
  }

  /** The keys go to the large room, which changes when it is clicked and when the STOP arrives. */
  private static void stopAndAnswer(DemoVisitor visitor, Page page) {
    page.click("#swap");
    visitor.awaitLargeRoom("south");
    page.keyboard().press("F8");
    visitor.awaitLargeRoom("north");
    Frame north = visitor.room("north");
    north.locator(".alarm-banner:has-text('STOP from South')").waitFor();
    visitor.assertClaim();
    page.keyboard().press("F2");
    north.locator("#alarm-banner .item[data-key^='STOP-']:not([data-state=unaccepted])").waitFor();
    north.locator("#alarm-banner button[value=WILCO]").click();
    visitor.awaitLargeRoom("south");
    visitor.assertClaim();
  }

  /** The room that answers is muted, because both rooms share one microphone and loudspeaker. */
  private static void callTheOtherRoom(DemoVisitor visitor, Page page) {
    page.keyboard().press("F7");
    visitor.awaitLargeRoom("north");
    visitor.assertClaim();
    Frame north = visitor.room("north");
    north.locator("[data-call-action=answer]").click();
    north.locator("[data-connection=open][data-muted]").waitFor();
    Frame south = visitor.room("south");
    south.locator("[data-connection=open]:not([data-muted], [data-unheard])").waitFor();
    north.locator("#todo [data-call-action=hang-up]").click();
    south.locator("#todo .item[data-key^='call-over-']:has-text('has ended')").first().waitFor();
  }

  private static void declareFlight(DemoVisitor visitor, Page page) {
    assertThat(page.locator("#tasks [data-done]").count()).isEqualTo(3);
    Frame north = visitor.room("north");
    north.click(".bar a[href='/notices/new']");
    north.fill("main [name=label]", "MINE1");
    north.fill("main [name=where]", "5 NM around Zurich");
    north.fill("main [name=levels]", "FL050-070");
    north.fill("main [name=when]", "+20 for 1 h");
    north.locator("main button:text-is('Declare')").click();
  }

  /** A visitor who presses Next quickly reaches a step while an earlier one is opening its page. */
  @Test
  void roomEndsOnThePageOfTheLatestStep() throws Exception {
    try (DemoVisitor visitor = DemoVisitor.start("--only", "tampering")) {
      Page page = visitor.openGuide();
      Frame north = visitor.room("north");
      north.waitForFunction("() => location.pathname === '/' && window.hotline.selection");
      north.evaluate(
          """
          (origin) => {
            for (const path of ["/messages", "/"]) {
              const data = { type: "step", path, pointer: null, typed: {}, tidies: false };
              dispatchEvent(new MessageEvent("message", { source: parent, origin, data }));
            }
          }
          """,
          page.evaluate("location.origin"));
      north.locator("html:not([data-loading])").waitFor();
      assertThat(north.evaluate("location.pathname")).isEqualTo("/");
    }
  }

  @Test
  void captionQuotesTheAdviceAndIsMarkedAsEarlierOnceTheAircraftHaveFlownOn() throws Exception {
    try (DemoVisitor visitor = DemoVisitor.start("--only", "positions")) {
      visitor.openGuide();
      visitor.pause();
      assertThat(visitor.advance("#start")).isTrue();
      assertThat(visitor.assertClaim()).startsWith("An aircraft without a transponder");
      assertThat(visitor.advance("#next")).isTrue();
      assertThat(visitor.assertClaim()).contains("South's node advises");

      visitor.awaitTitle("Earlier: ");

      assertThat(visitor.assertClaim()).startsWith("Earlier: South's node advises");
      assertThat(visitor.advance("#next")).isFalse();
      assertThat(visitor.stopAndReadOutput()).doesNotContain("FAILED");
    }
  }

  @Test
  void roomsShowTheClaimsOfTheBusySky() throws Exception {
    try (DemoVisitor visitor = DemoVisitor.start("--only", "tampering")) {
      visitor.openGuide();
      assertThat(visitor.assertClaimsAfter("#start")).hasSize(2);
      assertThat(visitor.assertClaimsAfter(chapterButton("Busy sky"))).hasSize(4);
      assertThat(visitor.stopAndReadOutput()).doesNotContain("FAILED");
    }
  }

  private static String chapterButton(String chapter) {
    return "#chapters button:has-text('%s')".formatted(chapter);
  }

  @Test
  void roomsShowTheClaimsOfEachOtherChapterBesideTheDaysSorties() throws Exception {
    try (DemoVisitor visitor = DemoVisitor.start("--only", "sorties,spoofing,call")) {
      Page page = visitor.openGuide();
      assertThat(visitor.assertClaimsAfter("#start")).hasSize(22);
      List<String> chapters = new ArrayList<>(page.locator("#chapters button").allInnerTexts());
      assertThat(chapters)
          .hasSize(17)
          .contains("A conflict", "A STOP", "An incident", "Working group", "Cheating");
      chapters.remove("Busy sky");
      // The reverse of the usual order shows that no chapter depends on an earlier one.
      for (String chapter : chapters.reversed()) {
        assertThat(visitor.assertClaimsAfter(chapterButton(chapter))).as(chapter).isNotEmpty();
        assertThat(page.locator(chapterButton(chapter)).isDisabled()).isTrue();
      }
      assertThat(page.locator("#tasks [data-done]").count()).as("the visitor did nothing").isZero();
      assertIncidentComparesBothTracks(visitor);
      assertThat(visitor.stopAndReadOutput()).doesNotContain("FAILED");
    }
  }

  private static void assertIncidentComparesBothTracks(DemoVisitor visitor) {
    // The room may be the small one, in which a real click would only enlarge it.
    Frame south = visitor.room("south");
    south.locator(".bar a[href='/incidents']").first().dispatchEvent("click");
    south.locator("#main a[href^='/incidents/I-']").first().dispatchEvent("click");
    assertThat(
            south.locator("#main a:has-text('Closest point of the tracks')").first().textContent())
        .containsSubsequence("NOR88", "SOU19", "0.7 NM", "300 ft");
  }
}
