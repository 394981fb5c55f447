package hotline.casebook;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Runs a drill as an officer without JavaScript would: reads the terminal, opens the link and
 * submits the page's forms.
 */
class DrillTest {
  private final BlockingQueue<String> terminalLines = new LinkedBlockingQueue<>();
  private final HttpClient browser =
      HttpClient.newBuilder()
          .cookieHandler(new CookieManager())
          .followRedirects(HttpClient.Redirect.NORMAL)
          .build();

  @LongTest
  @Test
  void drillReportsTimingsAfterOfficerAcknowledgesAndAnswersTheStop() throws Exception {
    FutureTask<Drill.Result> drill =
        new FutureTask<>(() -> Drill.run(1, Duration.ZERO, terminalLines::add));
    Thread.ofPlatform().daemon().start(drill);
    try (browser) {
      URI guide = URI.create(awaitTerminalLine("  http://127.0.0.1:").strip());
      URI link = URI.create(awaitTerminalLine("  http://127.0.0.1:").strip());
      // Opening the guide page also signs in to the room.
      fetchPage(HttpRequest.newBuilder(guide));
      assertThat(fetchPage(HttpRequest.newBuilder(link.resolve("/")))).contains("EXERCISE");
      fetchPage(buildFormPost(guide.resolve("start"), ""));
      awaitTerminalLine("YOUR TASK: Acknowledge the STOP");
      assertThat(fetchState(guide)).contains("Your task: Acknowledge the STOP");
      String stop =
          extractFirstGroup(
              "name=\"item\" value=\"(message-\\w+)\"",
              fetchPage(HttpRequest.newBuilder(link.resolve("/"))));
      fetchPage(buildButtonRequest(link, "todo/accept", "post=duty&officer=&item=" + stop));
      awaitTerminalLine("YOUR TASK: Answer the STOP");
      // The answer ends the drill, so no page may follow it.
      var _ =
          browser.sendAsync(
              buildButtonRequest(link, "messages/\\w+/answer", "word=UNABLE").build(),
              HttpResponse.BodyHandlers.discarding());

      awaitTerminalLine("The drill is over.");
      String last = fetchState(guide);
      while (!last.contains("CLOSED")) {
        last = fetchState(guide);
      }
      assertThat(last).containsSubsequence("27 minutes", "Acknowledge the STOP", "8.0 s", "20 s");
      Drill.Result result = drill.get(2, TimeUnit.MINUTES);
      assertThat(result.stopped()).isNull();
      assertThat(result.then()).contains("27 minutes");
      assertThat(result.timings()).map(Drill.Timing::assumedMs).containsExactly(8_000L, 20_000L);
      assertThat(result.timings()).map(Drill.Timing::officerMs).doesNotContainNull();
    } finally {
      drill.cancel(true);
    }
  }

  private String fetchState(URI guide) throws IOException, InterruptedException {
    return fetchPage(HttpRequest.newBuilder(guide.resolve("state")));
  }

  private String awaitTerminalLine(String start) throws InterruptedException {
    String line;
    do {
      line = Objects.requireNonNull(terminalLines.poll(2, TimeUnit.MINUTES), start);
    } while (!line.startsWith(start));
    return line;
  }

  private HttpRequest.Builder buildButtonRequest(URI link, String action, String fields)
      throws Exception {
    String page = fetchPage(HttpRequest.newBuilder(link.resolve("/")));
    assertThat(page).contains("STOP");
    String address = extractFirstGroup("action=\"(/act/" + action + ")\"", page);
    String form = fields + "&csrf=" + extractFirstGroup("name=\"csrf\" value=\"([^\"]+)\"", page);
    return buildFormPost(link.resolve(address), form);
  }

  private static HttpRequest.Builder buildFormPost(URI address, String form) {
    return HttpRequest.newBuilder(address)
        .header("Origin", "http://" + address.getAuthority())
        .header("Content-Type", "application/x-www-form-urlencoded")
        .POST(HttpRequest.BodyPublishers.ofString(form));
  }

  private static String extractFirstGroup(String pattern, String page) {
    Matcher found = Pattern.compile(pattern).matcher(page);
    assertThat(found.find()).as(pattern).isTrue();
    return found.group(1);
  }

  private String fetchPage(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> page = browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
    return page.body();
  }
}
