package hotline.simulator.sky;

import static hotline.simulator.sky.DoubtfulTrafficTest.MEETING;
import static hotline.simulator.sky.DoubtfulTrafficTest.aircraft;
import static hotline.simulator.sky.DoubtfulTrafficTest.flight;
import static hotline.simulator.sky.DoubtfulTrafficTest.itemsOf;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.request.BoundaryRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.ProximityRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.BoundaryViews.BoundaryWatch;
import hotline.api.view.BoundaryViews.EventDraft;
import hotline.api.view.BoundaryViews.FlightChoice;
import hotline.api.view.BoundaryViews.QuestionContext;
import hotline.api.view.BoundaryViews.QuestionDraft;
import hotline.api.view.MessageKind;
import hotline.api.view.PartyState;
import hotline.api.view.traffic.ProximityViews;
import hotline.line.terms.AgreedLine;
import hotline.simulator.sky.SimulatedSky.Disturbance;
import hotline.simulator.sky.SimulatedSky.Flight;
import hotline.testkit.GateTest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what officers do about crossings and intrusions: switching, asking, and opening an
 * incident.
 */
@GateTest
class BoundaryWorkTest {
  private final SkyAircraft ours = aircraft(1, SkyFeed.WEB, MEETING.moved(0, 20), 90);
  private final SkyAircraft theirs = aircraft(2, SkyFeed.WEB, MEETING, 270);

  private static SimulatedSky sky(List<SkyAircraft> aircraft, Flight... flights) {
    var river =
        new AgreedLine(
            "river",
            "The River",
            AgreedLine.Sort.LINE,
            List.of(Position.ofDegrees(45, 8), Position.ofDegrees(49, 8)),
            0,
            Optional.empty(),
            Optional.of("north"),
            Optional.of("south"),
            60_000_000);
    var sky =
        new SimulatedSky(
            1, List.of(SkyFeed.WEB, SkyFeed.SOUTH), aircraft, Map.of(), List.of(river));
    sky.begin(List.of(flights));
    return sky;
  }

  private static void set(SimulatedSky sky, BoundaryWatch watch, String subject, boolean on) {
    sky.submit("north", new BoundaryRequest.SwitchWatch(watch, subject, on, "duty", ""));
  }

  private static boolean isAboutStrangers(TodoItem item) {
    return item.subject() instanceof ProximityViews.Warning warning && warning.strangers();
  }

  @Test
  void lineWarningHasASwitchOfItsOwnThatSurvivesARestart() {
    try (var sky = sky(List.of(ours), new Flight("north", ours, ours.truthAt(0), 9, true))) {
      sky.submit("north", new ProximityRequest.Switch("transit", null, false, "duty", ""));
      sky.playUntil(55);
      var warning = sky.north().proximity().proximityWarnings(false).getFirst();
      assertThat(warning.aircraft().getFirst().words().toString())
          .containsPattern("TEST1 .* has 5.[0-2] NM to fly");
      set(sky, BoundaryWatch.LINE_WARNING, warning.entity(), false);
      sky.disturb(Disturbance.RESTART);
      // The aircraft also leaves its declared volume, which is another danger.
      assertThat(
              sky.soundsUntil(
                  120, each -> each.isDanger() && each.kind() != ItemKind.OWN_AIRCRAFT_OFF_PLAN))
          .isEmpty();
      assertThat(sky.north().boundaries().boundarySwitches()).hasSize(1);
      set(sky, BoundaryWatch.LINE_WARNING, warning.entity(), true);
      assertThat(sky.soundsUntil(125, TodoItem::isDanger)).hasSize(1);
      assertThat(sky.north().boundaries().eventDraft("crossing:1").orElseThrow().words())
          .contains("our flight " + warning.reference());
    }
  }

  @Test
  void onlyArrivalsSoundInOurKeepOutAndAtMostOnceAMinute() {
    List<SkyAircraft> all =
        new ArrayList<>(List.of(theirs, aircraft(1, SkyFeed.WEB, MEETING.atHeight(9_000), 0)));
    IntStream.range(0, 5)
        .forEach(i ->
            all.add(
                aircraft(
                    3 + i,
                    SkyFeed.WEB,
                    MEETING.moved(90, 20 + i).atHeight(15_000 + 2_000 * i),
                    270)));
    try (var sky = sky(all, flight("north", all.get(1)))) {
      sky.playUntil(10);
      sky.sendKeepOut("north", MEETING, 20, null);
      assertThat(sky.soundsUntil(35, BoundaryWorkTest::isAboutStrangers)).isEmpty();
      assertThat(sky.northsList())
          .filteredOn(BoundaryWorkTest::isAboutStrangers)
          .singleElement()
          .matches(each -> each.title().toString().endsWith(": TEST2"));
      List<Integer> sounds = sky.soundsUntil(150, BoundaryWorkTest::isAboutStrangers);
      assertThat(sounds).hasSize(2);
      assertThat(sounds.getLast() - sounds.getFirst()).isBetween(59, 62);
      var warning =
          sky.north().proximity().proximityWarnings(false).stream()
              .filter(ProximityViews.Warning::strangers)
              .findAny()
              .orElseThrow();
      assertThat(
              sky.north()
                  .boundaries()
                  .eventDraft("proximity:" + warning.number())
                  .orElseThrow()
                  .words())
          .contains("inside our keep-out", "FL230");
      set(sky, BoundaryWatch.KEEP_OUT_WATCH, warning.entity(), false);
      sky.playUntil(153);
      assertThat(sky.north().proximity().proximityWarnings(false))
          .singleElement()
          .matches(each -> each.keepOut() && !each.strangers());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void questionAboutACrossingIsAnsweredFromPrivateKnowledge(boolean isSuspended) {
    theirs.addSource(SkyFeed.SOUTH, Plot.Sensor.ADS_B);
    SkyAircraft dark = aircraft(3, SkyFeed.SOUTH, MEETING.moved(90, 200), 0);
    try (var sky = sky(List.of(ours, theirs), flight("south", theirs), flight("south", dark))) {
      set(sky, BoundaryWatch.CROSSING_SOUND, "river", true);
      if (isSuspended) {
        sky.submit(
            "south", new StatusRequest.State(PartyState.SUSPENDED, null, null, "Suspended."));
      }
      assertThat(sky.soundsUntil(140, each -> each.kind() == ItemKind.CROSSING_TO_US)).hasSize(1);
      long number = sky.north().boundaries().crossingCounts().getFirst().alarm().number();
      QuestionDraft draft =
          sky.north().boundaries().questionDrafts("crossing:" + number).getFirst();
      assertThat(draft.kind()).isEqualTo(isSuspended ? MessageKind.WARNING : MessageKind.QUERY);
      assertThat(draft.text())
          .contains("47.000 N 8.000 E, FL300, track 270")
          .doesNotContain("TEST2");
      assertThat(sky.south().boundaries().questionDrafts("track:a10002")).isEmpty();
      sky.submit(
          "north",
          new MessageRequest.Send(
              draft.kind(),
              List.of(draft.to()),
              draft.text(),
              "en",
              draft.position(),
              null,
              null,
              List.of(),
              null));
      sky.playUntil(150);
      String id = sky.south().messages().openMessages().getFirst().id();
      QuestionContext known = sky.south().boundaries().questionContext(id).orElseThrow();
      assertThat(known.near()).singleElement().asString().containsPattern("TEST2.* 0.[0-3] NM");

      assertThat(known.unseen()).containsExactly("TEST3");
      sky.submit("south", new MessageRequest.Answer(id, AnswerWord.NEGATIVE, null));
      sky.playUntil(160);
      assertThat(itemsOf(sky, ItemKind.ANSWER)).singleElement().matches(each -> !each.sounds());
    }
  }

  @Test
  void incidentSignsExactlyWhatWasShown() {
    try (var sky = sky(List.of(theirs), flight("south", theirs))) {
      sky.playUntil(125);
      EventDraft draft = sky.north().boundaries().eventDraft("crossing:1").orElseThrow();
      assertThat(draft.words())
          .contains("The River", "FL300", "NM from that point")
          .doesNotContain("south", "TEST2");
      sky.playUntil(150);
      assertThat(
              sky.north()
                  .submit(
                      new BoundaryRequest.OpenFromEvent("crossing:1", draft.version() + "0", null))
                  .done())
          .isFalse();
      FlightChoice choice = draft.choices().getFirst();
      for (int press = 0; press < 2; press++) {
        sky.submit(
            "north",
            new BoundaryRequest.OpenFromEvent("crossing:1", draft.version(), choice.entity()));
      }
      sky.playUntil(165);
      assertThat(sky.south().casework().waitingItems()).hasSize(1);
      var incident =
          sky.south()
              .incidents()
              .incident(sky.north().boundaries().eventDraft("crossing:1").orElseThrow().incident())
              .orElseThrow();
      assertThat(incident.to()).isEqualTo(draft.to());
      assertThat(incident.accounts())
          .anyMatch(each -> (draft.words() + " " + choice.words()).equals(each.words()));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {90, 3_600})
  void amendingATimelyCrossingIsLateOnlyIfItIsBroughtFarForward(int firstStartS) {
    try (var sky = sky(List.of(theirs))) {
      sky.playUntil(2);
      Instant now =
          sky.north()
              .traffic()
              .trafficSummary()
              .at()
              .truncatedTo(ChronoUnit.MINUTES)
              .plusSeconds(300);
      declare(sky, null, now.plusSeconds(firstStartS));
      sky.playUntil(380);
      assertThat(itemsOf(sky, ItemKind.LATE_CROSSING)).isEmpty();
      declare(sky, sky.south().notices().notices(false).getFirst().entity(), now.plusSeconds(90));
      sky.playUntil(390);
      assertThat(sky.north().notices().notices(false).getFirst().version()).isEqualTo(2);
      assertThat(itemsOf(sky, ItemKind.LATE_CROSSING))
          .hasSize(firstStartS == 90 ? 0 : 1)
          .allMatch(
              each -> !each.sounds() && each.title().toString().contains("may cross The River"));
    }
  }

  private static void declare(SimulatedSky sky, @Nullable String entity, Instant start) {
    var volume =
        new NoticeRequest.Volume(
            List.of(MEETING.typedPlace()),
            entity == null ? "5 NM" : "6 NM",
            "FL100",
            "FL120",
            start.toString(),
            start.plusSeconds(900).toString(),
            null);
    sky.submit(
        "south",
        NoticeRequest.Declare.builder("transit")
            .entity(entity)
            .label("CROSSER")
            .volumes(List.of(volume))
            .build());
  }
}
