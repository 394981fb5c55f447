package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.config.NodeConfigFile;
import hotline.node.config.TrialMark;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code hotline trial} in a process of its own, and uses it as an evaluator would. */
@GateTest
@RealTime
class TrialCommandTest {
  private static final Await AWAIT =
      Await.atMost(Duration.ofSeconds(90)).pollingEvery(Duration.ofMillis(250));

  private static final Pattern OFFER_TO_ANOTHER_PARTY =
      Pattern.compile(
          "(?:href|action)=\"(?:/act)?/(?:urgent|messages|notices|flights|keep-out|terms|incidents"
              + "|ask|alerts/1/warn)[^\"]*\"(?! hidden)");

  @TempDir private Path temp;

  /** A running trial, and a browser that has opened its link. */
  private static final class Trial implements AutoCloseable {
    private final HttpClient browser = HttpClient.newHttpClient();
    private final String cookie;
    private final Process process;
    private final String output;
    private final URI link;

    Trial(Object... arguments) throws IOException, InterruptedException {
      process =
          new ProcessBuilder(
                  Stream.concat(
                          Stream.of(
                              // The trial would inherit the ignored SIGHUP of a suite under nohup.
                              "env",
                              OS.LINUX.isCurrentOs() ? "--default-signal=HUP" : "--",
                              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                              "-XX:TieredStopAtLevel=1",
                              "-XX:+UseSerialGC",
                              "-cp",
                              System.getProperty("java.class.path"),
                              Main.class.getName(),
                              "trial",
                              "--until-input-ends"),
                          Stream.of(arguments).map(String::valueOf))
                      .toArray(String[]::new))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      output =
          process
              .inputReader()
              .lines()
              .takeWhile(each -> !each.startsWith("Ctrl+C"))
              .collect(Collectors.joining("\n"));
      assertThat(output).as("output that may be logged").doesNotContain("ticket");
      link =
          URI.create(
              Cli.runSuccessfully("page --data", Path.of(printed("hotline page --data ")))
                  .out()
                  .strip());
      cookie =
          browser
              .send(
                  HttpRequest.newBuilder(link).header("Sec-Fetch-Site", "none").build(),
                  HttpResponse.BodyHandlers.discarding())
              .headers()
              .firstValue("Set-Cookie")
              .orElseThrow()
              .replaceFirst(";.*", "");
    }

    String printed(String prefix) {
      return Pattern.compile(prefix + "(.+)")
          .matcher(output)
          .results()
          .findFirst()
          .orElseThrow()
          .group(1);
    }

    String origin() {
      return "http://" + link.getAuthority();
    }

    String get(String path) throws IOException, InterruptedException {
      return browser
          .send(
              HttpRequest.newBuilder(URI.create(origin()).resolve(path))
                  .header("Cookie", cookie)
                  .build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    }

    String pressStop() throws IOException, InterruptedException {
      var response =
          browser.send(
              HttpRequest.newBuilder(URI.create(origin() + "/act/urgent"))
                  .header("Cookie", cookie)
                  .header("Origin", origin())
                  .header("Content-Type", "application/x-www-form-urlencoded")
                  .POST(HttpRequest.BodyPublishers.ofString("do=STOP"))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      // The key's script takes anything but a redirect for a failure of the node.
      return get(response.headers().firstValue("Location").orElseThrow());
    }

    @Override
    public void close() throws IOException {
      browser.close();
      process.getOutputStream().close();
      assertThat(process.onExit().join().exitValue()).isZero();
    }
  }

  private Path recording() throws IOException {
    return Files.writeString(temp.resolve("day.txt"), SavedFeedsTest.baseStation("ISO "));
  }

  private static JsonNode encounters(Path data) {
    return Cli.runSuccessfully("encounter list --json --data", data)
        .outputAsJson()
        .get("encounters");
  }

  @Test
  void trialAlertsWithoutAnotherPartyAndResumesWithItsLog() throws Exception {
    Path data = temp.resolve("kept");
    String address;
    JsonNode firstTime;
    try (var trial = new Trial(recording(), "--ours", "00a001", "--speed", 3, "--data", data)) {
      address = trial.origin();
      try (HttpClient stranger = HttpClient.newHttpClient()) {
        var request = HttpRequest.newBuilder(URI.create(address + "/peer/v1/record/checkpoint"));
        assertThat(
                stranger.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode())
            .isEqualTo(401);
      }
      assertThat(trial.output).contains("ready ").doesNotContain("http://");
      AWAIT.until(() -> !encounters(data).isEmpty(), "an encounter is logged");
      firstTime = encounters(data).at("/0/at");
      assertThat(encounters(data).at("/0/aircraft/0/own").asBoolean()).isTrue();
      assertThat(Cli.run("status todo --data", data).out())
          .containsIgnoringCase("00a002")
          .doesNotContainIgnoringCase("stand-in", "terms", "the watch");
      for (String path : List.of("/", "/traffic", "/alerts/1", "/encounters", "/menu")) {
        String html = trial.get(path);
        assertThat(html).contains("No other party is connected");
        assertThat(OFFER_TO_ANOTHER_PARTY.matcher(html).results().map(MatchResult::group))
            .as(path)
            .isEmpty();
      }
      assertThat(trial.get("/")).doesNotContain("feed live");
      assertThat(trial.pressStop()).contains("Nobody would receive it");
      assertThat(Cli.runExpectingRefusal("stop --data", data).toString())
          .contains("Nobody would receive it");
      assertThat(trial.get("/notices/new")).contains("needs another party");
      Cli.runSuccessfully("check --data", data);
      assertThat(Cli.run("check --service --data", data).out()).containsPattern("fail +trial");
    }
    assertThat(Cli.runExpectingRefusal("setup --data", data).toString())
        .contains("folder of a trial");
    assertThat(Cli.runExpectingRefusal("trial beast://127.0.0.1:0 --data", data).err())
        .contains("log of a recording");
    try (var trial = new Trial(recording(), "--data", data)) {
      assertThat(trial.origin()).isEqualTo(address);
      assertThat(encounters(data).findValues("at")).contains(firstTime);
    }
  }

  @LongTest
  @Test
  void temporaryTrialEndsWithItsTerminalAndLeavesNothingAfterACrash() throws Exception {
    Path abandoned = Files.createTempDirectory("hotline-trial-");
    Files.createDirectory(abandoned.resolve("temporary-data"));
    Trial first = new Trial(recording());
    Trial second = new Trial(recording());
    assertThat(abandoned).doesNotExist();
    for (var each : Map.of("HUP", first, "KILL", second).entrySet()) {
      Trial trial = each.getValue();
      Path data = Path.of(trial.printed("hotline page --data "));
      assertThat(data).exists();
      trial.browser.close();
      String kill = "kill -" + each.getKey() + " " + trial.process.pid();
      assertThat(new ProcessBuilder("sh", "-c", kill).start().waitFor()).isZero();
      AWAIT.until(
          () -> !trial.process.isAlive() && !Files.exists(data), "the trial has left nothing");
    }
  }

  @Test
  void liveTrialTakesNoRecordingMarksNoRealLineAndKeepsNothing() throws Exception {
    Path real = temp.resolve("real");
    Path other = temp.resolve("other.party");
    Cli.runSuccessfully(
        "party export --disclosure exact --party stand-in --data",
        temp.resolve("other"),
        "--out",
        other);
    Cli.runSuccessfully("party add --disclosure exact --party trial --data", real, other);
    Cli.runSuccessfully(
        "line found Trial --data", real, "--out", real.resolve(TrialMark.FILE_NAME));
    assertThat(Cli.runExpectingRefusal("trial", recording(), "--data", real).err())
        .contains("real line");
    Path data;
    try (var receiver = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var trial = new Trial("sbs://127.0.0.1:" + receiver.getLocalPort())) {
      data = Path.of(trial.printed("hotline page --data "));
      Files.write(
          real.resolve(TrialMark.FILE_NAME), Files.readAllBytes(data.resolve(TrialMark.FILE_NAME)));
      assertThat(TrialMark.of(real)).isEmpty();
      assertThat(Cli.runExpectingRefusal("trial", recording(), "--data", data).err())
          .contains("log of a live feed");
      NodeConfigFile settings = NodeConfigFile.readFrom(data);
      assertThat(settings.toNodeConfig(data).traffic().alerts().advises()).isFalse();
      assertThatThrownBy(() ->
              settings
                  .withSetting("feeds", Map.of("old", Map.of("kind", "csv", "at", "old.csv")))
                  .toNodeConfig(data))
          .hasMessageContaining("live feed");
    }
    assertThat(data).doesNotExist();
  }
}
