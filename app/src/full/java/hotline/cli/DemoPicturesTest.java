package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ScreenshotAnimations;
import hotline.testkit.InBrowser;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Records the README's animated picture, and the guide's pictures of the watch page, the board and
 * a STOP. The script {@code docs/images/regenerate} runs this test and stores its results.
 */
@InBrowser
@RealTime
class DemoPicturesTest {
  private static final int ANIMATION_BYTES_MAX = 2_000_000;
  private static final int FRAMES_PER_CAPTION = 3;
  private static final Duration FRAME_TIME = Duration.ofMillis(1_300);

  private final AnimatedGif animation = new AnimatedGif();

  @Test
  void guideShowsAConflictAndAStop() throws Exception {
    try (DemoVisitor visitor = DemoVisitor.start("--only", "conflict,stop")) {
      Page page = begin(visitor);
      advanceTo(visitor, page, "Two declared flights conflict");
      visitor.room("north").locator("#side-view form.commits").first().waitFor();
      saveRoom(page, "#side-view form.commits", "watch.png");
      advanceTo(visitor, page, "STOP sounds");
      saveRoom(page, ".alarm-banner", "stop.png");
    }
  }

  @Test
  void guideShowsASortieWithConflictsOnTheBoard() throws Exception {
    try (DemoVisitor visitor = DemoVisitor.start("--only", "sorties")) {
      Page page = begin(visitor);
      advanceTo(visitor, page, "The two days have");
      saveRoom(page, "#selected", "board.png");
    }
  }

  @Test
  void storyFitsIntoTwoMegabytes() throws Exception {
    try (DemoVisitor visitor = DemoVisitor.start()) {
      Page page = begin(visitor);
      for (String title :
          List.of(
              "North's room sees",
              "declares its day",
              "its officer can agree",
              "The collision is averted",
              "The STOP still sounds")) {
        advanceTo(visitor, page, title);
        record(page);
      }
    }
    byte[] gif = animation.encode(FRAME_TIME);
    assertThat(gif.length).isLessThanOrEqualTo(ANIMATION_BYTES_MAX);
    String folder = System.getProperty("hotline.pictures");
    if (folder != null) {
      Files.write(Path.of(folder, "demo.gif"), gif);
    }
  }

  private static Page begin(DemoVisitor visitor) throws IOException {
    Page page = visitor.openGuide();
    page.setViewportSize(1_440, 900);
    visitor.pause();
    visitor.advance("#start");
    return page;
  }

  private static void advanceTo(DemoVisitor visitor, Page page, String title) {
    while (!page.textContent("#title").contains(title)) {
      assertThat(visitor.advance("#next")).as("the story reaches: %s", title).isTrue();
    }
    visitor.assertClaim();
  }

  /** Takes a frame at each of the next seconds of the room's clock. */
  private void record(Page page) throws IOException {
    // The controls would show that the story is paused for the recording.
    page.locator(".controls").evaluate("(controls) => { controls.hidden = true; }");
    Locator clock = page.frameLocator(".room[data-large] iframe").locator(".clock time");
    for (int i = 0; i < FRAMES_PER_CAPTION; i++) {
      clock.filter(new Locator.FilterOptions().setHasNotText(clock.textContent())).waitFor();
      animation.addFrame(
          page.screenshot(
              new Page.ScreenshotOptions().setAnimations(ScreenshotAnimations.DISABLED)));
    }
    page.locator(".controls").evaluate("(controls) => { controls.hidden = false; }");
  }

  /** Saves the page of the large room without the demo's frame, once it shows an element. */
  private static void saveRoom(Page guide, String selector, String file) {
    String folder = System.getProperty("hotline.pictures");
    if (folder != null) {
      try (Page room = guide.context().newPage()) {
        room.navigate(guide.waitForSelector(".room[data-large] iframe").contentFrame().url());
        room.click(".clock"); // Any click turns the sound on.
        room.locator(selector).first().waitFor();
        Locator clock = room.locator(".clock time");
        for (int i = 0; i < FRAMES_PER_CAPTION; i++) {
          clock.filter(new Locator.FilterOptions().setHasNotText(clock.textContent())).waitFor();
        }
        room.screenshot(new Page.ScreenshotOptions().setPath(Path.of(folder, file)));
      }
    }
  }
}
