package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.MessagingViews;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.line.terms.AgreedLine;
import hotline.simulator.Simulator;
import hotline.simulator.sky.Plot.Integrity;
import hotline.simulator.world.Machine;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ListAssert;
import org.jspecify.annotations.Nullable;

/**
 * A scripted situation before two simulated nodes, from the bytes of the feeds to North's to-do
 * list. A test creates the aircraft, lets the officers prepare, plays the scene, and then says what
 * must and must not have sounded. It may play on and act again at any second.
 *
 * <p>The aircraft appear at second 0, and what the officers do before the first {@link #playUntil}
 * happens before that. North's officer reads the list every second, and acknowledges whatever
 * sounds. Every feed also shows a distant airliner, so that it never falls silent.
 *
 * <p>The officer does not see the backstop's items unless the scene {@linkplain #includeBackstop
 * includes them}, so all other scenes prove the main watch alone.
 *
 * <p>A pattern is a regular expression that is searched in an item's kind, its title and the names
 * of its aircraft.
 */
final class Scene implements AutoCloseable {
  /** The pattern of an alert between two aircraft, whether the loss is predicted or actual. */
  static final String ALERT = "^(PREDICTED_)?SEPARATION_LOSS";

  /**
   * How many seconds before second 0 a scene begins, so that flights can be declared before the
   * aircraft appear.
   */
  static final int PREPARATION_S = 20;

  /** An item of North's list at one second. */
  record Item(int second, ItemKind kind, String text) {
    boolean matches(String pattern) {
      return Pattern.compile(pattern).matcher(kind + " " + text).find();
    }

    /**
     * Asserts that a pattern matches this item, and does so by its kind. A scene that accepted any
     * kind could pass on a sound that has nothing to do with its subject.
     */
    private void mustBeNamedBy(String pattern) {
      assertThat(kind + " " + text).containsPattern(pattern);
      assertThat(text).as("the pattern must name a kind").doesNotContainPattern(pattern);
    }

    @Override
    public String toString() {
      return "\n" + second + " s: " + kind + " " + text;
    }
  }

  final SceneOfficer north = new SceneOfficer(this, "north");
  final SceneOfficer south = new SceneOfficer(this, "south");

  private final List<SceneAircraft> aircraft = new ArrayList<>();
  private final Map<String, Object> settings = new HashMap<>();
  private final List<AgreedLine> lines = new ArrayList<>();
  private final Set<SceneFeed> feeds = EnumSet.noneOf(SceneFeed.class);
  private final Set<SceneFeed> failedFeeds = EnumSet.noneOf(SceneFeed.class);
  private final List<Item> sounds = new ArrayList<>();
  private @Nullable SimulatedSky sky;
  private boolean includesBackstop;
  private Instant zero = Instant.EPOCH;
  private int second = -PREPARATION_S;

  /** Adds an aircraft at a place, in NM east and north of the origin. */
  SceneAircraft aircraft(String callsign, double x, double y) {
    add(new SceneAircraft(aircraft.size() + 1, callsign, x, y));
    return aircraft.getLast();
  }

  /** Adds an aircraft whose number the caller has chosen. */
  void add(SceneAircraft numbered) {
    aircraft.add(numbered);
  }

  /** Adds an aircraft whose script brings it to the given place at the given second. */
  SceneAircraft reaching(
      String callsign, double x, double y, int atS, Consumer<SceneAircraft> script) {
    double[] start = SceneAircraft.startOf(x, y, atS, script);
    SceneAircraft added = aircraft(callsign, start[0], start[1]);
    script.accept(added);
    return added.at(0);
  }

  /** Adds the backstop's items to North's list. Call this before any officer acts. */
  void includeBackstop() {
    includesBackstop = true;
  }

  /** Sets one of North's settings. Call this before any officer acts. */
  void set(String key, Object value) {
    settings.put(key, value);
  }

  /**
   * Agrees on the line "River", which runs north through the origin with North to its west. Call
   * this before any officer acts.
   */
  void agreeOnRiver() {
    lines.add(
        new AgreedLine(
            "river",
            "River",
            AgreedLine.Sort.LINE,
            List.of(
                Position.ofDegrees(SceneArea.ORIGIN_LAT - 1, SceneArea.ORIGIN_LNG),
                Position.ofDegrees(SceneArea.ORIGIN_LAT + 1, SceneArea.ORIGIN_LNG)),
            0,
            Optional.empty(),
            Optional.of("north"),
            Optional.of("south"),
            Duration.ofMinutes(30).toNanos() / 1_000));
  }

  /** Keeps North's node from following its tracks. Call this before any officer acts. */
  void leaveStepsToOfficer() {
    set("conformance", Map.of("follow", false));
  }

  /** Returns the nodes, which start when they are first needed. */
  SimulatedSky sky() {
    if (sky == null) {
      sky =
          Simulator.withLoggingDisabled(
              () -> new SimulatedSky(1, List.of(), List.of(), settings, lines));
      sky.includesBackstop = includesBackstop;
      Instant now = sky.machine("north").clock().instant();
      zero = now.plusSeconds(PREPARATION_S).truncatedTo(ChronoUnit.SECONDS);
    }
    return sky;
  }

  /** Returns the time of second 0 on North's clock. */
  Instant zero() {
    sky();
    return zero;
  }

  void playUntil(int endS) {
    while (second < endS) {
      playOneSecond();
    }
  }

  /** Plays on while a feed delivers nothing at all. It works again afterwards. */
  void playWithout(SceneFeed feed, int endS) {
    failedFeeds.add(feed);
    playUntil(endS);
    failedFeeds.remove(feed);
  }

  void playOneSecond() {
    boolean _ =
        Simulator.withLoggingDisabled(() -> {
          connectFeeds();
          feeds.stream()
              .filter(each -> each.sendsAt(second) && !failedFeeds.contains(each))
              .forEach(this::send);
          sky().pause(Duration.ofSeconds(1));
          second++;
          workTheList();
          return true;
        });
  }

  /** Cuts the power of North's node, and starts it again. */
  void restartNorth() {
    sky().disturb(SimulatedSky.Disturbance.RESTART);
  }

  private void connectFeeds() {
    if (!feeds.addAll(aircraft.stream().flatMap(SceneAircraft::feeds).toList())) {
      return;
    }
    for (String party : List.of("north", "south")) {
      Machine machine = sky().machine(party);
      Map<String, Object> byName = new TreeMap<>();
      feeds.stream()
          .filter(each -> each.party().equals(party))
          .forEach(each -> byName.put(each.feedName(), each.settings()));
      machine.setConfigValue("feeds", byName);
      machine.reload();
    }
    feeds.forEach(each -> sky().session(each.party(), each.feedName()).onOpened());
  }

  private void send(SceneFeed feed) {
    Map<Integer, List<Plot>> plotsBySecond = new TreeMap<>();
    plotsBySecond.put(second, new ArrayList<>(List.of(distantAirliner(feed))));
    for (SceneAircraft each : aircraft) {
      SceneAircraft.Report report = each.report(feed, second);
      if (report != null) {
        plotsBySecond
            .computeIfAbsent(report.measuredS(), _ -> new ArrayList<>())
            .add(report.plot());
      }
    }
    Instant now = sky().machine(feed.party()).clock().instant();
    plotsBySecond.forEach((measuredS, plots) ->
        sky()
            .session(feed.party(), feed.feedName())
            .onBytesReceived(
                feed.format.encode(plots, now.minusSeconds(second - measuredS), false)));
  }

  private Plot distantAirliner(SceneFeed feed) {
    int index = List.of(SceneFeed.values()).indexOf(feed);
    Fix fix = new Fix(0, index, 35_000, 216, 0, 0).after(second);
    int number = 0xb00ff0 + index;
    return new Plot(
        feed.sensor(), number, "FAR", 01000, fix, true, Integrity.GOOD, false, false, null);
  }

  private void workTheList() {
    List<TodoItem> sounding = sky().northsList().stream().filter(TodoItem::sounds).toList();
    for (TodoItem item : sounding) {
      if (item.kind() == ItemKind.RULE_FAILED) {
        throw new IllegalStateException("a part of the list failed: " + item.key());
      }
      if (second > 0 && !(item.subject() instanceof MessagingViews.Message)) {
        sounds.add(describe(item));
      }
    }
    sky().acknowledge(sounding);
  }

  private Item describe(TodoItem item) {
    String text =
        item.parts().stream().flatMap(Scene::names).collect(Collectors.joining(" ", " [", "]"));
    return new Item(
        second, item.kind(), (item.title() + text).replaceAll("[\u2066-\u2069]| \\[]", ""));
  }

  private static Stream<String> names(TodoItem item) {
    return switch (item.subject()) {
      case UnreliableTraffic traffic -> traffic.affected().stream().map(each -> each.name());
      case ProximityViews.Warning warning ->
          warning.aircraft().stream()
              .map(each -> each.aircraft())
              .map(each -> each.callsign() == null ? each.id() : each.callsign());
      case null, default -> Stream.empty();
    };
  }

  /** Returns the sounds between two seconds, both included. Messages are left out. */
  List<Item> sounds(int fromS, int toS, String pattern) {
    if (toS > second) {
      throw new IllegalStateException("the scene has been played only until " + second + " s");
    }
    return sounds.stream()
        .filter(each -> each.second() >= fromS && each.second() <= toS && each.matches(pattern))
        .toList();
  }

  /** Returns the sounds so far that match a pattern. */
  List<Item> sounds(String pattern) {
    return sounds(0, second, pattern);
  }

  /** Begins an assertion about all sounds so far. */
  ListAssert<Item> assertSounds() {
    return assertSounds(0, second, "");
  }

  /** Begins an assertion about the sounds between two seconds that match a pattern. */
  ListAssert<Item> assertSounds(int fromS, int toS, String pattern) {
    return assertThat(sounds(fromS, toS, pattern))
        .as("sounds /%s/ from %d to %d s, among %s", pattern, fromS, toS, sounds);
  }

  void mustHaveSounded(int fromS, int toS, String pattern) {
    assertSounds(fromS, toS, pattern).isNotEmpty();
    sounds(fromS, toS, pattern).forEach(each -> each.mustBeNamedBy(pattern));
  }

  /** Asserts that exactly one sound has come for each pattern, in this order, and no other. */
  void mustHaveSoundedOnly(String... patterns) {
    assertSounds().hasSameSizeAs(patterns);
    for (int i = 0; i < patterns.length; i++) {
      sounds.get(i).mustBeNamedBy(patterns[i]);
    }
  }

  void mustNotHaveSounded(int fromS, int toS, String pattern) {
    assertSounds(fromS, toS, pattern).isEmpty();
  }

  /** Begins an assertion about the items that are listed now and match a pattern. */
  ListAssert<Item> assertListed(String pattern) {
    List<Item> items = sky().northsList().stream().map(this::describe).toList();
    return assertThat(items.stream().filter(each -> each.matches(pattern)).toList())
        .as("items /%s/ among %s", pattern, items);
  }

  List<ItemKind> listedKinds() {
    return sky().northsList().stream().map(TodoItem::kind).toList();
  }

  void mustList(String pattern) {
    assertListed(pattern).isNotEmpty();
  }

  /** Returns the entries of one kind in North's log of encounters, newest first. */
  List<LoggedEncounter> log(EncounterKind kind) {
    return north
        .api()
        .encounters()
        .encounterLog("", "", "", false, "", 0, 1_000)
        .encounters()
        .stream()
        .filter(each -> each.kind() == kind)
        .toList();
  }

  /** Returns the manoeuvres that the open alerts advise for an aircraft that ADS-B shows. */
  List<String> adviceFor(SceneAircraft ours) {
    var alerts = north.api().alerts();
    return alerts.alerts(false).stream()
        .flatMap(each -> alerts.alert(each.number()).orElseThrow().coordinated().stream())
        .filter(each -> each.aircraft().equals(ours.address()))
        .flatMap(each -> Stream.ofNullable(each.advice()))
        .map(each -> each.words().toString())
        .toList();
  }

  @Override
  public void close() {
    if (sky != null) {
      sky.close();
    }
  }
}
