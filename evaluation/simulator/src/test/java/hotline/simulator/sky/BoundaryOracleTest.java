package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.ProximityViews;
import hotline.line.terms.AgreedLine;
import hotline.simulator.Simulator;
import hotline.simulator.sky.SimulatedSky.Disturbance;
import hotline.simulator.sky.SimulatedSky.Flight;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Plays seeded skies with agreed lines and closed areas, and compares North's list with the truth
 * in every second. Each aircraft has a line or an area of its own, which it reaches at {@link
 * #REACHED_S} if it flies on.
 */
@GateTest
class BoundaryOracleTest {
  private static final int REACHED_S = 100;

  private enum Script {
    STRAYS(true),
    STRAYS_AND_RETURNS(true),
    TURNS_AWAY(true),
    VANISHES(true),
    DECLARED(true),
    COMES_HOME(true),
    ABOVE(true),
    PATROLS(true),
    STRANGER_CROSSES(false),
    STRANGER_PATROLS(false),
    ENTERS_AREA(false),
    MISSES_AREA(false);

    final boolean isOurs;

    Script(boolean isOurs) {
      this.isOurs = isOurs;
    }
  }

  private static final class Case {
    final Script script;
    final SkyAircraft aircraft;
    final AgreedLine line;
    final int across;

    /**
     * One character for each second: a sound (!), an open warning (w), a lost contact (?) or
     * nothing.
     */
    final StringBuilder seen = new StringBuilder(".");

    Case(int index, Script script, SplittableRandom random) {
      this.script = script;
      across = random.nextInt(360);
      boolean patrols = script == Script.PATROLS || script == Script.STRANGER_PATROLS;
      Fix edge =
          new Fix(
              random.nextDouble(-60, 60),
              15 * index - 179.99,
              script == Script.ABOVE ? 36_000 : 20_000,
              0,
              0,
              0);
      aircraft =
          new SkyAircraft(
              0xA10000 + index,
              "CASE" + (char) ('A' + index),
              edge.withVelocity(
                  random.nextInt(250, 450), across + (patrols ? 90 : random.nextInt(-20, 21))),
              REACHED_S);
      SkyFeed feed = SkyFeed.BROADCASTS.get(random.nextInt(SkyFeed.BROADCASTS.size()));
      aircraft.addSource(
          script == Script.STRANGER_PATROLS ? SkyFeed.RADAR : feed,
          script == Script.STRANGER_PATROLS ? Plot.Sensor.MODE_S_RADAR : Plot.Sensor.ADS_B);
      aircraft.reportsHeight = script.isOurs || patrols || !feed.equals(SkyFeed.WEB);
      aircraft.dropoutS = script == Script.VANISHES ? REACHED_S - 10 : SkyAircraft.NEVER;
      int widthNm = random.nextBoolean() ? 0 : 2;
      Fix centre = edge.moved(across, widthNm / 2.0);
      boolean isHome = script == Script.COMES_HOME;
      line =
          new AgreedLine(
              "line-" + (char) ('a' + index),
              "Line " + index,
              AgreedLine.Sort.LINE,
              Stream.of(-40, 0, 40)
                  .map(nm -> centre.moved(across - 90, nm))
                  .map(each -> Position.ofDegrees(each.lat(), each.lng()))
                  .toList(),
              widthNm * 1_852_000L,
              Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 0, 30_000)),
              Optional.of(isHome ? "south" : "north"),
              Optional.of(isHome ? "north" : "south"),
              0);
    }

    void fly(int second) {
      if ((script == Script.TURNS_AWAY && second >= 55)
          || (script == Script.STRAYS_AND_RETURNS && second >= 110)) {
        aircraft.steer(second, across + 180, 20_000, 0);
      }
    }

    /**
     * Returns what the list must show. A restart, which comes between 130 and 140 s, makes each
     * open danger a lost contact for a while.
     */
    String expected(boolean restarts) {
      String warned = "\\.{35,48}!w{40,65}";
      String restart = restarts ? "(?:!\\?*){1,2}w+" : "";
      return switch (script) {
        case STRAYS, ENTERS_AREA ->
            warned + "!w+" + restart + (restarts && script == Script.ENTERS_AREA ? "(?:!w+)?" : "");
        case STRAYS_AND_RETURNS -> "(?=.{170}w)" + warned + "!w+" + restart + "\\.+";
        case TURNS_AWAY -> "\\.{35,48}!w{10,55}\\.+";
        case VANISHES -> warned + "!w+!\\?+";
        default -> "\\.+";
      };
    }

    boolean isNamedBy(TodoItem item) {
      return item.subject() instanceof ProximityViews.Warning warning
          && (warning.line() != null || warning.strangers())
          && warning
              .aircraft()
              .getFirst()
              .aircraft()
              .id()
              .equals(Integer.toHexString(aircraft.address));
    }
  }

  @Test
  void linesAndClosedAreasAreWatchedInEverySecond() {
    SkyOracleTest.seeds(2, 20, 12)
        .forEach(seed ->
            assertThat(Simulator.withLoggingDisabled(() -> play(seed)))
                .as("seed %d", seed)
                .isEmpty());
  }

  private static List<String> play(long seed) {
    var random = new SplittableRandom(seed);
    Disturbance disturbance =
        List.of(Disturbance.values()).get(Math.floorMod(seed, Disturbance.values().length));
    int disturbedS = random.nextInt(130, 140);
    List<Case> cases =
        IntStream.range(0, 24)
            .mapToObj(i -> new Case(i, List.of(Script.values()).get(i % 12), random))
            .toList();
    List<SkyFeed> feeds =
        Stream.concat(SkyFeed.BROADCASTS.stream(), Stream.of(SkyFeed.RADAR)).toList();
    List<String> violations = new ArrayList<>();
    try (var sky =
        new SimulatedSky(
            seed,
            feeds,
            cases.stream().map(each -> each.aircraft).toList(),
            Map.of(),
            cases.stream().map(each -> each.line).toList())) {
      sky.begin(
          cases.stream()
              .filter(each -> each.script.isOurs)
              .map(each ->
                  new Flight(
                      "north",
                      each.aircraft,
                      each.aircraft.truthAt(0),
                      each.script == Script.DECLARED ? 40 : 5,
                      true))
              .toList());
      for (Case each : cases) {
        Fix entry = each.aircraft.truthAt(REACHED_S);
        if (each.script == Script.ENTERS_AREA || each.script == Script.MISSES_AREA) {
          boolean misses = each.script == Script.MISSES_AREA;
          sky.sendKeepOut(
              "north", entry.moved(entry.track() + (misses ? 90 : 0), 10), misses ? 9 : 10, null);
        }
      }
      Set<String> keys = new HashSet<>();
      for (int second = 1; second <= 230; second++) {
        sky.disturb(second == disturbedS ? disturbance : Disturbance.NONE);
        sky.playUntil(second);
        List<TodoItem> items = sky.northsList();
        for (Case each : cases) {
          each.seen.append(
              items.stream()
                  .filter(each::isNamedBy)
                  .filter(item -> item.kind() != ItemKind.PAST_PROXIMITY)
                  .findFirst()
                  .map(item -> symbolOf(item, keys.add(item.key())))
                  .orElse('.'));
          each.fly(second);
        }
        sky.acknowledge(
            items.stream()
                .filter(item -> item.kind() == ItemKind.PROXIMITY && item.sounds())
                .toList());
      }
      var counts = sky.north().boundaries().crossingCounts();
      for (Case each : cases) {
        var count =
            counts.stream()
                .filter(one -> one.line().equals(each.line.name()))
                .findAny()
                .orElseThrow();
        int crossings = each.script.isOurs || each.script == Script.STRANGER_PATROLS ? 0 : 1;
        if (!each.seen.toString().matches(each.expected(disturbance == Disturbance.RESTART))
            || count.toLeft() != 0
            || count.toRight() != crossings) {
          violations.add(
              "%s %s %d/%d %s %s"
                  .formatted(
                      each.script,
                      disturbance,
                      count.toLeft(),
                      count.toRight(),
                      each.seen,
                      each.aircraft));
        }
      }
    }
    return violations;
  }

  /** A lost contact may share the sound of its outage with another item. */
  private static char symbolOf(TodoItem item, boolean isNew) {
    return item.kind() == ItemKind.PROXIMITY ? (item.sounds() ? '!' : 'w') : (isNew ? '!' : '?');
  }
}
