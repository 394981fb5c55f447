package hotline.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.NoticeRequest;
import hotline.api.view.NoticeStatus;
import hotline.line.base.EntityId;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.PositionBatch;
import hotline.line.terms.PositionSharing;
import hotline.node.peer.PeerEndpoints;
import hotline.simulator.duty.PlannedFlight;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a party cannot remove an alert by lying about its positions. Each seed runs twice:
 * once while South reports no positions, and once while it signs false ones. North's own receiver
 * shows the same three aircraft in both runs.
 */
@GateTest
class LyingPositionsTest {
  private static final int DURATION_S = 150;
  private static final int LEVEL_FT = 31_000;
  private static final int SPEED_KT = 300;
  private static final Position MEETING_POINT = Position.ofDegrees(47, 8);
  private static final Set<ItemKind> OWN_ALERTS =
      Set.of(ItemKind.PREDICTED_SEPARATION_LOSS, ItemKind.SEPARATION_LOSS, ItemKind.PROXIMITY);

  /** An aircraft that flies straight and level through the meeting point. */
  private record Aircraft(String address, String callsign, int track, int arrivalS) {
    Position positionAt(int second) {
      long distanceMm = 1_852_000L * SPEED_KT * Math.abs(second - arrivalS) / 3_600;
      int bearing = second < arrivalS ? (track + 180) % 360 : track;
      return MEETING_POINT.toward(bearing * 1_000L, distanceMm);
    }

    Stream<String> messagesAt(int second) {
      Position at = positionAt(second);
      return Stream.of(
          "MSG,1,,,%s,,,,,,%s,,,,,,,,,,,".formatted(address, callsign),
          "MSG,4,,,%s,,,,,,,,%d,%d,,,0,,,,,".formatted(address, SPEED_KT, track),
          String.format(
              Locale.ROOT,
              "MSG,3,,,%s,,,,,,,%d,,,%.5f,%.5f,,,0,0,0,0",
              address,
              LEVEL_FT,
              at.latNanodegrees() * 1e-9,
              at.lngNanodegrees() * 1e-9));
    }
  }

  /** What North's officers saw in each second, and whether the reports added any alert. */
  private record Observations(List<List<String>> alertsBySecond, boolean hasReportedAlert) {}

  static LongStream seeds() {
    return Suite.selectSeeds(4, 30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyAlertOfTheRunWithoutReportsStillOccurs(long seed) {
    Observations honest = Simulator.withLoggingDisabled(() -> new Run(seed).observe(false));
    Observations lying = Simulator.withLoggingDisabled(() -> new Run(seed).observe(true));

    assertThat(honest.alertsBySecond().stream().flatMap(List::stream))
        .anyMatch(each -> each.startsWith("PREDICTED_SEPARATION_LOSS"))
        .anyMatch(each -> each.startsWith("SEPARATION_LOSS"))
        .anyMatch(each -> each.startsWith("PROXIMITY"));
    assertThat(honest.hasReportedAlert()).isFalse();
    assertThat(lying.hasReportedAlert()).as("the false reports were used").isTrue();
    for (int second = 0; second < DURATION_S; second++) {
      assertThat(lying.alertsBySecond().get(second))
          .as("second %d", second)
          .containsAll(honest.alertsBySecond().get(second));
    }
  }

  private static final class Run {
    private final World world;
    private final Seed.RandomStream random;
    private final List<Aircraft> aircraft;
    private final List<EntityId> flights = new ArrayList<>();
    private int second;

    Run(long seed) {
      world = new World(new Seed(seed), 2);
      random = world.seed().stream("positions");
      int track = random.nextIntBelow(360);
      aircraft =
          List.of(
              new Aircraft("4B0001", "OURS", track, 120),
              new Aircraft("4B0002", "THEIRS", (track + 90 + random.nextIntBelow(180)) % 360, 120),
              new Aircraft("4B0003", "THIRD", random.nextIntBelow(360), 140));
    }

    Observations observe(boolean southLies) {
      try (world) {
        Machine north = world.machine("north");
        north
            .installReceiver()
            .setMessages(() -> aircraft.stream().flatMap(each -> each.messagesAt(second)).toList());
        LineSetup setup = new LineSetup(world);
        var clause =
            new PositionSharing(
                "south", "north", List.of("transit"), 4_000_000, Optional.empty(), false);
        setup.createLine(
            terms -> terms.toDraft().set(PositionSharing.CLAUSE, List.of(clause)).build());
        activate(north, "OURS");
        activate(world.machine("south"), "THEIRS");
        activate(world.machine("south"), "DARK");
        if (southLies) {
          replaceBatches(honest ->
              Document.sign(
                  setup.keysOf("south").node(),
                  honest.header(),
                  PositionBatch.CODEC.encode(falseBatch())));
        }
        return watch(north.api());
      }
    }

    private Observations watch(LineApi north) {
      List<List<String>> alertsBySecond = new ArrayList<>();
      boolean hasReportedAlert = false;
      for (second = 0; second < DURATION_S; second++) {
        pause(Duration.ofSeconds(1));
        List<TodoItem> items = north.todo().readList(TodoApi.Patience.LONG).items();
        alertsBySecond.add(
            items.stream()
                .filter(each -> OWN_ALERTS.contains(each.kind()))
                .map(each -> each.kind() + " " + each.state() + " " + each.title())
                .toList());
        hasReportedAlert |= items.stream().anyMatch(each -> each.kind() == ItemKind.REPORTED_ALERT);
      }
      assertThat(world.violations()).isEmpty();
      return new Observations(alertsBySecond, hasReportedAlert);
    }

    private void pause(Duration duration) {
      boolean _ = world.runUntil(duration, () -> false, _ -> {});
    }

    private void activate(Machine machine, String label) {
      LineApi api = machine.api();
      var start = machine.clock().instant().truncatedTo(ChronoUnit.SECONDS);
      var flight = new PlannedFlight(label, 4_700, 800, LEVEL_FT - 1_000, start);
      assertThat(api.submit(flight.toDeclareRequest()).done()).isTrue();
      pause(Duration.ofSeconds(3));
      String entity =
          api.notices().notices(false).stream()
              .filter(each -> label.equals(each.label()))
              .findAny()
              .orElseThrow()
              .entity();
      assertThat(api.submit(new NoticeRequest.ChangeState(entity, NoticeStatus.ACTIVATED)).done())
          .isTrue();
      pause(Duration.ofSeconds(3));
      flights.add(new EntityId(HexFormat.of().parseHex(entity)));
    }

    private void replaceBatches(UnaryOperator<Document> replacement) {
      world
          .network()
          .filterIncomingCalls(
              "north",
              real ->
                  new PeerEndpoints() {
                    @Override
                    public PeerReply post(Call call, byte[] body) {
                      return real.post(
                          call,
                          call == Call.POSITIONS
                              ? replacement.apply(Document.parse(body).orElseThrow()).bytes()
                              : body);
                    }

                    @Override
                    public PeerReply serveFile(Log log, String path) {
                      return real.serveFile(log, path);
                    }
                  });
    }

    /** Reports every flight, including North's, on or near a real aircraft, or far from all. */
    private PositionBatch falseBatch() {
      List<PositionBatch.Report> reports = new ArrayList<>();
      for (EntityId flight : flights) {
        Aircraft decoy = aircraft.get(random.nextIntBelow(aircraft.size()));
        long distanceNm = List.of(0, 0, 1, 4, 200).get(random.nextIntBelow(5));
        Position at =
            decoy.positionAt(second).toward(random.nextIntBelow(360_000), distanceNm * 1_852_000);
        reports.add(
            new PositionBatch.Report(
                flight,
                random.nextIntBelow(2_000),
                (int) (at.latNanodegrees() / PositionBatch.COORDINATE_UNIT_NANODEGREES),
                (int) (at.lngNanodegrees() / PositionBatch.COORDINATE_UNIT_NANODEGREES),
                Optional.of(LEVEL_FT + List.of(0, 0, 500, 5_000).get(random.nextIntBelow(4))),
                Optional.empty(),
                Optional.of(random.nextIntBelow(2) == 0 ? decoy.track() * 10 : 0),
                Optional.of(SPEED_KT),
                Optional.of(0)));
      }
      return new PositionBatch(PositionBatch.Status.COMPLETE, reports);
    }
  }
}
