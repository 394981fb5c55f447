package hotline.simulator.sky;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.simulator.sky.DayPilot.Track;
import hotline.simulator.world.Machine;
import hotline.testkit.PreciseRoutes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plays one seed of {@link FlownDayTest} on two simulated nodes. In each step, the aircraft fly on,
 * the {@link DayOracle} reads both rooms' screens, and the officers press their buttons.
 */
final class FlownDay implements AutoCloseable {
  static final List<String> PARTIES = List.of("north", "south");

  private static final int DURATION_S = 45 * 60;
  private static final int STEP_S = 15;

  /** The interval of the feeds, which is the longest that safely keeps a track live. */
  private static final int REPORT_INTERVAL_S = 12;

  /**
   * The nodes' loops for live traffic, which at their real pace take most of the processor time.
   * Those that only raise alerts hardly run, because alerts do not count.
   */
  private static final Map<String, Duration> LOOP_DELAYS =
      Map.of(
          "traffic", Duration.ofSeconds(8),
          "flights", Duration.ofSeconds(4),
          "local-shifts", Duration.ofSeconds(4),
          "message ledger", Duration.ofSeconds(8),
          "proximity", Duration.ofMinutes(10),
          "backstop", Duration.ofMinutes(10),
          "dangers", Duration.ofMinutes(10),
          "advice", Duration.ofMinutes(10),
          "positions to north", Duration.ofMinutes(10),
          "shared positions", Duration.ofMinutes(10));

  private static final int SETTLING_MAX_S = 60;
  private static final int HISTORY_LINES_MAX = 30;

  /** A broken rule. Its text has the seed, the flights and their history. */
  record Violation(String rule, String problem, String text) {}

  /** How the officers and the feeds behave. */
  enum Conduct {
    /** The officers press whatever their screens offer. */
    BUSY,
    /** The officers only declare their flights, and the feeds show the aircraft. */
    HANDS_OFF,
    /** As before, but the aircraft are punctual and unseen, and the feeds show forged ones. */
    SPOOFED,
    /**
     * The feeds show every aircraft, and the officers only make the changes that pilots ask for.
     */
    CHANGING,
    /**
     * The feeds show every aircraft. Pilots take shortcuts, orbits drift, and one aircraft is
     * scrambled. The officers declare what is flown.
     */
    STRAYING
  }

  private record Event(int second, Collection<DayFlight> flights, String text) {}

  final Conduct conduct;
  final RandomGenerator random;
  final List<DayFlight> flights = new ArrayList<>();
  final DayOracle oracle = new DayOracle(this);
  final DayStrays strays = new DayStrays(this);
  final DayCautions cautions = new DayCautions(this);
  final List<Violation> violations = new ArrayList<>();

  /** How often each press, exemption and check has occurred. */
  final Map<String, Integer> counts = new TreeMap<>();

  private final long seed;
  private final DaySchedule schedule;
  private final SimulatedSky sky;
  private final Instant zero;
  private final List<Event> history = new ArrayList<>();
  private final Set<DayFlight> changedInTheAir = new HashSet<>();
  private final Set<DayFlight> withProposedMove = new HashSet<>();
  private final Map<DayFlight, Track> forgedTracks = new HashMap<>();
  private int nextReportS;
  private int judgedS;

  FlownDay(long seed, Conduct conduct) {
    this.conduct = conduct;
    this.seed = seed;
    random = new SplittableRandom(seed);
    schedule = new DaySchedule(random);
    schedule.entries().stream().map(DayFlight::new).forEach(flights::add);
    Map<String, Object> settings =
        new HashMap<>(conduct == Conduct.STRAYING ? letPilotsStray() : Map.of());
    settings.put(PreciseRoutes.SECTION, Map.of());
    List<SkyFeed> feeds =
        PARTIES.stream()
            .map(each -> new SkyFeed(each, "adsb", FeedFormat.AIRCRAFT_JSON, 0, 0))
            .toList();
    sky = new SimulatedSky(seed, feeds, List.of(), settings);
    sky.begin(List.of());
    PARTIES.forEach(each -> sky.machine(each).delayLoops(LOOP_DELAYS));
    zero = sky.machine("north").clock().instant().truncatedTo(ChronoUnit.MINUTES);
  }

  /** Adds some strays, and returns the settings with which North knows its fighter and its base. */
  private Map<String, Object> letPilotsStray() {
    schedule.drawStrays().stream().map(DayFlight::new).forEach(flights::add);
    // A formation cannot be declared as flown.
    flights.stream()
        .filter(each -> !each.entry.isBroad() && each.entry.leader() == null)
        .filter(each -> flights.stream().noneMatch(it -> each.label().equals(it.entry.leader())))
        .forEach(each -> each.strays = true);
    DayFlight scramble = flights.getLast();
    String base = scramble.route.legs().getFirst().from().typed();
    return Map.of(
        "aircraft", Map.of("ours", List.of(scramble.label())),
        "bases", Map.of("home", Map.of("position", base, "elevation", DayRoute.GROUND_FT + " ft")));
  }

  void play() {
    List<DayOfficer> officers = PARTIES.stream().map(each -> new DayOfficer(this, each)).toList();
    while (nowS() < DURATION_S) {
      int beforeS = judgedS;
      advance(STEP_S);
      judgedS = nowS();
      if (conduct == Conduct.STRAYING) {
        flights.forEach(each -> strays.judge(each, judgedS - beforeS));
      }
      oracle.watch();
      if (conduct == Conduct.HANDS_OFF || conduct == Conduct.SPOOFED) {
        flights.forEach(new DayDeclarations(this)::judge);
      }
      // These flights depend on the conflicts, and two builds must be compared on the same day.
      if (conduct != Conduct.CHANGING) {
        addFlightsAtShortNotice();
      }
      work(officers.getFirst().nextPresses(), officers.getLast().nextPresses());
    }
  }

  /**
   * Adds flights that cross airborne ones. They prefer a flight that is off its time, and one that
   * has just been changed in the air, because a node is most likely to misplace those.
   */
  private void addFlightsAtShortNotice() {
    for (DayFlight each : flights.stream().filter(it -> it.isUnderWayAt(nowS())).toList()) {
      if (!schedule.isFull()) {
        drawCrossing(each).map(DayFlight::new).ifPresent(flights::add);
      }
    }
    changedInTheAir.clear();
  }

  private Optional<DaySchedule.Entry> drawCrossing(DayFlight flight) {
    boolean isOffTime = Math.abs(flight.track().takeOffS - flight.declaredS) > 150;
    if (changedInTheAir.contains(flight) ? isOffTime || occursWithin(90) : occursWithin(3_000)) {
      return schedule.aimAtAircraft(flight, nowS());
    }
    if (!isOffTime || flight.entry.isBroad()) {
      return Optional.empty();
    }
    if (api(flight.party()).notices().notice(flight.id()).orElseThrow().conflicts() == 0) {
      return occursWithin(45) ? schedule.aimAtDeclaration(flight, nowS()) : Optional.empty();
    }
    // Another flight appears at the level that the planner is about to propose.
    return !withProposedMove.add(flight)
        ? Optional.empty()
        : api(flight.party()).planner().findMoves(flight.id()).moves().stream()
            .findFirst()
            .flatMap(move -> schedule.aimAtMove(flight, nowS(), (int) move.feet()));
  }

  /** Draws whether an event with the given mean interval occurs in this step. */
  private boolean occursWithin(int intervalS) {
    return random.nextInt(intervalS) < STEP_S;
  }

  /**
   * Lets both officers work. Half of the time, each reads a screen and presses before the other's
   * press has been recorded.
   */
  private void work(
      List<Supplier<Optional<DayPress>>> north, List<Supplier<Optional<DayPress>>> south) {
    for (int i = 0; i < Math.max(north.size(), south.size()); i++) {
      List<Supplier<Optional<DayPress>>> turn = new ArrayList<>();
      north.stream().skip(i).limit(1).forEach(turn::add);
      south.stream().skip(i).limit(1).forEach(turn::add);
      Collections.shuffle(turn, random);
      if (random.nextBoolean()) {
        press(turn.stream().flatMap(each -> each.get().stream()).toList());
      } else {
        turn.forEach(each -> press(each.get().stream().toList()));
      }
    }
  }

  /** Submits presses at one moment, waits until they are recorded, and tells the pilots. */
  private void press(List<DayPress> presses) {
    if (presses.isEmpty()) {
      return;
    }
    int pressedS = nowS();
    DayOracle.Before before = oracle.before(presses);
    List<Reply> replies = presses.stream().map(each -> apiOf(each).submit(each.request())).toList();
    settle();
    Map<DayFlight, DayPress> changes = new HashMap<>();
    for (int i = 0; i < presses.size(); i++) {
      DayPress press = presses.get(i);
      Reply reply = apiOf(press).updateReply(replies.get(i));
      String moment = presses.size() > 1 ? " (both parties at once)" : "";
      note(
          pressedS,
          press.flights(),
          press.words() + moment + (reply.done() ? "" : " -> refused: " + reply.sentence()));
      count("press: " + press.button() + (reply.done() ? "" : " (refused)"));
      List<Integer> times = press.flights().stream().map(each -> each.plannedS).toList();
      List<DayFlight> unflown = press.flights().stream().filter(each -> !each.hasLeft()).toList();
      DayPress.Change change = reply.done() ? press.change() : null;
      press.flights().stream()
          .filter(each -> readAgain(each, change))
          .forEach(each -> changes.put(each, press));
      press.flights().stream()
          .filter(each -> each.hasLeft() && changes.containsKey(each))
          .forEach(changedInTheAir::add);
      press.outcome().accept(reply);
      for (DayFlight each : unflown) {
        // The wait or the take-off of a broad flight changes no notice.
        if (each.hasLeft() || each.plannedS != times.get(press.flights().indexOf(each))) {
          changes.put(each, press);
        }
      }
      if (!reply.done()) {
        changes.replaceAll((_, each) -> each.equals(press) ? unclear(press) : each);
      }
    }
    oracle.afterChanges(before, changes);
  }

  /** A refused option is no longer shown as clear, even if its amendment has been recorded. */
  private static DayPress unclear(DayPress press) {
    return DayPress.of(press.words(), press.flights(), press.request());
  }

  private LineApi apiOf(DayPress press) {
    return api(press.flights().getFirst().party());
  }

  /** Reads a flight from its node, briefs its pilot, and returns whether it has changed. */
  private boolean readAgain(DayFlight flight, DayPress.@Nullable Change change) {
    var notices = api(flight.party()).notices();
    Optional<FlightViews.Notice> found =
        flight.isDeclared()
            ? notices.notice(flight.id())
            : notices.notices(false).stream()
                .filter(each -> flight.label().equals(each.label()))
                .findAny();
    if (found.isEmpty()) {
      return false;
    }
    FlightViews.Notice notice = found.get();
    boolean isAmended =
        change != null || !flight.isDeclared() || notice.version() != flight.notice().version();
    boolean isChanged = isAmended || !flight.isIn(notice.state());
    flight.setNotice(notice);
    if (conduct == Conduct.STRAYING && flight.hasLeft()) {
      // The flight follows the pilot, and not the other way round.
      flight.declaredS =
          secondOf(notices.enteredFlight(flight.id(), notice.version()).orElseThrow().start());
    } else if (isAmended) {
      EnteredFlight entered = notices.enteredFlight(flight.id(), notice.version()).orElseThrow();
      flight.tellPilot(nowS(), secondOf(entered.start()), entered, change);
      note(
          nowS(),
          List.of(flight),
          "is declared for " + clock(flight.declaredS) + " at " + flight.levels());
      double durationS = Duration.between(entered.start(), entered.end()).toMillis() / 1e3;
      if (!flight.isRerouted() && Math.abs(durationS - flight.route.durationS()) > 2) {
        throw new IllegalStateException(flight + " does not fly the declared " + durationS + " s");
      }
    }
    return isChanged;
  }

  /** Waits until both nodes have the same record, and have nothing left to submit. */
  void settle() {
    for (int i = 0; i < SETTLING_MAX_S; i++) {
      advance(1);
      var north = api("north").line();
      var south = api("south").line();
      if (north.outbox().waiting() + south.outbox().waiting() == 0
          && north.record().size() == south.record().size()) {
        return;
      }
    }
    throw new IllegalStateException("the nodes do not settle");
  }

  /** Lets time pass, in which the feeds report. */
  void advance(int seconds) {
    for (int endS = nowS() + seconds; nowS() < endS; ) {
      if (nowS() >= nextReportS) {
        PARTIES.forEach(this::report);
        nextReportS = nowS() + REPORT_INTERVAL_S;
      }
      sky.pause(Duration.ofSeconds(Math.min(endS, nextReportS) - nowS()));
    }
  }

  private void report(String party) {
    int second = nowS();
    List<Plot> plots = new ArrayList<>();
    // A feed without any aircraft would count as failed.
    plots.add(plot(0xb00fff, "FAR", new Fix(0, 0, 35_000, 216, 0, 0).after(second)));
    for (DayFlight each : flights) {
      Track shown = each.party().equals(party) ? shownTrackOf(each) : null;
      if (shown != null && second + 1 < shown.endS() && shown.isAirborneAt(second)) {
        plots.add(plot(0xb00001 + flights.indexOf(each), each.label(), fix(shown, second)));
      }
    }
    sky.session(party, "adsb")
        .onBytesReceived(FeedFormat.AIRCRAFT_JSON.encode(plots, instantOf(second), false));
  }

  /** A forged aircraft flies the declared route, four minutes early or six minutes late. */
  private @Nullable Track shownTrackOf(DayFlight flight) {
    if (conduct == Conduct.SPOOFED) {
      int offsetS = flights.indexOf(flight) % 2 == 0 ? 360 : -240;
      return flight.isDeclared()
          ? forgedTracks.computeIfAbsent(flight, it -> it.trackFrom(it.plannedS + offsetS))
          : null;
    }
    return isSeen(flight) && flight.hasLeft() ? flight.track() : null;
  }

  boolean isSeen(DayFlight flight) {
    boolean showsAll = conduct == Conduct.CHANGING || conduct == Conduct.STRAYING;
    return flight.entry.isSeen() || (showsAll && flight.entry.leader() == null);
  }

  private static Plot plot(int address, String callsign, Fix fix) {
    return new Plot(
        Plot.Sensor.ADS_B,
        address,
        callsign,
        0,
        fix,
        true,
        Plot.Integrity.GOOD,
        false,
        false,
        null);
  }

  private static Fix fix(Track track, int second) {
    DayPlace place = track.placeAt(second);
    DayPlace next = track.placeAt(second + 1);
    return new Fix(
        place.lat(),
        place.lng(),
        track.feetAt(second),
        3_600 * place.distanceNm(next),
        (place.bearingTo(next) + 360) % 360,
        60 * (track.feetAt(second + 1) - track.feetAt(second)));
  }

  /** Cuts the power of a party's node, and starts it again. */
  void restart(String party) {
    Machine machine = sky.machine(party);
    machine.cutPower();
    machine.disk().recoverFromPowerCut();
    machine
        .boot()
        .ifPresent(reason -> {
          throw new IllegalStateException(reason);
        });
    sky.session(party, "adsb").onOpened();
    note(nowS(), List.of(), "The node of " + party + " restarts");
    count("restart");
    settle();
  }

  LineApi api(String party) {
    return sky.machine(party).api();
  }

  int nowS() {
    return secondOf(sky.machine("north").clock().instant());
  }

  int secondOf(Instant instant) {
    return (int) Duration.between(zero, instant).toSeconds();
  }

  Instant instantOf(int second) {
    return zero.plusSeconds(second);
  }

  static String clock(int second) {
    return String.format(Locale.ROOT, "%02d:%02d", second / 60, second % 60);
  }

  /** Returns the flights for which a screen uses one of the given ids, references or labels. */
  List<DayFlight> named(Collection<String> names) {
    return flights.stream().filter(each -> names.stream().anyMatch(each::hasName)).toList();
  }

  void count(String what) {
    count(what, 1);
  }

  void count(String what, int amount) {
    counts.merge(what, amount, Integer::sum);
  }

  /** Adds a line to the history of some flights, or of all if none is given. */
  void note(int second, Collection<DayFlight> concerned, String text) {
    String names =
        concerned.isEmpty()
            ? ""
            : concerned.stream().map(DayFlight::label).collect(Collectors.joining("+", "", " "));
    history.add(new Event(second, concerned, names + text.replaceAll("[\u2066-\u2069]", "")));
  }

  /** Records a broken rule, unless the same problem has occurred before. */
  void fail(String rule, String problem, List<DayFlight> concerned) {
    List<String> events =
        history.stream()
            .filter(
                each -> each.flights.isEmpty() || !Collections.disjoint(each.flights, concerned))
            .map(each -> "\n    " + clock(each.second) + " " + each.text)
            .toList();
    var text = new StringBuilder("seed " + seed + ", " + rule + ": " + problem);
    concerned.forEach(each -> text.append("\n  ").append(each));
    events.stream().skip(Math.max(0, events.size() - HISTORY_LINES_MAX)).forEach(text::append);
    if (violations.stream().noneMatch(each -> each.problem.equals(problem))) {
      violations.add(new Violation(rule, problem, text.toString()));
    }
  }

  @Override
  public void close() {
    sky.close();
  }
}
