package hotline.simulator.sky;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.TodoRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.BackstopFinding;
import hotline.line.body.Kind;
import hotline.line.terms.AgreedLine;
import hotline.line.terms.Clauses;
import hotline.line.terms.PositionSharing;
import hotline.node.watch.feed.FeedDriver;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Network;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import hotline.testkit.PreciseRoutes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Two real nodes on a simulated clock, whose feeds report a set of aircraft. South shares the
 * positions of its flights with North.
 */
final class SimulatedSky implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(500);

  /** A flight in a cylinder of 8,000 ft about a point. */
  record Flight(String party, SkyAircraft aircraft, Fix centre, int radiusNm, boolean hasAddress) {}

  /** What can happen to a node without changing any danger. */
  enum Disturbance {
    NONE,
    RELOAD,
    CLOCK_FORWARD,
    CLOCK_BACK,
    RESTART
  }

  private final World world;
  private final List<SkyFeed> feeds;
  private final List<SkyAircraft> aircraft;

  private final Map<String, FeedDriver.Session> sessions = new HashMap<>();
  private final Map<String, SkyAircraft> aircraftByFlightId = new HashMap<>();

  /** Each aircraft has its own noise, so that it does not depend on the rest of the sky. */
  private final Map<SkyAircraft, SplittableRandom> noise = new HashMap<>();

  /**
   * Whether {@link #northsList} has the backstop's items. Without them, it tests the main watch.
   */
  boolean includesBackstop;

  private long startNs;
  private int tick;

  /** Starts the line, on which North has the given settings. */
  SimulatedSky(
      long seed, List<SkyFeed> feeds, List<SkyAircraft> aircraft, Map<String, Object> settings) {
    this(seed, feeds, aircraft, settings, List.of());
  }

  SimulatedSky(
      long seed,
      List<SkyFeed> feeds,
      List<SkyAircraft> aircraft,
      Map<String, Object> settings,
      List<AgreedLine> lines) {
    world = new World(new Seed(seed), 2);
    aircraft.forEach(
        each -> noise.put(each, new SplittableRandom(seed << 32 ^ each.callsign.hashCode())));
    this.feeds = feeds;
    this.aircraft = aircraft;
    for (String party : List.of("north", "south")) {
      world
          .machine(party)
          .setConfigValue(
              PreciseRoutes.SECTION,
              settings.getOrDefault(PreciseRoutes.SECTION, PreciseRoutes.VALUES));
    }
    settings.forEach(world.machine("north")::setConfigValue);
    for (Machine machine : world.machinesByParty()) {
      Map<String, Object> feedSettings = new LinkedHashMap<>();
      feeds.stream()
          .filter(each -> each.party().equals(machine.party()))
          .forEach(each -> feedSettings.put(each.name(), each.settings()));
      machine.installFeeds(
          feedSettings, session -> sessions.put(machine.party() + session.feedName(), session));
    }
    var clause =
        new PositionSharing(
            "south", "north", List.of("transit"), 4_000_000, Optional.empty(), false);
    new LineSetup(world)
        .createLine(terms ->
            terms
                .toDraft()
                .set(PositionSharing.CLAUSE, List.of(clause))
                .set(AgreedLine.CLAUSE, lines)
                .set(
                    Clauses.KINDS_ALLOWED_WHILE_SUSPENDED,
                    terms.kindsAllowedWhileSuspended().stream()
                        .filter(each -> each != Kind.QUERY)
                        .toList())
                .build());
    awaitRecorded();
  }

  /** Declares and activates the flights, and then opens the feeds. */
  void begin(List<Flight> flights) {
    for (String party : List.of("north", "south")) {
      flights.stream().filter(each -> each.party().equals(party)).forEach(this::declare);
      // A flight is refused if it overlaps one that its party has not seen yet.
      if (flights.stream().map(Flight::centre).map(Fix::typedPlace).distinct().count()
          < flights.size()) {
        awaitRecorded();
      }
    }
    awaitRecorded();
    for (Machine machine : world.machinesByParty()) {
      for (var notice : machine.api().notices().notices(false)) {
        flights.stream()
            .filter(each ->
                each.party().equals(machine.party())
                    && each.aircraft().callsign.equals(notice.label()))
            .forEach(each -> activate(each, notice.entity()));
      }
    }
    awaitRecorded();
    if (aircraftByFlightId.size() != flights.size()) {
      throw new IllegalStateException(
          "only " + aircraftByFlightId.size() + " flights were recorded");
    }
    sessions.values().forEach(FeedDriver.Session::onOpened);
    startNs = world.eventQueue().nowNs();
  }

  private void declare(Flight flight) {
    Instant start = world.machine(flight.party()).clock().instant().truncatedTo(ChronoUnit.SECONDS);
    Fix centre = flight.centre();
    long feet = Math.round(centre.feet());

    var volume =
        new NoticeRequest.Volume(
            List.of(centre.typedPlace()),
            flight.radiusNm() + " NM",
            Math.max(0, feet - 4_000) + " ft STD",
            feet + 4_000 + " ft STD",
            start.toString(),
            start.plusSeconds(900).toString(),
            null);
    submit(
        flight.party(),
        NoticeRequest.Declare.builder("transit")
            .label(flight.aircraft().callsign)
            .volumes(List.of(volume))
            .build());
  }

  private void activate(Flight flight, String id) {
    SkyAircraft flown = flight.aircraft();
    aircraftByFlightId.put(id, flown);
    submit(flight.party(), new NoticeRequest.ChangeState(id, NoticeStatus.ACTIVATED));
    if (flight.hasAddress()) {
      String address = HexFormat.of().toHexDigits(flown.address, 6);
      submit(flight.party(), new TrafficRequest.FlownBy(id, flown.callsign, address, null, null));
    }
  }

  Reply submit(String party, Request request) {
    var reply = world.machine(party).api().submit(request);
    if (!reply.done()) {
      throw new IllegalStateException(request + " was refused: " + reply);
    }
    return reply;
  }

  private void awaitRecorded() {
    for (int i = 0;
        i < 60 && world.machinesByParty().stream().anyMatch(SimulatedSky::isWaiting);
        i++) {
      pause(TICK);
    }
    pause(Duration.ofSeconds(2));
  }

  private static boolean isWaiting(Machine machine) {
    return machine.api().line().outbox().waiting() > 0;
  }

  /** Runs the nodes without sending them any plot. */
  void pause(Duration duration) {
    boolean _ = world.runUntil(duration, () -> false, _ -> {});
    if (!world.violations().isEmpty()) {
      throw new IllegalStateException(world.violations().toString());
    }
  }

  /** Runs the feeds and the nodes until the given number of seconds after the feeds began. */
  void playUntil(int second) {
    for (; tick < 2 * second; tick++) {
      feeds.forEach(this::send);
      pause(TICK);
    }
  }

  private void send(SkyFeed feed) {
    double measuredS = (world.eventQueue().nowNs() - startNs) / 1e9 - feed.delayS();
    List<Plot> plots = new ArrayList<>();
    for (SkyAircraft each : aircraft) {
      for (SkyAircraft.Source source : each.sources) {
        if (source.feed().equals(feed)
            && (tick + 2 * each.address) % feed.periodTicks(source.sensor()) == 0) {
          Optional.ofNullable(each.plot(source, measuredS, Objects.requireNonNull(noise.get(each))))
              .ifPresent(plots::add);
        }
      }
    }
    if (!plots.isEmpty()) {
      Instant now = world.machine(feed.party()).clock().instant();
      Instant stamp = now.plusMillis(Math.round(1_000 * (feed.clockErrorS() - feed.delayS())));
      session(feed.party(), feed.name())
          .onBytesReceived(feed.format().encode(plots, stamp, tick % 2 == 1));
    }
  }

  FeedDriver.Session session(String party, String feedName) {
    return Objects.requireNonNull(sessions.get(party + feedName));
  }

  /** Reports every call between the nodes from now on. */
  void observe(Network.Observer observer) {
    world.network().addObserver(observer);
  }

  void cutLink(String caller, String receiver) {
    world.network().cutLink(caller, receiver);
  }

  void repairLink(String caller, String receiver) {
    world.network().repairLink(caller, receiver);
  }

  Machine machine(String party) {
    return world.machine(party);
  }

  /** Makes aircraft the members of the flight that another one leads. */
  void setMembers(SkyAircraft leader, List<SkyAircraft> members) {
    List<String> names = members.stream().map(each -> each.callsign).toList();
    aircraftByFlightId.forEach((id, flown) -> {
      if (flown.equals(leader)) {
        submit("north", new TrafficRequest.FlownBy(id, leader.callsign, null, null, null, names));
      }
    });
  }

  /** Lets South close a circle, from the ground to the given ceiling or without one. */
  void sendKeepOut(Fix centre, int radiusNm, @Nullable String ceiling) {
    sendKeepOut("south", centre, radiusNm, ceiling);
  }

  void sendKeepOut(String party, Fix centre, int radiusNm, @Nullable String ceiling) {
    var volume =
        new KeepOutRequest.KeepOutVolume(
            List.of(centre.typedPlace()), radiusNm + " NM", null, ceiling, null, null, null);
    submit(party, new KeepOutRequest.SendKeepOut(volume, null));
  }

  /** Does something to North's node, after which its feeds continue. */
  void disturb(Disturbance disturbance) {
    Machine north = world.machine("north");
    switch (disturbance) {
      case NONE -> {}
      case RELOAD -> {
        north.setConfigValue("officer", "Shift " + tick);
        north.reload();
      }
      case CLOCK_FORWARD -> north.clock().jumpByNs(Duration.ofSeconds(20).toNanos());
      case CLOCK_BACK -> north.clock().jumpByNs(Duration.ofSeconds(-8).toNanos());
      case RESTART -> {
        north.cutPower();
        north.disk().recoverFromPowerCut();
        north
            .boot()
            .ifPresent(reason -> {
              throw new IllegalStateException(reason);
            });
      }
    }
    sessions.values().forEach(FeedDriver.Session::onOpened);
  }

  /** Plays on with an officer who silences the selected items, and returns when any sounded. */
  List<Integer> soundsUntil(int second, Predicate<TodoItem> isSelected) {
    List<Integer> seconds = new ArrayList<>();
    while (tick < 2 * second) {
      playUntil(tick / 2 + 1);
      List<TodoItem> sounding =
          northsList().stream().filter(TodoItem::sounds).filter(isSelected).toList();
      if (!sounding.isEmpty()) {
        seconds.add(tick / 2);
      }
      acknowledge(sounding);
    }
    return seconds;
  }

  void acknowledge(List<TodoItem> items) {
    if (!items.isEmpty()) {
      submit(
          "north",
          new TodoRequest.AcknowledgeItems(
              items.stream().map(TodoItem::key).toList(), "duty", "Duty officer"));
    }
  }

  LineApi north() {
    return world.machine("north").api();
  }

  List<TodoItem> northsList() {
    return north().todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(each -> includesBackstop || !(each.subject() instanceof BackstopFinding))
        .toList();
  }

  SkyAircraft aircraftOf(String flightId) {
    return Objects.requireNonNull(aircraftByFlightId.get(flightId));
  }

  @Override
  public void close() {
    world.close();
  }

  LineApi south() {
    return world.machine("south").api();
  }
}
