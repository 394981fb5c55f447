package hotline.casebook.guide;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests who may use the guide page, and how its buttons pace a story. */
class GuidePageTest {
  @GateTest
  @Test
  void controlsNeedTheSecretAndThePagesOwnOrigin() throws Exception {
    try (GuidePage page = GuidePage.start("Test", List.of("One"));
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      URI link = URI.create(page.link());
      String own = "http://" + link.getAuthority();
      assertThat(post(http, link.resolve("/guess/start"), own)).isEqualTo(404);
      assertThat(post(http, link.resolve("start"), "http://127.0.0.1:1")).isEqualTo(403);
      assertThat(post(http, link.resolve("start"), "null")).isEqualTo(403);
      assertThat(page.playback().hasStarted()).isFalse();
      assertThat(post(http, link.resolve("start"), own)).isEqualTo(200);
      assertThat(page.playback().hasStarted()).isTrue();

      HttpResponse<String> html =
          http.send(HttpRequest.newBuilder(link).build(), HttpResponse.BodyHandlers.ofString());
      assertThat(html.headers().firstValue("Content-Security-Policy").orElseThrow())
          .contains("frame-ancestors 'none'");
    }
  }

  private static int post(HttpClient http, URI address, String origin) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(address)
            .header("Origin", origin)
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  @Test
  void chapterCanBeChosenOnceAndOnlyAfterTheStory() throws Exception {
    Duration briefly = Duration.ofMillis(1);
    Playback playback = new Playback();
    playback.offerChapter("First");
    playback.offerChapter("Second");
    playback.start();
    playback.choose(0);
    assertThat(playback.awaitChoice(briefly)).isEmpty();

    playback.end();
    playback.choose(2);
    playback.choose(1);
    playback.choose(0);
    assertThat(playback.awaitChoice(briefly)).hasValue(1);

    playback.end();
    playback.choose(1);
    assertThat(playback.awaitChoice(briefly)).isEmpty();
    assertThat(playback.snapshot().chapters())
        .extracting(Playback.ListEntry::done)
        .containsExactly(false, true);
  }

  @Test
  void pausedStoryAdvancesOnlyByNextAtTheCurrentStep() throws Exception {
    Playback playback = new Playback();
    playback.show(Caption.of("First", ""));
    playback.setPaused(true);
    FutureTask<Boolean> reading =
        new FutureTask<>(() -> {
          playback.awaitReader(Duration.ofNanos(1));
          return true;
        });
    Thread.ofPlatform().daemon().start(reading);
    while (playback.snapshot().stage() == Playback.Stage.READY) {
      Thread.onSpinWait();
    }
    int step = playback.snapshot().step();
    playback.next(step - 1);
    assertThat(playback.snapshot().stage()).isEqualTo(Playback.Stage.READING);
    playback.next(step);
    assertThat(reading.get(1, TimeUnit.MINUTES)).isTrue();
    assertThat(playback.snapshot().paused()).isTrue();
  }
}
