package hotline.simulator.sky;

import hotline.api.query.LineApi;
import hotline.line.terms.TermsDefaults;
import hotline.node.watch.feed.FeedDriver;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Plans and flies a day on two simulated nodes, each with a feed and a {@link WorkedRoom}. All
 * loops run at their real pace. The flying does not depend on what sounds, so one seed gives the
 * same encounters under any rule for sounds.
 */
final class WorkedDay implements AutoCloseable {
  static final List<String> PARTIES = List.of("north", "south");

  /** The interval at which the feeds report and the rooms read their lists. */
  static final int STEP_S = 2;

  private static final int SETTLING_STEPS_MAX = 60;

  final List<WorkedFlight> flights;
  final SoundTally tally = new SoundTally();

  /** Whether it is the dense slice, whose officers also warn, report and make arrangements. */
  final boolean isDense;

  private final World world;
  private final Map<String, FeedDriver.Session> sessions = new HashMap<>();
  private final List<WorkedRoom> rooms;
  private final Instant zero;

  WorkedDay(long seed, List<WorkedFlight> flights, boolean isDense) {
    this.flights = flights;
    this.isDense = isDense;
    world = new World(new Seed(seed), 2);
    for (Machine each : world.machinesByParty()) {
      var feed = new SkyFeed(each.party(), "adsb", FeedFormat.AIRCRAFT_JSON, 0, 0);
      each.installFeeds(
          Map.of("adsb", feed.settings()), session -> sessions.put(each.party(), session));
      if (isDense) {
        DenseSlice.settingsOf(each.party()).forEach(each::setConfigValue);
      }
    }
    new LineSetup(world)
        .createLine(terms ->
            TermsDefaults.firstTerms(
                "north", terms.parties(), List.of("patrol", "transit"), List.of(), List.of()));
    zero = clock().plus(Duration.ofMinutes(isDense ? 3 : 40)).truncatedTo(ChronoUnit.MINUTES);
    sessions.values().forEach(FeedDriver.Session::onOpened);
    rooms = PARTIES.stream().map(each -> new WorkedRoom(this, each)).toList();
  }

  /** Declares and plans all flights, and plays until the given second. */
  void play(int endS) {
    advance(10);
    rooms.reversed().forEach(WorkedRoom::declareFlights);
    plan(false);
    if (!isDense) {
      plan(true);
    }
    while (nowS() < endS) {
      advance(STEP_S);
      rooms.forEach(WorkedRoom::work);
    }
  }

  /** Lets the parties plan in turn, until neither finds a move. */
  private void plan(boolean isSecondSearch) {
    for (int turn = 0, idle = 0; turn < (isDense ? 2 : 6) && idle < 2; turn++) {
      idle = rooms.get(turn % 2).plan(isSecondSearch) ? 0 : idle + 1;
    }
  }

  /** Lets time pass, in which the aircraft fly, the feeds report and the rooms listen. */
  void advance(int seconds) {
    for (int i = 0; i < seconds; i += STEP_S) {
      report();
      boolean _ = world.runUntil(Duration.ofSeconds(STEP_S), () -> false, _ -> {});
      if (!world.violations().isEmpty()) {
        throw new IllegalStateException(world.violations().toString());
      }
      if (nowS() > -900 || nowS() / STEP_S % 10 == 0) {
        rooms.forEach(WorkedRoom::listen);
      }
    }
  }

  /** Waits until both nodes have the same record, and have nothing left to submit. */
  void settle() {
    for (int i = 0; i < SETTLING_STEPS_MAX; i++) {
      advance(STEP_S);
      var north = api("north").line();
      var south = api("south").line();
      if (north.outbox().waiting() + south.outbox().waiting() == 0
          && north.record().size() == south.record().size()) {
        return;
      }
    }
    throw new IllegalStateException("the nodes do not settle");
  }

  private void report() {
    int second = nowS();
    Map<WorkedFlight, Fix> fixes = new LinkedHashMap<>();
    flights.forEach(
        each -> Optional.ofNullable(each.flyUntil(second)).ifPresent(it -> fixes.put(each, it)));
    tally.observe(second, fixes);
    for (String party : PARTIES) {
      List<Plot> plots = new ArrayList<>();
      // A feed without any aircraft would count as failed.
      plots.add(plot(0xb00fff, "FAR", new Fix(0, 0, 35_000, 216, 0, 0).after(second), false));
      fixes.forEach((each, fix) -> {
        if (each.isSeenBy(party, second)) {
          plots.add(plot(0xb00001 + flights.indexOf(each), each.callsign, fix, !each.isAirborne()));
        }
      });
      Objects.requireNonNull(sessions.get(party))
          .onBytesReceived(FeedFormat.AIRCRAFT_JSON.encode(plots, instantOf(second), false));
    }
  }

  private static Plot plot(int address, String callsign, Fix fix, boolean isOnGround) {
    return new Plot(
        Plot.Sensor.ADS_B,
        address,
        callsign,
        0,
        fix,
        true,
        Plot.Integrity.GOOD,
        isOnGround,
        false,
        null);
  }

  Optional<WorkedFlight> flightOf(String id) {
    return flights.stream().filter(each -> each.id.equals(id)).findAny();
  }

  LineApi api(String party) {
    return world.machine(party).api();
  }

  private Instant clock() {
    return world.machine("north").clock().instant();
  }

  int nowS() {
    return secondOf(clock());
  }

  int secondOf(Instant instant) {
    return (int) Math.floorDiv(Duration.between(zero, instant).toMillis(), 1_000);
  }

  Instant instantOf(int second) {
    return zero.plusSeconds(second);
  }

  @Override
  public void close() {
    world.close();
  }
}
