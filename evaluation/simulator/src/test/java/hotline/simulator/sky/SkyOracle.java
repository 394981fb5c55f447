package hotline.simulator.sky;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.simulator.Simulator;
import hotline.simulator.sky.EncounterCheck.Shown;
import hotline.simulator.sky.SimulatedSky.Flight;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates one seed's sky, plays it, and judges North's to-do list. The encounters of a sky take
 * place at the same time and far apart, so that they share the cost of the nodes.
 */
final class SkyOracle {
  /** The encounters of one sky. Any two consecutive seeds cover every pair of faults. */
  static final int ENCOUNTERS = SkyFault.PAIRS.size() / 2;

  private static final int DURATION_S = Encounter.COLLISION_MAX_S + 5;

  /** Finds the address or the radar's track number in the id of a track. */
  private static final Pattern TRACK_ID = Pattern.compile("a10([0-9a-f]{3})|radar/(\\d+)");

  /** The violations of one sky, and the numbers of its encounters and of the exempt ones. */
  record Result(List<String> violations, int encounters, long exempt) {}

  private final long seed;
  private final SkyFeed lateFeed;
  private final SkyFeed wrongClockFeed;
  private final List<Encounter> encounters = new ArrayList<>();

  private SkyOracle(long seed, Predicate<List<SkyFault>> filter) {
    this.seed = seed;
    SplittableRandom random = new SplittableRandom(seed);
    lateFeed = SkyFeed.late(random);
    wrongClockFeed = SkyFeed.withWrongClock(random);
    for (int i = 0; i < ENCOUNTERS; i++) {
      List<SkyFault> faults = SkyFault.PAIRS.get(2 * i + Math.floorMod(seed, 2));
      var encounter = new Encounter(i, faults, lateFeed, wrongClockFeed, random.split());
      if (filter.test(faults)) {
        encounters.add(encounter);
      }
    }
  }

  /** Plays those encounters of a sky whose pair of faults the filter accepts. */
  static Result run(long seed, Predicate<List<SkyFault>> filter) {
    return Simulator.withLoggingDisabled(() -> new SkyOracle(seed, filter).play());
  }

  /** Returns North's settings. Every third sky makes every alert sound. */
  static Map<String, Object> settingsOf(long seed) {
    return Math.floorMod(seed, 3) == 1 ? Map.of("alerts", Map.of("sound", "all")) : Map.of();
  }

  private Result play() {
    List<SkyFeed> feeds = new ArrayList<>(SkyFeed.BROADCASTS);
    feeds.addAll(List.of(SkyFeed.RADAR, SkyFeed.SOUTH, lateFeed, wrongClockFeed));
    List<SkyAircraft> aircraft = new ArrayList<>();
    List<Flight> flights = new ArrayList<>();
    for (Encounter each : encounters) {
      aircraft.addAll(List.of(each.ours, each.other));
      aircraft.addAll(each.namesakes);
      Fix meeting = each.ours.truthAt(each.collisionS);
      if (each.isDeclared) {
        flights.add(new Flight("north", each.ours, meeting, 30, each.declaresAddress));
      }
      if (each.isShared()) {
        // South's flight is out of the way, because conflicts between plans would take much time.
        flights.add(
            new Flight("south", each.other, meeting.moved(0, 200), 1, each.declaresAddress));
      }
    }
    List<EncounterCheck> checks = encounters.stream().map(EncounterCheck::new).toList();
    try (var sky = new SimulatedSky(seed, feeds, aircraft, settingsOf(seed))) {
      sky.begin(flights);
      for (int second = 1; second <= DURATION_S; second++) {
        sky.playUntil(second);
        List<Shown> shown = read(sky);
        for (int i = 0; i < encounters.size(); i++) {
          checks.get(i).observe(second, shown.get(indexOf(encounters.get(i).ours.address & 0xfff)));
        }
      }
    }
    String origin =
        " (seed %d, late by %.0f s, clock wrong by %.0f s)"
            .formatted(seed, lateFeed.delayS(), wrongClockFeed.clockErrorS());
    return new Result(
        checks.stream()
            .flatMap(each -> each.violations().stream())
            .map(each -> each + origin)
            .toList(),
        encounters.size(),
        encounters.stream().filter(Encounter::isExempt).count());
  }

  private static List<Shown> read(SimulatedSky sky) {
    List<Shown> shown = Stream.generate(Shown::new).limit(ENCOUNTERS).toList();
    List<TodoItem> items = sky.northsList();
    for (TodoItem item : items) {
      // The contacts that one feed loses together share one sound.
      String cause = item.facts().cause();
      boolean sounds =
          item.sounds()
              || (cause != null
                  && items.stream()
                      .anyMatch(each -> each.sounds() && cause.equals(each.facts().cause())));
      switch (item.subject()) {
        case TrafficViews.Alert alert ->
            note(
                sounds,
                alert.state(),
                numberOf(alert.first().id()),
                numberOf(alert.second().id()),
                shown);
        case PositionViews.ReportedAlert alert when alert.aircraft() != null ->
            note(
                sounds,
                alert.state(),
                numberOf(alert.aircraft().id()),
                sky.aircraftOf(alert.entity()).address & 0xfff,
                shown);
        case UnreliableTraffic traffic when item.sounds() ->
            traffic.affected().stream()
                .map(each -> numberOf(each.id()))
                .filter(SkyOracle::isOurs)
                .forEach(each -> shown.get(indexOf(each)).namesOurs = true);
        case null, default -> {
          if (item.kind() == ItemKind.RULE_FAILED) {
            throw new IllegalStateException("a part of the list failed: " + item.key());
          }
        }
      }
    }
    sky.north().traffic().tracks(10_000).stream()
        .filter(each -> each.doubt() != null)
        .forEach(each -> shown.get(indexOf(numberOf(each.id()))).hasDoubt = true);
    return shown;
  }

  private static void note(boolean sounds, AlertState state, int one, int other, List<Shown> all) {
    if (indexOf(one) != indexOf(other)) {
      return;
    }
    Shown shown = all.get(indexOf(one));
    if (state == AlertState.PAST) {
      // An ended alert sounds only if the node has lost contact with one of its aircraft.
      shown.namesOurs |= sounds && one != other;
    } else if (one != other) {
      shown.alerts++;
      shown.hasSoundingAlert |= sounds;
    } else if (isOurs(one)) {
      shown.hasSelfAlertOfOurs = true;
    } else {
      shown.hasSelfAlertOfOther = true;
    }
  }

  /** Returns the last twelve bits of the aircraft's address, which are also its track number. */
  private static int numberOf(String trackId) {
    Matcher id = TRACK_ID.matcher(trackId);
    if (!id.find()) {
      throw new IllegalStateException("no aircraft has the track " + trackId);
    }
    return id.group(1) == null ? Integer.parseInt(id.group(2)) : Integer.parseInt(id.group(1), 16);
  }

  private static int indexOf(int number) {
    return number / 4 - 1;
  }

  private static boolean isOurs(int number) {
    return number % 4 == 0;
  }
}
