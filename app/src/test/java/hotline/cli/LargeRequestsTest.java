package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.EncounterViews;
import hotline.cli.HeavyClient.Answer;
import hotline.node.config.NodeConfigFile;
import hotline.record.merkle.Merkle;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.Suite;
import hotline.voice.stream.StreamContents;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends three large requests at once to a node that exits when it runs out of memory, while STOPs
 * arrive and are acknowledged. The long suite uses the documented limits and heap. Otherwise the
 * data is an eighth as large, and the heap a quarter. With {@code -Dhotline.heap=true}, the test
 * prints the figures of docs/reference/capacity.md.
 */
@Timeout(900)
@LongTest
@RealTime // A request that has waited 40 s for the other two is refused.
class LargeRequestsTest {
  private static final int SCALE = Suite.isLong() ? 1 : 8;
  private static final int FILE_BYTES = (64 << 20) / SCALE;
  private static final int CLIENTS = 3;
  private static final boolean MEASURES_HEAP = Boolean.getBoolean("hotline.heap");
  private static final Pattern HEAP_AFTER_COLLECTION = Pattern.compile("Pause Full.*M->([0-9]+)M");

  @TempDir private Path temp;
  private TwoPartyLine line;

  @SuppressWarnings("NullAway.Init") // Each test calls startNorth after it has prepared its data.
  private NodeSubprocess node;

  @SuppressWarnings("NullAway.Init")
  private HeavyClient north;

  private LargeData data;

  /** One of the concurrent requests. */
  private interface Request {
    Answer send(int client) throws Exception;
  }

  @BeforeEach
  void foundLine() throws IOException {
    line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms();
    line.close();
    data = new LargeData(line);
  }

  private void startNorth() throws IOException, InterruptedException {
    int port = NodeConfigFile.readFrom(line.northData).toNodeConfig(line.northData).port();
    List<String> flags =
        List.of(
            Suite.isLong() ? "-Xmx1g" : "-Xmx256m",
            "-XX:TieredStopAtLevel=4",
            "-XX:-UseSerialGC",
            "-XX:+UseG1GC",
            "-XX:-G1PeriodicGCInvokesConcurrent",
            "-XX:G1PeriodicGCInterval=" + (MEASURES_HEAP ? 200 : 0),
            "-XX:+ExitOnOutOfMemoryError",
            "-Xlog:gc:file=" + temp.resolve("gc.log") + "::filecount=0");
    node =
        new NodeSubprocess(
            "north",
            line.northData,
            port,
            (process, _) -> process.command().addAll(process.command().indexOf("-cp"), flags));
    node.start();
    line.startNode(line.southData);
    north = new HeavyClient(line.northData);
  }

  @AfterEach
  void stopNodes() throws IOException {
    north.close();
    node.close();
    line.close();
  }

  @Test
  @GateTest
  void evidenceAndBundlesAreStreamed() throws Exception {
    startNorth();
    String incident = openIncident();
    List<String> seals = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      seals.add(seal(incident, i));
      assertThat(i < CLIENTS || upload(i).status() == 200).isTrue();
    }
    load("evidence, uploaded", this::upload);
    load("evidence, downloaded", i -> north.get("evidence/" + seals.get(i) + "/bytes"));
    String bundle = "incidents/" + incident + "/bundle?includeWithheld=true";
    awaitSuccess(bundle);
    assertThat(load("bundle", _ -> north.get(bundle)).bytes()).isGreaterThan(8L * FILE_BYTES);
    assertStalledReadersHoldOnlyTheirOwnPlaces(
        "evidence/" + seals.getFirst() + "/bytes",
        "/incidents/" + incident + "/bundle?include-withheld=true");

    Path copy = temp.resolve("bundle.zip");
    runSuccessfully(
        "incident export --include-withheld --data", line.northData, "--out", copy, incident);
    runSuccessfully("proof verify --data", line.northData, copy);
    Path form = newFile(8, 64_000_000 / SCALE);
    load(
        "evidence, uploaded from the page",
        _ ->
            north.postForm(
                "/act/evidence", form, "title", "Video", "sort", "FILE", "incident", incident));
    if (Suite.isLong()) {
      Answer refusal = north.get(bundle);
      assertThat(refusal.status()).isEqualTo(422);
      assertThat(refusal.start()).contains("too-much", "512 MiB");
    }
  }

  private void assertStalledReadersHoldOnlyTheirOwnPlaces(String path, String page)
      throws Exception {
    List<Socket> stalled = new ArrayList<>();
    Await.atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              north.stall(path).ifPresent(stalled::add);
              return stalled.size() == 4;
            },
            () -> "four stalled downloads");
    Answer refusal = north.get(path);
    assertThat(refusal.status()).isEqualTo(503);
    assertThat(refusal.start()).contains("busy");
    exchangeStop();
    assertThat(north.get("/").status()).isEqualTo(200);
    assertThat(north.get(page).status()).as("the download of another user").isEqualTo(200);
    for (Socket each : stalled) {
      each.close();
    }
    awaitSuccess(path);
  }

  @Test
  void bundleOfTheMostAndLargestEntriesIsExported() throws Exception {
    startNorth();
    String bundle = "incidents/" + openIncident() + "/bundle";
    data.submitFiller(north, 19_500 / SCALE, 16_000);
    TwoPartyLine.awaitConfirmed(line.northData);
    // The entries of one such bundle fill the budget, so the other requests may be told to retry.
    assertThat(loadOrBeToldToRetry("bundle of large entries", _ -> north.get(bundle)).bytes())
        .isGreaterThan(400_000_000 / SCALE);
    load("entries", _ -> north.get("record/entries?from=100&limit=1000"));
    load("tile of entries", i -> north.get("/peer/v1/record/tile/entries/00" + (i + 1)));
  }

  @Test
  void mostNoticesOfOnePartyAreListed() throws Exception {
    loadNoticeRoutes(41_000, false);
  }

  @Test
  void largestNoticesOfOnePartyAreListed() throws Exception {
    loadNoticeRoutes(9_000, true);
  }

  private void loadNoticeRoutes(int count, boolean isLargest) throws Exception {
    startNorth();
    data.declareNotices(north, count / SCALE, isLargest);
    assertThat(load("notices", _ -> north.get("notices")).bytes())
        .isGreaterThan(20_000_000 / SCALE);
    load("page of flights", _ -> north.get("/flights"));
    load("first page", _ -> north.get("/"));
    load("workbook", _ -> north.get("spreadsheet/days/all"));
    String created = north.postJson("layers", "{\"name\":\"all\"}").start();
    String layer = created.replaceFirst("(?s).*(/layers/[^/\"]+/).*", "$1");
    loadOrBeToldToRetry("map layer", _ -> north.get(layer + "notices.kml"));
  }

  @Test
  void storedDataIsExported() throws Exception {
    Instant at = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    data.storeEncounters(EncounterViews.CSV_ROWS_MAX / SCALE);
    data.storePositionReports(4_000 / SCALE, at);
    String call = "calls/" + data.storeRecording(StreamContents.STREAM_BYTES_MAX / SCALE);
    startNorth();
    assertThat(load("encounters", _ -> north.get("encounters/csv")).bytes())
        .isGreaterThan(10_000_000 / SCALE);
    assertThat(load("positions", _ -> north.get("positions/evidence/south/" + at)).bytes())
        .isGreaterThan(40_000_000 / SCALE);
    for (String each : List.of("reception", "audio", "proof", "proof-package")) {
      load("call, " + each, _ -> north.get(call + "/" + each));
    }
  }

  @Test
  void fullFileForOfflineTransferIsImported() throws Exception {
    startNorth();
    byte[] file = data.packFullTransferFile(north);

    assertThat(file.length).isGreaterThan(1_000_000);
    load("offline transfer, full", _ -> north.post("stick", BodyPublishers.ofByteArray(file)));
  }

  @Test
  void filesAreImported() throws Exception {
    startNorth();
    String feature =
        "{\"type\":\"Feature\",\"properties\":{\"name\":\"%d\"},\"geometry\":{\"type\":\"Polygon\",\"coordinates\":[["
            + "[8.123456789,47.123456789],[8.223456789,47.123456789],[8.223456789,47.223456789],"
                .repeat(8)
            + "[8.123456789,47.123456789]]]}},";
    Path geoJson =
        newTextFile(
            "{\"type\":\"FeatureCollection\",\"features\":[",
            feature::formatted,
            feature.formatted(0).replaceFirst(",$", "]}"));
    load("import of GeoJSON", _ -> north.post("import", BodyPublishers.ofFile(geoJson)));
    load("import from the page", _ -> north.postForm("/act/import", geoJson));
    Path sheet =
        newTextFile(
            "ref,call sign,date,start,end,where,radius,floor,ceiling\n",
            "%d,Жук,2027-01-01,10:00,11:00,47.1 N 8.1 E,5 NM,FL100,FL120\n"::formatted,
            "");
    refuse("import of too many rows", 422, _ -> north.post("import", BodyPublishers.ofFile(sheet)));
    Path noise = newTextFile("", _ -> "Ж\n", "");
    refuse("import of short lines", 422, _ -> north.post("import", BodyPublishers.ofFile(noise)));
    Path stick = newFile(0, 1 << 20);
    refuse("offline transfer", 422, _ -> north.post("stick", BodyPublishers.ofFile(stick)));
    String flight = "{\"volumes\":[" + "{},".repeat(((1 << 20) - 20) / 3 / SCALE) + "{}]}";
    refuse("JSON", 400, _ -> north.postJson("notices", flight));
  }

  private Path newTextFile(String head, IntFunction<String> item, String tail) throws IOException {
    Path file = Files.createTempFile(temp, "text", "");
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      out.write(head);
      for (int i = 0, bytes = 0; bytes < FILE_BYTES - 10_000; i++) {
        String text = item.apply(i);
        out.write(text);
        bytes += text.getBytes(StandardCharsets.UTF_8).length;
      }
      out.write(tail);
    }
    return file;
  }

  private Path newFile(int number, int bytes) throws IOException {
    Path path = temp.resolve("file-" + number);
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.writeInt(number);
      file.setLength(bytes);
    }
    return path;
  }

  private String openIncident() {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    return submit(
        "incidents",
        "{\"title\":\"Close pass\",\"from\":\"%s\",\"to\":\"%s\",\"words\":\"Seen.\",\"refers\":[]}"
            .formatted(now.minusSeconds(60), now));
  }

  /** Seals a file as a track, so that an export also parses it. */
  private String seal(String incident, int number) throws IOException {
    String hash = Merkle.plain(Files.readAllBytes(newFile(number, FILE_BYTES))).hex();
    return submit(
        "evidence",
        "{\"sort\":\"TRACK\",\"title\":\"Radar\",\"sha256\":\"%s\",\"bytes\":%d,\"incident\":\"%s\"}"
            .formatted(hash, FILE_BYTES, incident));
  }

  private Answer upload(int number) throws IOException, InterruptedException {
    return north.post("evidence/bytes", BodyPublishers.ofFile(temp.resolve("file-" + number)));
  }

  /** Submits a request until it is recorded, and returns the id of its statement. */
  private String submit(String path, String json) {
    Answer answer = call(_ -> north.postJson(path, json));
    assertThat(answer.status()).as(answer.start()).isBetween(200, 202);
    String id = answer.start().replaceFirst("(?s).*\"id\":\"([0-9a-f]+)\".*", "$1");
    TwoPartyLine.awaitJson(
        line.northData, "status show", each -> each.at("/line/outbox/waiting").asInt() == 0);
    return id;
  }

  private static Answer call(Request request) {
    try {
      return request.send(0);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private void awaitSuccess(String path) {
    Await.atMost(Duration.ofMinutes(3))
        .pollingEvery(Duration.ofMillis(200))
        .until(
            () -> call(_ -> north.get(path)).status() == 200,
            () -> path + ", but got " + call(_ -> north.get(path)));
  }

  /** Requires every client to succeed, and returns the first one's answer. */
  private Answer load(String name, Request request) throws Exception {
    List<Answer> answers = sendConcurrently(name, request);
    assertThat(answers).as(name).allMatch(each -> each.status() < 400);
    return answers.getFirst();
  }

  /** Requires one client to succeed, and the others to succeed or to be refused as busy. */
  private Answer loadOrBeToldToRetry(String name, Request request) throws Exception {
    List<Answer> answers = sendConcurrently(name, request);
    assertThat(answers)
        .as(name)
        .allMatch(each -> each.status() == 200 || each.start().contains("\"code\":\"busy\""));
    return answers.stream().filter(each -> each.status() == 200).findFirst().orElseThrow();
  }

  private void refuse(String name, int status, Request request) throws Exception {
    assertThat(sendConcurrently(name, request)).as(name).allMatch(each -> each.status() == status);
  }

  private List<Answer> sendConcurrently(String name, Request request) throws Exception {
    List<Answer> answers = new ArrayList<>();
    int logStart = Files.readString(temp.resolve("gc.log")).length();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Answer>> pending = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        int client = i;
        pending.add(clients.submit(() -> request.send(client)));
      }
      while (answers.size() < CLIENTS) {
        exchangeStop();
        try {
          answers.add(pending.get(answers.size()).get(2, TimeUnit.SECONDS));
        } catch (TimeoutException _) {
          // The request is still running, so the next STOP arrives during it.
        }
      }
    }
    if (MEASURES_HEAP) {
      long peakMib =
          HEAP_AFTER_COLLECTION
              .matcher(Files.readString(temp.resolve("gc.log")).substring(logStart))
              .results()
              .mapToLong(each -> Long.parseLong(each.group(1)))
              .max()
              .orElse(0);
      System.out.printf("%s: heap %d MiB; %d bytes%n", name, peakMib, answers.getFirst().bytes());
    }
    return answers;
  }

  /** Sends a STOP from South, and acknowledges its alarm at North. */
  private void exchangeStop() throws IOException, InterruptedException {
    String id = TwoPartyLine.submit(line.southData, "stop");
    TwoPartyLine.awaitJson(
        line.northData, "message alarms", all -> TwoPartyLine.hasElementWithField(all, "id", id));
    Answer answer =
        north.postJson("messages/" + id + "/accept", "{\"post\":\"duty\",\"officer\":\"Officer\"}");
    assertThat(answer.status()).as(answer.start()).isBetween(200, 202);
  }
}
