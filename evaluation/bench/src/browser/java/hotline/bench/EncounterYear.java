package hotline.bench;

import hotline.console.Console;
import hotline.node.base.Micros;
import hotline.node.config.TrafficConfig;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.encounter.EncounterStore;
import hotline.node.wiring.Node;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.DangerKind;
import hotline.traffic.report.Place;
import hotline.traffic.watch.Cause;
import hotline.traffic.watch.Situation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Measures how long a node takes to serve the page and the export of a year with 200 encounters a
 * day. It takes no arguments.
 */
public final class EncounterYear {
  private static final int ENCOUNTERS = 365 * 200;
  private static final int RUNS = 6;

  private EncounterYear() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("hotline-encounters");
    Instant start = Instant.now().minus(Duration.ofDays(365)).truncatedTo(ChronoUnit.SECONDS);
    try (var line = LoopbackLine.open(folder, Console::new, TrafficConfig.WITHOUT_FEEDS);
        var client = HttpClient.newHttpClient()) {
      line.stopNode(LoopbackLine.SOUTH);
      fill(folder.resolve(LoopbackLine.SOUTH).resolve("alerts.db"), start);
      line.startNode(LoopbackLine.SOUTH);
      Node node = line.node(LoopbackLine.SOUTH);
      URI link = URI.create(node.pageLink());
      String cookie =
          client
              .send(
                  HttpRequest.newBuilder(link).header("Sec-Fetch-Site", "none").build(),
                  HttpResponse.BodyHandlers.discarding())
              .headers()
              .firstValue("Set-Cookie")
              .orElseThrow()
              .split(";", 2)[0];
      for (String path : List.of("/encounters", "/encounters.csv")) {
        for (int run = 1; run <= RUNS; run++) {
          long startNs = System.nanoTime();
          int bytes = fetch(client, cookie, link.resolve(path + "?from=" + start));
          System.out.printf(
              "%s, request %d: %d ms, %d bytes%n",
              path, run, (System.nanoTime() - startNs) / 1_000_000, bytes);
        }
      }
      System.out.println(
          node.api().encounters().encounterLog(start.toString(), "", "", false, "", 0, 1).totals());
    } finally {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path each : files.toList().reversed()) {
          Files.delete(each);
        }
      }
    }
  }

  private static int fetch(HttpClient client, String cookie, URI address)
      throws IOException, InterruptedException {
    var response =
        client.send(
            HttpRequest.newBuilder(address).header("Cookie", cookie).build(),
            HttpResponse.BodyHandlers.ofByteArray());
    if (response.statusCode() != 200) {
      throw new IOException(address.getPath() + " returned " + response.statusCode());
    }
    return response.body().length;
  }

  private static void fill(Path file, Instant start) throws IOException {
    var random = new SplittableRandom(1);
    try (var database =
        NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, EncounterStore.SCHEMA)) {
      var store = new EncounterStore(database);
      database.inTransaction(() -> {
        for (int i = 0; i < ENCOUNTERS; i++) {
          Instant at = start.plusSeconds(i * 432L);
          store.save(alert(i + 1, Micros.fromInstant(at), random), at);
        }
      });
    }
  }

  private static Danger alert(int number, long atUs, SplittableRandom random) {
    var pair =
        new Situation(
            number,
            "4b0001",
            "4b0002",
            Situation.State.PAST,
            Cause.STRAIGHT,
            atUs,
            atUs,
            atUs,
            random.nextLong(9_000_000),
            random.nextInt(800));
    var aircraft =
        List.of(
            new DangerFacts.Involved(pair.first(), "NOR2", true, false),
            new DangerFacts.Involved(pair.second(), "SOU7", false, false));
    var place =
        new Place((long) random.nextGaussian(47e9, 1e9), (long) random.nextGaussian(8e9, 1.5e9));
    var events =
        List.of(
            new DangerEvent(DangerEvent.Type.RAISED, atUs, 1, "", ""),
            new DangerEvent(DangerEvent.Type.ADVISED, atUs, 1, pair.first(), "TURN_RIGHT 60"),
            new DangerEvent(DangerEvent.Type.ADVISED, atUs, 1, pair.second(), "TURN_RIGHT 240"),
            new DangerEvent(
                DangerEvent.Type.ACKNOWLEDGED, atUs + random.nextLong(30_000_000), 1, "", ""),
            new DangerEvent(
                DangerEvent.Type.INFRINGED, atUs + random.nextLong(120_000_000), 2, "", ""));
    return new Danger(
        DangerKind.ALERT,
        "",
        number,
        2,
        null,
        new DangerFacts(pair, null, null, aircraft, true, false, place),
        place,
        events,
        null);
  }
}
