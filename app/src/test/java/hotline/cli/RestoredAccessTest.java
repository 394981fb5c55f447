package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a restore does not revive the credentials that were revoked after the backup. */
@Timeout(300)
@GateTest
@RealTime
class RestoredAccessTest {
  private static final String PASSWORD = "violet-kettle-mountain";
  private static final String LABEL = "VIPER21";
  private static final String TEXT = "Routine-words";

  @TempDir private Path temp;
  private final HttpClient browser =
      HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
  private final HttpClient program = HttpClient.newHttpClient();
  private TwoPartyLine line;
  private Path south;
  private String origin;
  private String oldApiToken;
  private String namedToken;
  private String layerPath;
  private String text;

  @BeforeEach
  void loseSouthAfterABackup() throws Exception {
    line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms();
    south = line.southData;
    origin = TwoPartyLine.apiAddress(south);
    Path password = Files.writeString(temp.resolve("password"), PASSWORD);
    runSuccessfully(
        "officer add anna --role supervisor --data", south, "--password-file", password);
    runSuccessfully("officer add dora --role officer --data", south, "--password-file", password);
    namedToken =
        runForJson(south, "token create all --scope read,declare,urgent").get("secret").asString();
    layerPath =
        URI.create(runForJson(south, "layer create post").get("id").asString()).getPath()
            + "notices.geojson";
    oldApiToken = Files.readString(south.resolve("api.token")).strip();
    submit(
        south,
        "notice declare --category transit --radius 5NM --floor FL310 --ceiling FL330",
        "--start +10 --end +40 --at zurich --label " + LABEL);
    submit(
        line.northData,
        "notice declare --category transit --radius 5NM --floor FL310 --ceiling FL330",
        "--start +10 --end +40 --at zurich");
    text = submit(south, "message send text " + TEXT);
    submit(south, "status restore");
    long _ = TwoPartyLine.awaitConfirmed(south);
    line.stopNode(south);
    runSuccessfully("backup --plain-text --data", south, "--out", temp.resolve("south.zip"));
    Files.move(south, temp.resolve("lost"));
  }

  private void restoreAndSignIn(Object... options) throws Exception {
    assertThat(
            runSuccessfully(
                    "restore --data",
                    south,
                    temp.resolve("south.zip"),
                    new Cli.ArgumentGroup(options))
                .out())
        .contains("hotline officer confirm");
    LineApi restored = line.startNode(south).api();
    // Until the record has pushed this message into memory, no page could reveal it.
    Await.atMost(Duration.ofMinutes(1))
        .until(() -> restored.fromMemory().messages().message(text).isPresent(), "the text");
    post("/sign-in", "name=anna&code=&password=" + PASSWORD);
  }

  @AfterEach
  void close() throws Exception {
    browser.shutdownNow();
    program.shutdownNow();
    line.close();
  }

  @Test
  void restoredCredentialsUseOnlyUrgentMessagesUntilTheyAreConfirmed() throws Exception {
    restoreAndSignIn();
    assertThat(Files.readString(south.resolve("metrics.token")))
        .isNotEqualTo(Files.readString(temp.resolve("lost/metrics.token")));
    assertThat(runSuccessfully("record disclosures --data", south).out()).contains("be missing");
    awaitJson(south, "status todo", all -> all.toString().contains(LABEL));
    assertThat(call(oldApiToken, "/line/v1/line").statusCode()).isEqualTo(401);
    assertThat(Cli.run("check --data", south).out()).contains("hotline officer confirm");
    for (String path : List.of("/line/v1/notices", "/line/v1/events", layerPath)) {
      assertThat(call(namedToken, path).body()).as(path).contains("\"unconfirmed\"");
      assertThat(get(path).statusCode()).as(path).isEqualTo(403);
    }
    for (String page :
        List.of(
            "/",
            "/flights",
            "/messages",
            "/paper",
            "/record",
            "/map.json",
            "/todo",
            "/keep-out",
            "/calls",
            "/settings",
            "/menu")) {
      assertThat(get(page).body())
          .as(page)
          .contains("Your account awaits confirmation", "South</span> Line open")
          .doesNotContain(LABEL, TEXT);
    }
    assertThat(get("/messages?at=" + Instant.now()).body()).doesNotContain(TEXT);
    assertThat(firstEvents()).contains("event:alarms").doesNotContain("event:entry", LABEL);
    assertThat(post("/act/messages", "kind=TEXT&text=Hello&csrf=" + csrf()).body())
        .contains("restored from a backup");
    assertThat(runForJson(south, "message list").toString()).doesNotContain("Hello");
    assertThat(post("/account", "form=sessions&csrf=" + csrf()).statusCode()).isEqualTo(403);
    assertThat(keepOutPreviews()).noneMatch(each -> each.contains(LABEL));

    assertUrgentMessagesWork();

    runSuccessfully("officer confirm --data", south);
    assertThat(keepOutPreviews()).allMatch(each -> each.contains(LABEL));

    for (String path : List.of("/line/v1/notices", layerPath)) {
      assertThat(call(namedToken, path).statusCode()).as(path).isEqualTo(200);
    }
    assertThat(get("/flights").body()).contains(LABEL).doesNotContain("awaits confirmation");
    assertThat(get("/messages").body()).contains(TEXT);
    assertThat(firstEvents()).contains("event:entry");
    assertThat(call(oldApiToken, "/line/v1/line").statusCode()).isEqualTo(401);
    assertThat(runSuccessfully("officer audit --data", south).out())
        .contains("while-unconfirmed", "restore-confirmed");
  }

  @Test
  void restrictionOutlastsARestartAndSparesOnlyTheNewToken() throws Exception {
    restoreAndSignIn();
    Path password = temp.resolve("password");
    runSuccessfully("officer add boris --role officer --data", south, "--password-file", password);
    line.stopNode(south);
    line.startNode(south);
    post("/sign-in", "name=boris&code=&password=" + PASSWORD);
    assertThat(get("/flights").body()).contains("Your account awaits confirmation");

    post(runForJson(south, "page").asString().substring(origin.length()), "");
    assertThat(get("/flights").body()).contains(LABEL);

    runSuccessfully("officer disable anna --data", south);
    runSuccessfully("token revoke all --data", south);
    assertThat(Cli.run("officer confirm --data", temp.resolve("misspelt")).code()).isNotZero();
    runSuccessfully("officer confirm --data", south);
    assertThat(call(namedToken, "/line/v1/alarms").statusCode()).isEqualTo(401);
    assertThat(post("/sign-in", "name=anna&code=&password=" + PASSWORD).statusCode())
        .isEqualTo(401);
  }

  @Test
  void unconfirmedAccountLiftsNothingAndLearnsNoFlightFromAKeepOut() throws Exception {
    restoreAndSignIn();
    String stop = submit(south, "stop");
    String area = "47.46N 8.55E";
    String volume = "{\"volume\":{\"outline\":[\"" + area + "\"],\"radius\":\"20 NM\"}}";
    assertThat(postJson("/keep-out", volume).statusCode()).isLessThan(300);
    String keepOut =
        awaitJson(south, "keep-out list", all -> all.toString().contains(LABEL))
            .get(0)
            .get("id")
            .asString();
    submit(line.northData, "message answer " + keepOut + " WILCO");
    awaitJson(south, "status todo", all -> hasElementWithField(all, "kind", "KEEP_OUT"));

    for (String page : List.of("/", "/paper", "/messages/" + keepOut, "/keep-out/" + keepOut)) {
      assertThat(get(page).body())
          .as(page)
          .contains("Only an officer with a confirmed account")
          .doesNotContain(LABEL, "Yes, lift it");
    }
    String lifting =
        "{\"kind\":\"WARNING\",\"to\":[],\"notices\":[],\"text\":\"LIFTED: all is well ["
            + stop
            + "]\"}";
    assertThat(
            List.of(
                postJson("/messages/" + stop + "/lift", "{}"),
                postJson("/messages", lifting),
                postJson("/keep-outs/" + keepOut + "/change", volume.replace("20 NM", "1 NM")),
                postJson("/todo/acknowledge", "{\"items\":[\"a\"],\"post\":\"duty\"}")))
        .allSatisfy(each -> assertThat(each.body()).contains("\"unconfirmed\""));
    assertThat(post("/act/messages/" + stop + "/lift", "csrf=" + csrf()).statusCode())
        .isEqualTo(403);
    assertThat(
            post("/act/messages", "kind=WARNING&text=LIFTED:+[" + stop + "]&csrf=" + csrf())
                .statusCode())
        .isEqualTo(422);
    assertThat(runForJson(south, "message list").toString()).doesNotContain("LIFTED");
    assertThat(postJson("/messages", lifting.replace("LIFTED", "Traffic")).statusCode())
        .isLessThan(300);
  }

  @Test
  void accountsThatAreNamedHaveTheirRightsAtOnceAndTheOthersAreDisabled() throws Exception {
    Path backup = temp.resolve("south.zip");
    assertThat(Cli.runExpectingRefusal("restore --valid-accounts ana --data", south, backup).err())
        .contains("no account ana");
    restoreAndSignIn("--valid-accounts anna");

    assertThat(get("/flights").body()).contains(LABEL).doesNotContain("awaits confirmation");
    assertThat(call(namedToken, "/line/v1/notices").body()).contains("\"unconfirmed\"");
    runSuccessfully("officer confirm --data", south);
    assertThat(call(namedToken, "/line/v1/notices").statusCode()).isEqualTo(200);
    assertThat(post("/sign-in", "name=dora&code=&password=" + PASSWORD).statusCode())
        .isEqualTo(401);
  }

  /** Previews a keep-out around the flight on its page, while typing, and through the API. */
  private List<String> keepOutPreviews() throws Exception {
    String where = "where=20+NM+around+47.46N+8.55E";
    String volume = "{\"volume\":{\"outline\":[\"47.46N 8.55E\"],\"radius\":\"20 NM\"}}";
    return List.of(
        get("/keep-out?" + where).body().replaceFirst("(?s).*id=.check.(.*?)</section>.*", "$1"),
        post("/act/check", where + "&checked=/act/keep-out&csrf=" + csrf()).body(),
        postJson("/keep-out/preview", volume).body());
  }

  private HttpResponse<String> postJson(String path, String json) throws Exception {
    return browser.send(
        request("/line/v1" + path)
            .header("Origin", origin)
            .header("X-Hotline-Form", csrf())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json))
            .build(),
        BodyHandlers.ofString());
  }

  private void assertUrgentMessagesWork() throws Exception {
    Path token = Files.writeString(temp.resolve("token"), namedToken);
    runSuccessfully("stop --node", origin, "--token-file", token);
    assertThat(post("/act/urgent", "do=DISTRESS").statusCode()).isEqualTo(303);
    awaitJson(
        line.northData,
        "message alarms",
        all ->
            hasElementWithField(all, "kind", "STOP")
                && hasElementWithField(all, "kind", "DISTRESS"));

    String stop = submit(line.northData, "stop");
    awaitJson(south, "message alarms", all -> hasElementWithField(all, "id", stop));
    assertThat(call(namedToken, "/line/v1/alarms").body()).contains(stop);
    assertThat(get("/").body()).contains("STOP from North");
    assertThat(get("/messages").body()).contains(stop, "DISTRESS");
    assertThat(post("/act/messages/" + stop + "/accept", "post=duty&officer=anna").statusCode())
        .isEqualTo(303);
    assertThat(get("/messages/" + stop).statusCode()).isEqualTo(200);
  }

  /** Returns a page's events from the record's second entry on, up to the third heartbeat. */
  private String firstEvents() throws Exception {
    HttpRequest request = request("/events").header("Last-Event-ID", "0").build();
    StringBuilder events = new StringBuilder();
    try (Stream<String> lines = browser.send(request, BodyHandlers.ofLines()).body()) {
      var iterator = lines.iterator();
      for (int heartbeats = 0; heartbeats < 3; ) {
        String each = iterator.next();
        events.append(each).append('\n');
        heartbeats += each.equals("event:change") ? 1 : 0;
      }
    }
    return events.toString();
  }

  private String csrf() throws Exception {
    return Pattern.compile("name=\"csrf\" value=\"([^\"]+)")
        .matcher(get("/").body())
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(origin + path));
  }

  private HttpResponse<String> call(String token, String path) throws Exception {
    return program.send(
        request(path).header("Authorization", "Bearer " + token).build(), BodyHandlers.ofString());
  }

  private HttpResponse<String> get(String path) throws Exception {
    return browser.send(request(path).build(), BodyHandlers.ofString());
  }

  private HttpResponse<String> post(String path, String fields) throws Exception {
    return browser.send(
        request(path)
            .header("Origin", origin)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(fields))
            .build(),
        BodyHandlers.ofString());
  }
}
