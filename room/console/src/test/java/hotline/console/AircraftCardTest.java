package hotline.console;

import static hotline.api.view.traffic.PredictedMiss.MissThreat.CLOSE_PASS;
import static hotline.api.view.traffic.PredictedMiss.MissThreat.COLLISION_COURSE;
import static hotline.console.ConsoleClient.countOccurrences;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi;
import hotline.api.query.TodoApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.StripViews.Concern;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that each of this party's aircraft has one card, and that a STOP appears once. */
class AircraftCardTest extends EncounterFixture {
  private SampleDangers dangers;

  @BeforeEach
  void prepareTheDangers() {
    dangers = new SampleDangers(line, "en");
  }

  @Test
  void lateFlightIsShiftedWithOnePress() {
    String flight = "ab".repeat(16);
    line.lateFlights.add(
        new FlightAttentionApi.LateFlight(
            flight,
            "NOR1",
            3,
            420,
            true,
            false,
            List.of("N-8ZHAX"),
            List.of(),
            1,
            List.of(),
            List.of(),
            null,
            List.of()));
    assertThat(onlyItemWith("is 7 min late"))
        .contains("may conflict with", "/act/notices/" + flight + "/retime", "7 min later");

    var _ = screen.postForm("/act/notices/" + flight + "/retime", "version=3&seconds=420");
    assertThat(line.receivedRequests)
        .contains(new NoticeRequest.Retime(flight, 420, 3, null, false).toString());
  }

  @Test
  void overrunStayIsLengthenedWithItsFollowersByOnePress() {
    String flight = "ab".repeat(16);
    line.lateFlights.add(
        new FlightAttentionApi.LateFlight(
            flight,
            "NOR1",
            3,
            300,
            true,
            false,
            List.of(),
            List.of(),
            0,
            List.of("N-8ZHAX"),
            List.of("N-M3FKK"),
            2,
            List.of()));
    assertThat(onlyItemWith("is staying longer than declared"))
        .contains("same call sign", "N-8ZHAX", "conflicts with your own", "N-M3FKK")
        .contains("Lengthen the stay by", "name=\"stay\" value=\"2\"", "name=\"followers\"");

    var _ =
        screen.postForm(
            "/act/notices/" + flight + "/retime", "version=3&seconds=300&stay=2&followers=yes");
    assertThat(line.receivedRequests)
        .contains(new NoticeRequest.Retime(flight, 300, 3, 2, true).toString());
  }

  private List<String> soundingDangers() {
    return line.todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(each -> each.isDanger() && each.sounds())
        .map(each -> each.key())
        .toList();
  }

  @Test
  void dangersOfOneAircraftShareACardWithOnePhraseAndRemainItemsOfTheApi() {
    dangers.intruder(1);
    dangers.danger(1, Concern.DEVIATION);
    var _ = dangers.alert(1, CLOSE_PASS, 30, 0);
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 1);

    String card = onlyItemWith("NOR1");
    assertThat(text(card))
        .containsSubsequence("Collision course: NOR1", "70 s", "NOR1, avoiding", "Close pass")
        .contains("our flight PATROL1", "not flying as declared");
    assertThat(countOccurrences(card, "class=\"phrase\"")).isOne();
    assertThat(soundingDangers()).hasSize(4);
  }

  @Test
  void acknowledgementCoversNeitherALaterDangerNorOneThatTheCardOmits() {
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 0);
    for (int i = 0; i < 4; i++) {
      dangers.intruder(1);
    }
    String seen = onlyItemWith("NOR1");
    assertThat(text(seen)).contains("Show 1 more");
    dangers.danger(1, Concern.EMERGENCY);

    acknowledge(seen);
    assertThat(soundingDangers()).containsExactly("aircraft-EMERGENCY:1.1", "proximity:105.2");
    assertThat(onlyItemWith("NOR1")).contains("\"unaccepted\"");
    acknowledge(onlyItemWith("NOR1"));
    assertThat(soundingDangers()).isEmpty();
  }

  @Test
  void aircraftThatFlyTogetherShareACardEvenInDifferentEncounters() {
    for (int n = 1; n <= 2; n++) {
      Aircraft member = with(dangers.ours(n), Map.of("formation", "NOR1"));
      var _ = dangers.alert(member, new Aircraft("X" + n, null, 0, false), CLOSE_PASS, 40 + n, 0);
    }
    assertThat(text(onlyItemWith("NOR2"))).containsOnlyOnce("avoiding action");
    assertThat(itemsWith("NOR1")).hasSize(1);
  }

  @Test
  void alertBetweenTwoOfOursGivesEachPilotOnePhrase() {
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 0);
    var _ = dangers.alert(dangers.ours(1), dangers.ours(2), CLOSE_PASS, 30, 0);
    assertThat(text(onlyItemWith("NOR1, avoiding"))).contains("Collision course", "Close pass");
    assertThat(text(onlyItemWith("NOR2, avoiding"))).doesNotContain("Collision course");
  }

  @Test
  void keepOutGivesTheCallSignAndThePhraseOnTheCardOfTheAircraftThatEntersIt() {
    dangers.keepOut(true);
    dangers.entersKeepOut(3, true);
    dangers.instruction(4);
    assertThat(text(onlyItemWith("PATROL3")))
        .containsSubsequence(
            "Our NOR3 is about to enter keep-out 4536", "40 s", "PATROL3, stay clear", "Pilot told")
        .doesNotContain("PATROL4");
    assertThat(text(onlyItemWith("PATROL4"))).contains("Tell PATROL4 to keep out");

    line.pilotInstructions.clear();
    assertThat(text(worstCard())).contains("NOR3, stay clear of the area", "flight level 150");
  }

  @Test
  void aircraftThatEnterOneKeepOutEachKeepTheirAvoidingAction() {
    dangers.keepOut(true);
    dangers.entersKeepOut(1, false);
    dangers.entersKeepOut(2, false);
    var both = line.proximityWarnings.stream().filter(each -> each.keepOut()).toList();
    var aircraft = both.stream().flatMap(each -> each.aircraft().stream()).toList();
    line.proximityWarnings.removeAll(both);
    line.proximityWarnings.add(with(both.getFirst(), Map.of("aircraft", aircraft)));
    for (int n = 1; n <= 2; n++) {
      var alert = dangers.alert(n, CLOSE_PASS, 100 + n, 0);
      var widePass = new DangerOccurrence("traffic:" + n, null, null, null, null, null);
      line.alerts.set(n - 1, with(alert, Map.of("occurrence", widePass)));
    }
    dangers.warning(2, SampleDangers.GENERATED_WARNING);

    assertThat(text(onlyItemWith("NOR1, avoiding"))).contains("NOR1, NOR2, stay clear");
    assertThat(text(onlyItemWith("NOR2, avoiding"))).contains("WARNING from South");
  }

  @Test
  void keepOutCallWaitsBehindAnAvoidingActionOrAnAdvisory() {
    dangers.keepOut(true);
    dangers.entersKeepOut(1, true);
    dangers.entersKeepOut(2, true);
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 0);
    dangers.danger(2, Concern.ADVISORY);
    assertThat(itemsWith("stay clear"))
        .hasSize(2)
        .allMatch(card -> card.indexOf("data-key=\"calls\"") < card.indexOf("stay clear"))
        .allMatch(card -> card.contains("data-key=\"calls\""));
  }

  @Test
  void generatedWarningJoinsItsEncounterWithItsAnswersAndOursIsNoLongerOffered() {
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 0);
    var _ = dangers.alert(2, COLLISION_COURSE, 80, 0);
    dangers.warning(2, SampleDangers.GENERATED_WARNING);
    String card = onlyItemWith("WARNING from South");
    assertThat(text(card))
        .contains("NOR2", "WILCO", "UNABLE", "ROGER")
        .doesNotContain("Warn South");
    assertThat(text(onlyItemWith("NOR1"))).contains("Warn South");

    acknowledge(card);
    assertThat(line.receivedRequests).singleElement().asString().startsWith("Accept[");
    var _ = screen.postForm("/act/messages/" + Samples.statementId(103) + "/answer", "word=WILCO");
    assertThat(itemsWith("WARNING from South")).isEmpty();
    assertThat(text(onlyItemWith("NOR2"))).doesNotContain("Warn South");
  }

  @Test
  void warningWithOtherWordsOrAboutAnotherPlaceKeepsItsOwnCard() {
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 0);
    dangers.warning(1, SampleDangers.GENERATED_WARNING + " Also, we are firing.");
    dangers.warning(5, SampleDangers.GENERATED_WARNING);
    assertThat(itemsWith("WARNING from South")).hasSize(2);
    assertThat(text(onlyItemWith("NOR1"))).contains("Warn South").doesNotContain("WARNING");
  }

  @Test
  void warningOnTheCardOfAReportedAlertIsOnlyThatOfALineFromOurOwnFeeds() {
    dangers.reportedAlert(1, COLLISION_COURSE, 40);
    assertThat(onlyItemWith("NOR1")).doesNotContain("/warn");
    long seen = dangers.alert(1, CLOSE_PASS, 90, 0).number();
    assertThat(onlyItemWith("NOR1"))
        .containsOnlyOnce("Warn South")
        .containsSubsequence("<details", "/alerts/" + seen + "/warn", "</details>");
  }

  @Test
  void findingHasTheFirstPhraseAndOffersNoWarningAboutOtherTraffic() {
    long lesser = dangers.alert(1, CLOSE_PASS, 80, 0).number();
    dangers.finding(1, "S-0281", "south");
    String card = onlyItemWith("NOR1");
    assertThat(text(card))
        .containsSubsequence(
            "about to collide", "traffic at 2 o", "Close pass: NOR1", "NOR1, avoiding action");
    assertThat(card)
        .containsOnlyOnce("Warn South")
        .containsSubsequence("<details", "/alerts/" + lesser + "/warn", "</details>");

    line.backstopFindings.clear();
    dangers.finding(1, "UNK" + lesser, null);
    assertThat(onlyItemWith("NOR1"))
        .containsOnlyOnce("Warn South")
        .containsSubsequence("/alerts/" + lesser + "/warn", "<details");
  }

  @Test
  void findingBetweenTwoOfOursGivesEachPilotAPhrase() {
    var _ = dangers.ours(2);
    dangers.finding(1, "NOR2", null);
    assertThat(text(onlyItemWith("NOR2"))).contains("NOR1, traffic at", "NOR2, traffic at");
  }

  @Test
  void keepOutCallThatWaitsIsOnTheLineOfItsDangerEvenWithoutAnInstruction() {
    dangers.keepOut(true);
    dangers.entersKeepOut(1, false);
    var _ = dangers.alert(1, CLOSE_PASS, 100, 0);
    assertThat(onlyItemWith("NOR1"))
        .containsOnlyOnce("stay clear")
        .containsSubsequence("avoiding action", "<details", "stay clear", "</details>");
  }

  @Test
  void keepOutKeepsItsLineAndItsCallHoweverManyGraverDangersSound() {
    dangers.keepOut(true);
    dangers.entersKeepOut(1, false);
    var _ = dangers.alert(1, COLLISION_COURSE, 40, 0);
    for (int seconds = 80; seconds < 83; seconds++) {
      var _ = dangers.alert(1, CLOSE_PASS, seconds, 0);
    }
    assertThat(text(onlyItemWith("NOR1"))).contains("NOR1, stay clear", "Show 1 more");
  }

  @Test
  void findingThatIsALineShowsItsPhraseWithoutAPress() {
    dangers.finding(1, "UNK8", null);
    dangers.finding(1, "UNK9", null);
    String unopened = onlyItemWith("NOR1").replaceAll("(?s)</summary>.*?</details>", "");
    assertThat(countOccurrences(text(unopened), "NOR1, traffic at")).isEqualTo(2);
  }

  @Test
  void areaWarningGivesTheAgeOfAStalePosition() {
    dangers.keepOut(true);
    dangers.entersKeepOut(1, false);
    assertThat(text(worstCard())).contains("NM from").doesNotContain(" ago");
    line.tracks = List.of(with(line.tracks.getFirst(), Map.of("placeAgeMs", 45_000L)));
    assertThat(text(worstCard())).containsPattern("45.s ago");
  }

  @Test
  void stopAndKeepOutAppearOnceWithTheirAnswersAndKeepTheirOrder() {
    line.addMessage(SampleDangers.stop(61, 6));
    dangers.keepOut(false);
    assertThat(onlyItemWith("STOP from South")).contains("WILCO").doesNotContain("alarm-banner");
    assertThat(onlyItemWith("Keep-out 4536")).contains("alarm-banner", "WILCO", "Tadmur");
    assertThat(text(list())).containsSubsequence("STOP from South", "Keep-out 4536", "Act now");
  }

  @Test
  void stopWithALongTextIsNotAnsweredUnread() {
    line.addMessage(Samples.message(61, "STOP", "south", Samples.NOW, 4, "Stop. ".repeat(40)));
    assertThat(onlyItemWith("STOP from South")).contains("Open and answer").doesNotContain("WILCO");
    var _ = screen.postForm("/act/todo/accept", "item=message-" + Samples.statementId(61));
    assertThat(onlyItemWith("STOP from South")).contains("Stop. ".repeat(39), "WILCO");
  }

  @Test
  void cautionIsOutsideTheWordsToBeReadOut() {
    var _ = dangers.alert(1, COLLISION_COURSE, 70, 2);
    assertThat(worstCard())
        .containsSubsequence("does not keep the minima", "TCAS RA", "class=\"pilot-call\"")
        .containsPattern("class=\"pilot-call\"><p class=\"phrase\">[^<]*</p></div>");
  }

  @Test
  void contingentIsReportedOnlyAfterAQuestionAndNonconformingAtOnce() {
    dangers.danger(1, Concern.LOSS);
    dangers.danger(2, Concern.DEVIATION);
    String asks =
        "(?s)data-key=\"contingent\">((?!</details>).)*undone((?!</details>).)*CONTINGENT";
    assertThat(onlyItemWith("NOR1")).containsPattern(asks).containsOnlyOnce("\"CONTINGENT\"");
    assertThat(onlyItemWith("NOR2")).contains("NONCONFORMING").doesNotContain("confirm");
    assertThat(screen.fetchHtml("/notices/" + Samples.entityId(412))).containsPattern(asks);
  }

  @Test
  void alertWhoseAircraftMoveApartNoLongerPredictsThatTheyWillBeTooClose() {
    var alert = SampleTraffic.alert(7, "PREDICTED", "UNACCEPTED");
    line.alerts.add(alert);
    assertThat(text(worstCard())).contains("will be too close");

    line.tracks = List.of(OURS, OTHER);
    line.alertDetails.put(7L, with(SampleTraffic.alertDetail(alert), Map.of("second", OTHER)));
    assertThat(text(worstCard())).contains("Pass no new manoeuvre").doesNotContain("too close");
    assertThat(text(screen.fetchAlarmFragment())).contains("SWR12AB and 3c6444 are moving apart");
  }
}
