package hotline.console;

import static hotline.api.view.traffic.PredictedMiss.MissThreat.COLLISION_COURSE;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.ConflictPeriod;
import hotline.api.view.StripViews.Concern;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.ProximityViews.Intruder;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the items about one pair share a card, which acknowledges only what it shows. */
class PairCardTest extends EncounterFixture {
  private static final Aircraft STRANGER = new Aircraft("aa1", "HIP2", 3_000, false);

  private SampleDangers dangers;
  private int number;

  @BeforeEach
  void prepareTheDangers() {
    dangers = new SampleDangers(line, "en");
    line.conflicts.clear();
  }

  private static Intruder intruder(Aircraft aircraft, boolean inside) {
    Instant entry = Samples.todayAt("08:00:00").plusSeconds(inside ? -20 : 40);
    return new Intruder(aircraft, inside, entry, true, false, Sentence.EMPTY, null, null);
  }

  private void warn(boolean own, Map<String, Object> flight, Intruder... aircraft) {
    AlertState state = aircraft[0].inside() ? AlertState.CURRENT : AlertState.PREDICTED;
    Warning sample = SampleProximity.warning(++number, own, state, AlertAlarm.UNACCEPTED);
    line.proximityWarnings.add(
        with(
            with(sample, flight),
            Map.of("aircraft", List.of(aircraft), "aircraftCount", aircraft.length)));
  }

  /** Adds traffic in the airspace of PATROLn. */
  private void inOurAirspace(int n, Intruder... aircraft) {
    warn(true, Map.of("entity", Samples.entityId(n), "label", "PATROL" + n), aircraft);
  }

  /** Puts NORn into the airspace of South's flight S-other. */
  private void inTheirAirspace(int n, int other) {
    warn(
        false,
        Map.of("entity", "%032x".formatted(other), "reference", "S-" + other),
        intruder(dangers.ours(n), true));
  }

  /** Adds a conflict of PATROLn with South's flight S-other, which begins after some seconds. */
  private void conflict(int n, int other, int seconds) {
    Instant start = Samples.NOW.plusSeconds(seconds);
    Instant end = start.plusSeconds(600);
    line.conflicts.add(
        with(
            SampleConflicts.create(other, "S-" + other),
            Map.of(
                "reference",
                "C-" + n + "-" + other,
                "ownEntity",
                Samples.entityId(n),
                "ownReference",
                "PATROL" + n,
                "overlapStart",
                start,
                "overlapEnd",
                end,
                "meetings",
                List.of(new ConflictPeriod(start, end)))));
  }

  private void late(int n) {
    line.lateFlights.add(
        new LateFlight(
            Samples.entityId(n),
            "PATROL" + n,
            1,
            360,
            true,
            false,
            List.of("N-8ZHAX"),
            List.of(),
            1,
            List.of(),
            List.of(),
            null,
            List.of()));
  }

  /**
   * Returns the items that await an acknowledgement, each apart from those that share its sound.
   */
  private Set<TodoItem> unacknowledged() {
    return line.todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(
            each -> each.isDanger() || each.isConflict() || each.subject() instanceof LateFlight)
        .filter(TodoItem::canBeAcknowledged)
        .map(each -> each.parts().getFirst())
        .collect(Collectors.toSet());
  }

  @Test
  void titleNamesTheFlightAndEachAircraftInItsStateButNoVolume() {
    inOurAirspace(1, intruder(STRANGER, true), intruder(dangers.ours(2), false));
    assertThat(text(onlyItemWith("HIP2")))
        .contains("HIP2 is inside the airspace of our flight PATROL1; about to enter: our NOR2")
        .doesNotContain("volume");
  }

  @Test
  void aircraftWithAStripIsCalledOursAndCannotBeIdentifiedAgain() {
    inOurAirspace(1, intruder(dangers.ours(2), true), intruder(dangers.ours(3), true));
    assertThat(text(worstCard()))
        .contains("Our NOR2, NOR3 are inside the airspace of our flight PATROL1")
        .doesNotContain("This is our aircraft");

    line.proximityWarnings.clear();
    inOurAirspace(1, intruder(dangers.ours(2), true), intruder(STRANGER, true));
    assertThat(text(worstCard()))
        .contains("HIP2 and our NOR2 are inside", "This is our aircraft HIP2")
        .containsOnlyOnce("This is our aircraft");
  }

  @Test
  void warningOnTwoCardsNamesBothAircraftOnlyUntilItIsAcknowledged() {
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 0);
    warn(
        false,
        Map.of("entity", "%032x".formatted(7), "reference", "S-7"),
        intruder(dangers.ours(1), true),
        intruder(dangers.ours(2), false));
    conflict(2, 7, 600);
    assertThat(text(worstCard())).contains("about to enter: our NOR2").doesNotContain("Conflict");

    acknowledge(worstCard());
    assertThat(text(worstCard())).contains("Our NOR1 is inside").doesNotContain("NOR2");
    assertThat(text(onlyItemWith("NOR2")))
        .containsSubsequence("Our NOR2 is about to enter", "40 s", "PATROL2 and South S-7")
        .doesNotContain("NOR1");
  }

  @Test
  void ourAircraftInTheAirspaceOfTwoOfOurFlightsHasOneCardUnlessTheSecondIsLate() {
    inOurAirspace(2, intruder(dangers.ours(1), true));
    inOurAirspace(3, intruder(dangers.ours(1), true));
    assertThat(text(onlyItemWith("NOR1")))
        .contains("our flight PATROL2", "our flight PATROL3")
        .containsOnlyOnce("since entry");

    List.of(2, 3).forEach(this::late);
    assertThat(itemsWith("min late")).hasSize(2).allMatch(each -> each.contains("NOR1"));
  }

  @Test
  void cardOfALateFlightDoesNotCollectTheDangersOfOurAircraftInItsAirspace() {
    inOurAirspace(2, intruder(STRANGER, true), intruder(dangers.ours(1), false));
    warn(
        false,
        Map.of("entity", "%032x".formatted(7), "reference", "S-7"),
        intruder(dangers.ours(1), false));
    late(2);
    assertThat(text(onlyItemWith("min late"))).contains("HIP2").doesNotContain("S-7");
    assertThat(text(onlyItemWith("flight S-7"))).contains("Our NOR1 is about to enter");
  }

  @Test
  void delayStandsAboveTheWarningsAndTheConflictThatItCauses() {
    inTheirAirspace(1, 7);
    dangers.danger(1, Concern.DEVIATION);
    conflict(1, 7, 600);
    late(1);
    String card = onlyItemWith("PATROL1");
    assertThat(card).contains("data-pin=\"danger\"");
    assertThat(text(card))
        .containsSubsequence(
            "PATROL1 is 6 min late",
            "Our NOR1 is inside the airspace of South, flight S-7",
            "not flying as declared",
            "PATROL1 and South S-7",
            "6 min later");
    assertThat(unacknowledged()).hasSize(4);
    acknowledge(card);
    assertThat(unacknowledged()).isEmpty();
  }

  @Test
  void deviationStandsAboveTheAirspaceThatItLeadsInto() {
    inTheirAirspace(1, 7);
    dangers.danger(1, Concern.DEVIATION);
    assertThat(text(onlyItemWith("NOR1")))
        .containsSubsequence("not flying as declared", "Our NOR1 is inside")
        .containsOnlyOnce("Our NOR1 is inside");
  }

  @Test
  void delayDisplacesNeitherAnAlertNorAKeepOutNorTheWarningOfAnotherFlight() {
    dangers.keepOut(true);
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 0);
    inTheirAirspace(1, 7);
    dangers.entersKeepOut(2, false);
    inTheirAirspace(3, 8);
    List.of(1, 2, 4).forEach(this::late);
    assertThat(itemsWith("min late")).hasSize(3).noneMatch(each -> each.contains("NOR"));
  }

  @Test
  void presentConflictJoinsTheAlertOfItsAircraftAndALaterOneKeepsItsCard() {
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 0);
    conflict(1, 7, 30);
    conflict(1, 8, 600);
    String card = worstCard();
    assertThat(text(card)).contains("PATROL1 and South S-7").doesNotContain("S-8");

    acknowledge(card);
    assertThat(unacknowledged())
        .singleElement()
        .matches(each -> each.subjectAs(Conflict.class).otherReference().equals("S-8"));
    assertThat(onlyItemWith("South S-8")).contains("\"unaccepted\"").doesNotContain("S-7");
  }

  /** Returns the words that a card must contain in order to show an item. */
  private static List<String> namesIn(TodoItem item) {
    List<String> names = new ArrayList<>();
    switch (item.subject()) {
      case Warning warning -> {
        names.add(warning.own() ? "flight " + warning.label() : "flight " + warning.reference());
        warning.aircraft().forEach(each -> names.add(each.aircraft().callsign()));
      }
      case Conflict each -> names.add(each.ownReference() + " and South " + each.otherReference());
      case LateFlight flight -> names.add(flight.name() + " is 6 min late");
      case null, default -> names.add(item.title().values().getFirst().toString());
    }
    return names;
  }

  @Test
  void everyDangerOfADenseMomentIsShownOnTheCardThatAcknowledgesIt() {
    Random random = new Random(144);
    for (int n = 1; n <= 4; n++) {
      for (int other = 5; other <= 7; other++) {
        if (random.nextBoolean()) {
          conflict(n, other, random.nextInt(-200, 400));
        }
        if (random.nextInt(3) == 0) {
          inTheirAirspace(n, other);
        }
      }
      Aircraft aircraft = random.nextBoolean() ? STRANGER : dangers.ours(n % 4 + 1);
      inOurAirspace(n, intruder(aircraft, random.nextBoolean()));
      late(n);
    }
    dangers.danger(2, Concern.DEVIATION);
    var _ = dangers.alert(3, COLLISION_COURSE, 70, 0);

    for (int presses = 0; presses < 30 && !unacknowledged().isEmpty(); presses++) {
      Set<TodoItem> before = unacknowledged();
      String card =
          itemsWith("PATROL").stream()
              .filter(each -> each.contains("\"unaccepted\"") && each.contains("Acknowledge"))
              .findFirst()
              .orElseGet(() -> onlyItemWith("to acknowledge"));
      acknowledge(card);
      Set<String> left = unacknowledged().stream().map(TodoItem::key).collect(Collectors.toSet());
      List<TodoItem> silenced = before.stream().filter(each -> !left.contains(each.key())).toList();
      assertThat(silenced).as(text(card)).isNotEmpty();
      silenced.stream()
          .filter(each -> !each.isConflict() || !card.contains("to acknowledge"))
          .forEach(each -> assertThat(text(card)).contains(namesIn(each)));
    }
    assertThat(unacknowledged()).isEmpty();
  }
}
