package hotline.bench.privacy;

import hotline.airspace.TimeInterval;
import hotline.api.query.ItemKind;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.bench.privacy.PlaneProjection.PlanePoint;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Seed;
import hotline.simulator.world.SimClock;
import hotline.simulator.world.World;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * Measures what broad flights hide and cost, on two real nodes in the simulator. Each party
 * declares {@value #FLIGHTS_PER_PARTY} recorded flights at random times. The parties move flights.
 * They then make those exact that this clears, and finally all that still have a conflict, and move
 * again after each step. South enquires about every version of North's broad flights. One hour is
 * then flown before both parties' receivers.
 */
final class BroadDays {
  private static final int FLIGHTS_PER_PARTY = 120;

  private static final int REPORTS_PER_READING = 3;
  private static final Instant FIRST_DEPARTURE =
      SimClock.SIMULATION_START.plus(Duration.ofHours(1));
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(4);

  private final World world;
  private final SimulatedParty north;
  private final SimulatedParty south;
  private final List<SimulatedParty> parties;

  /** The volumes that South has obtained, for each version of each of North's flights. */
  private final Map<String, NavigableMap<Integer, List<FlightViews.Volume>>> obtained =
      new HashMap<>();

  private BroadDays(World world, UnaryOperator<Terms> termsModifier) {
    this.world = world;
    north = new SimulatedParty(world, world.machine("north"));
    south = new SimulatedParty(world, world.machine("south"));
    parties = List.of(north, south);
    new LineSetup(world).createLine(termsModifier);
  }

  /** Prints the figures for one tempo, with the tracks dealt to the parties at random. */
  static void measure(List<RecordedTrack> tracks, int flightsPerHour, boolean areBroad) {
    try (var world = new World(new Seed(1), 2)) {
      var day = new BroadDays(world, UnaryOperator.identity());
      System.out.printf(
          "%n%d %s flights an hour for each party%n", flightsPerHour, areBroad ? "broad" : "exact");
      day.declare(tracks, flightsPerHour, areBroad, (track, _) -> track);
      day.printConflicts("as declared");
      day.enquireAboutEverything();
      day.parties.forEach(SimulatedParty::moveFlights);
      day.printConflicts("after moves");
      day.enquireAboutEverything();
      for (boolean onlyIfThatClears : List.of(true, false)) {
        for (SimulatedParty each : day.parties) {
          each.makeExact(onlyIfThatClears);
          day.parties.forEach(SimulatedParty::moveFlights);
          day.enquireAboutEverything();
        }
      }
      day.printConflicts("at the end");
      day.printSounds("planning");
      day.printWhatSouthKnows();
      day.fly();
      day.printSounds("flying");
    }
  }

  /** Prints the conflicts of the same broad flights if each keeps a level of its own party. */
  static void measureAtOwnLevels(List<RecordedTrack> tracks, int flightsPerHour) {
    try (var world = new World(new Seed(1), 2)) {
      var day = new BroadDays(world, OwnLevels::allocate);
      System.out.printf(
          "%n%d broad flights an hour for each party, at its levels%n", flightsPerHour);
      day.declare(tracks, flightsPerHour, true, OwnLevels::levelled);
      day.printConflicts("as declared");
      day.printSounds("declaring");
    }
  }

  /**
   * Deals the tracks to the parties, and declares them at random times.
   *
   * @param adapter returns a track as the named party flies it
   */
  private void declare(
      List<RecordedTrack> recorded,
      int flightsPerHour,
      boolean areBroad,
      BiFunction<RecordedTrack, String, RecordedTrack> adapter) {
    var random = new Random(1);
    List<RecordedTrack> tracks = new ArrayList<>(recorded);
    Collections.shuffle(tracks, random);
    long firstUs = Micros.fromInstant(FIRST_DEPARTURE);
    for (int i = 0; i < 2 * FLIGHTS_PER_PARTY; i++) {
      long startUs =
          firstUs + random.nextLong(FLIGHTS_PER_PARTY * 3_600L / flightsPerHour) * 1_000_000;
      RecordedTrack track =
          new RecordedTrack(
                  HexFormat.of().toHexDigits(0xa00001 + i, 6),
                  "F" + (100 + i),
                  tracks.get(i).points())
              .moved(startUs - tracks.get(i).startUs(), 0);
      track = adapter.apply(track, i % 2 == 0 ? "north" : "south");
      parties.get(i % 2).declare(track, Privacy.volumesOf(track).orElseThrow(), areBroad);
    }
    parties.forEach(SimulatedParty::finishDeclaring);
  }

  private void enquireAboutEverything() {
    for (FlightViews.Notice flight :
        north.flights().stream().sorted(Comparator.comparing(FlightViews.Notice::start)).toList()) {
      var versions = obtained.computeIfAbsent(flight.entity(), _ -> new TreeMap<>());
      if (flight.broad() != null && !versions.containsKey(flight.version())) {
        if (south.flight(flight.entity()).volumes().size() < flight.volumes().size()) {
          var everywhere =
              new NoticeRequest.Volume(
                  List.of("46.8 N 8.2 E"),
                  "150 NM",
                  "FL100",
                  "FL600",
                  flight.start().toString(),
                  flight.start().plus(Duration.ofHours(11)).toString(),
                  null);
          var _ =
              south
                  .api()
                  .flightChecks()
                  .checkFlight(
                      NoticeRequest.Declare.builder("transit")
                          .volumes(List.of(everywhere))
                          .build());
          south.pause(Duration.ofSeconds(2));
        }
        List<FlightViews.Volume> volumes = south.flight(flight.entity()).volumes();
        if (!volumes.equals(flight.volumes())) {
          throw new IllegalStateException("South has not obtained all of " + flight.reference());
        }
        versions.put(flight.version(), volumes);
      }
    }
  }

  private void printConflicts(String stage) {
    List<FlightViews.Notice> flights =
        parties.stream().flatMap(each -> each.flights().stream()).toList();
    System.out.printf(
        Locale.ROOT,
        "  %-12s conflicts %d at North, %d at South; clear %.1f %%; broad %.1f %%%n",
        stage,
        north.api().conflicts().conflicts(false).size(),
        south.api().conflicts().conflicts(false).size(),
        100.0 * flights.stream().filter(each -> each.conflicts() == 0).count() / flights.size(),
        100.0 * flights.stream().filter(each -> each.broad() != null).count() / flights.size());
  }

  /** Prints the sounds, except those for an aircraft that is lost where its recording ends. */
  private void printSounds(String stage) {
    for (SimulatedParty each : parties) {
      Map<ItemKind, Integer> sounds = each.takeSounds();
      sounds.remove(ItemKind.OWN_AIRCRAFT_LOST);
      System.out.printf(
          "  sounds while %s, at %s: %s%n", stage, each.equals(north) ? "North" : "South", sounds);
    }
  }

  private void printWhatSouthKnows() {
    List<FlightViews.Notice> broad =
        north.flights().stream().filter(each -> each.broad() != null).toList();
    List<Double> errors = new ArrayList<>();
    List<Double> errorsWithDirection = new ArrayList<>();
    int routes = 0;
    for (FlightViews.Notice flight : broad) {
      var versions = List.copyOf(Objects.requireNonNull(obtained.get(flight.entity())).values());
      if (versions.stream().flatMap(List::stream).anyMatch(each -> each.path() != null)) {
        routes++;
      }
      RecordedTrack track = Objects.requireNonNull(north.tracks().get(flight.entity()));
      FlightViews.Volume block = versions.getLast().getFirst();
      var active =
          new TimeInterval(Micros.fromInstant(block.start()), Micros.fromInstant(block.end()));
      PlanePoint direction =
          project(track.points().getLast()).minus(project(track.points().getFirst()));
      addErrors(errors, track, new BlockEstimate(versions, active, new PlanePoint(0, 0)));
      addErrors(errorsWithDirection, track, new BlockEstimate(versions, active, direction));
    }
    if (!broad.isEmpty()) {
      System.out.printf(
          Locale.ROOT,
          "  South has the routes of %d of %d broad flights; its error is %.0f km (p10 %.0f), or"
              + " %.0f km (p10 %.0f) if told the direction%n",
          routes,
          broad.size(),
          Privacy.quantile(errors, 0.5),
          Privacy.quantile(errors, 0.1),
          Privacy.quantile(errorsWithDirection, 0.5),
          Privacy.quantile(errorsWithDirection, 0.1));
    }
  }

  private static void addErrors(List<Double> errors, RecordedTrack track, BlockEstimate estimate) {
    track
        .points()
        .forEach(each -> errors.add(estimate.positionAt(each.timeUs()).distanceKm(project(each))));
  }

  private static PlanePoint project(TrackPoint point) {
    return PlaneProjection.project(point.latNanodegrees(), point.lngNanodegrees());
  }

  private void fly() {
    SimClock clock = world.machine("north").clock();
    // The first half hour is quieter than the rest, and is skipped.
    north.pause(Duration.between(clock.instant(), FIRST_DEPARTURE.plus(Duration.ofMinutes(30))));
    parties.forEach(SimulatedParty::connectFeed);
    for (SimulatedParty each : parties) {
      each.acknowledgeSounds();
      var _ = each.takeSounds();
    }
    Instant end = clock.instant().plus(Duration.ofHours(1));
    int reportCount = 0;
    for (Instant now = clock.instant(); now.isBefore(end); now = clock.instant()) {
      long nowUs = Micros.fromInstant(now);
      // An aircraft far away keeps the feed from falling silent.
      var lines =
          new StringBuilder("MSG,3,1,1,FFFFF0,1,,,,,FAR,35000,0,0,10.0,10.0,0,,0,0,0,0\r\n");
      parties.forEach(
          party -> party.tracks().values().forEach(each -> lines.append(reportOf(each, nowUs))));
      for (SimulatedParty each : parties) {
        each.feed().onBytesReceived(lines.toString().getBytes(StandardCharsets.US_ASCII));
        each.reportStates(now);
      }
      north.pause(REPORT_INTERVAL);
      if (++reportCount % REPORTS_PER_READING == 0) {
        parties.forEach(SimulatedParty::acknowledgeSounds);
      }
    }
  }

  /** Returns the aircraft's line in the format SBS, or nothing if it is not in the air. */
  private static String reportOf(RecordedTrack track, long nowUs) {
    long stepS = 10;
    return track
        .at(nowUs)
        .flatMap(at ->
            track
                .at(nowUs + stepS * 1_000_000)
                .map(next -> {
                  PlanePoint step = project(next).minus(project(at));
                  return String.format(
                      Locale.ROOT,
                      "MSG,3,1,1,%s,1,,,,,%s,%d,%.0f,%.0f,%.5f,%.5f,%d,,0,0,0,0\r\n",
                      track.aircraft(),
                      track.callsign(),
                      at.heightFt(),
                      Math.hypot(step.eastKm(), step.northKm()) / 1.852 * 3_600 / stepS,
                      (Math.toDegrees(Math.atan2(step.eastKm(), step.northKm())) + 360) % 360,
                      at.latNanodegrees() / 1e9,
                      at.lngNanodegrees() / 1e9,
                      (next.heightFt() - at.heightFt()) * 60L / stepS);
                }))
        .orElse("");
  }
}
