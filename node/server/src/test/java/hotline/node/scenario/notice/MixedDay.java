package hotline.node.scenario.notice;

import hotline.airspace.Cells;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.flight.Tolerances;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.node.config.TerrainConfig;
import hotline.node.keys.LineFolder;
import hotline.node.own.PrivateStore;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.NodeDatabase;
import hotline.testkit.DtedWriter;
import hotline.testkit.ProjectRoot;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A mixed day of 24 sorties for each party, declared on two real nodes. The property {@code
 * hotline.day} names another folder with the two sheets, and {@code hotline.day.flat} replaces the
 * estimate of the Alps by terrain files at sea level.
 */
final class MixedDay implements Closeable {
  private static final Path SHEETS =
      ProjectRoot.resolve(
          System.getProperty(
              "hotline.day", "evaluation/demo/src/main/resources/hotline/demo/chapter"));

  record Flight(LineApi party, String entity) {
    Instant takeOff() {
      int version = party.notices().notice(entity).orElseThrow().version();
      return party.notices().enteredFlight(entity, version).orElseThrow().start();
    }
  }

  final TwoNodes line;
  final PlannerFixture planner;
  final List<Flight> flights = new ArrayList<>();

  /** Declares the day. The seed determines the IDs of the flights. */
  MixedDay(Path folder, int seed) throws IOException {
    line = TwoNodes.withSeed(Files.createDirectories(folder), seed);
    if (Boolean.getBoolean("hotline.day.flat")) {
      Path tiles = folder.resolve("dted");
      for (int south = 45; south <= 48; south++) {
        for (int west = 5; west <= 10; west++) {
          DtedWriter.write(tiles, south, west, (_, _) -> 0);
        }
      }
      line.terrainConfig = new TerrainConfig(tiles, 100);
    }
    line.tolerances = Tolerances.DEFAULT;
    line.start();
    List<Position> corners =
        List.of(
            Position.ofDegrees(45.8, 5.9),
            Position.ofDegrees(45.8, 10.5),
            Position.ofDegrees(47.8, 10.5),
            Position.ofDegrees(47.8, 5.9));
    line.agreeOnTerms(
        TermsDefaults.firstTerms(
            TwoNodes.NORTH,
            List.of(
                LineFolder.toPartyTerms(line.partyFile(TwoNodes.NORTH)),
                LineFolder.toPartyTerms(line.partyFile(TwoNodes.SOUTH))),
            List.of("patrol", "transit"),
            List.of(
                new Zone("area", "Area", Cells.covering(new Outline(corners), 10, 64), corners)),
            List.of()));
    planner = new PlannerFixture(line);
    Instant first = line.clock.instant().plus(Duration.ofHours(3)).truncatedTo(ChronoUnit.HOURS);
    declare(line.south(), "day-south.csv", first);
    declare(line.north(), "day-north.csv", first);
  }

  @Override
  public void close() throws IOException {
    line.close();
  }

  /** Declares the rows of a sheet, whose 06:00 becomes the given time. */
  private void declare(LineApi party, String sheet, Instant first) throws IOException {
    try (InputStream in = Files.newInputStream(SHEETS.resolve(sheet))) {
      for (String row :
          new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().skip(1).toList()) {
        String[] cells = row.replace("\"", "").split(",", 5);
        Instant start =
            first.plus(
                Duration.between(LocalTime.of(6, 0), LocalTime.parse(cells[3].replace("Z", ""))));
        var route =
            new NoticeRequest.Route(
                List.of(cells[4]), null, null, null, start.toString(), null, null);
        flights.add(
            new Flight(
                party,
                planner.declareFlight(
                    party,
                    NoticeRequest.Declare.builder(cells[1]).label(cells[0]).route(route).build())));
      }
    }
  }

  /** Returns the pairs that conflict, once both nodes have compared the same versions exactly. */
  Set<List<String>> conflicts() {
    Set<List<String>> pairs = new HashSet<>();
    line.waitUntil(
        () -> {
          List<FlightViews.Conflict> north = line.north().conflicts().conflicts(false);
          List<FlightViews.Conflict> south = line.south().conflicts().conflicts(false);
          pairs.clear();
          north.forEach(each -> pairs.add(List.of(each.ownEntity(), each.otherEntity())));
          return versionsAt(line.north()) == versionsAt(line.south())
              && Stream.concat(north.stream(), south.stream())
                  .allMatch(each -> each.certainty() == Certainty.EXACT)
              && pairs.equals(
                  south.stream()
                      .map(each -> List.of(each.otherEntity(), each.ownEntity()))
                      .collect(Collectors.toSet()));
        },
        "both nodes list the same exact conflicts");
    return pairs;
  }

  int amendmentCount() {
    return versionsAt(line.north()) - flights.size();
  }

  /** Stops a party's node, and reads the volumes that its flights declare now. */
  List<List<ExactVolume>> stopAndReadVolumes(String party) throws IOException {
    List<NoticeRef> versions =
        line.api(party).notices().notices(false).stream()
            .filter(FlightViews.Notice::own)
            .map(it ->
                new NoticeRef(new EntityId(HexFormat.of().parseHex(it.entity())), it.version()))
            .toList();
    line.stop(party);
    List<List<ExactVolume>> volumes = new ArrayList<>();
    try (PrivateStore store =
        PrivateStore.open(
            line.dataFolder(party).resolve(PrivateStore.FILE_NAME),
            NodeDatabase.Opener.FILE_OPENER,
            _ -> Optional.empty(),
            line.clock)) {
      for (NoticeRef each : versions) {
        volumes.add(List.copyOf(store.ownAirspace(each).declared()));
      }
    }
    return volumes;
  }

  private static int versionsAt(LineApi party) {
    return party.notices().notices(false).stream().mapToInt(FlightViews.Notice::version).sum();
  }
}
