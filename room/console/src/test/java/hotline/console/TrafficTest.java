package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.AlertViews.Detail;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.TrackDoubt;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.page.Format;
import hotline.console.traffic.AlertAdvice;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests traffic alerts in the to-do list and on their pages. */
@GateTest
class TrafficTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void acknowledgedAlertStaysListedUntilItEnds() {
    var _ = screen.postForm("/act/todo/accept", "item=traffic:7");
    assertThat(screen.fetchHtml("/")).containsPattern("\"accepted\"\\s+data-key=\"traffic:7\"");
    line.alerts.set(0, SampleTraffic.alert(7, "PAST", "ACCEPTED"));
    assertThat(screen.fetchHtml("/")).doesNotContain("traffic:7");
  }

  private static TrafficViews.Alert againstMember(long number, String state, String callsign) {
    return againstMember(number, state, callsign, null);
  }

  private static TrafficViews.Alert againstMember(
      long number, String state, String callsign, @Nullable TrackDoubt doubt) {
    TrafficViews.Alert sample = SampleTraffic.alert(number, state, "UNACCEPTED");
    return new TrafficViews.Alert(
        number,
        sample.state(),
        sample.first(),
        new TrafficViews.Aircraft("radar/" + number, callsign, 38_000, true, doubt, "radar/8"),
        sample.cause(),
        sample.raised(),
        sample.last(),
        sample.begins(),
        sample.closestMm(),
        sample.closestFt(),
        sample.life(),
        sample.heights(),
        null,
        null,
        sample.first().id(),
        null);
  }

  @Test
  void alertsAgainstAFormationShareOneCardWithOneButtonToJoinIt() {
    line.alerts.clear();
    line.alerts.add(againstMember(8, "PREDICTED", "VIPER1"));
    line.alerts.add(againstMember(9, "CURRENT", "VIPER2"));
    assertThat(screen.fetchHtml("/todo"))
        .contains("VIPER1 + VIPER2", "are too close now", "/act/alerts/8/join", "is ours and flies")
        .contains("value=\"traffic:8+traffic:9\"")
        .doesNotContain("data-key=\"traffic:8\"", "/act/alerts/9/join", "/act/alerts/9/warn");
    var _ = screen.postForm("/act/todo/accept", "item=traffic:8+traffic:9");
    var _ = screen.postForm("/act/alerts/8/join", "post=duty&officer=Ann");
    assertThat(screen.fetchHtml("/"))
        .containsPattern("\"accepted\"\\s+data-key=\"traffic:8.traffic:9");
    assertThat(line.receivedRequests).containsExactly("Join[number=8, post=duty, officer=Ann]");
  }

  @Test
  void doubtfulMemberDoesNotHideTheAdviceOfItsFormation() {
    line.alerts.clear();
    line.alerts.add(againstMember(8, "PREDICTED", "VIPER1", TrackDoubt.JUMP));
    line.alerts.add(againstMember(9, "PREDICTED", "VIPER2"));
    assertThat(screen.fetchHtml("/todo"))
        .contains("descend immediately to flight level 370", "This applies to its whole formation.")
        .containsPattern("No manoeuvre for \\S*VIPER1");
  }

  @Test
  void unreportedMemberDoesNotHideTheAdviceOfItsFormation() {
    var unreported = againstMember(8, "PREDICTED", "VIPER1");
    var reported = againstMember(9, "PREDICTED", "VIPER2");
    Detail advised = SampleTraffic.alertDetail(reported);
    Detail unadvised =
        new Detail(
            unreported,
            Samples.todayAt("08:00:00"),
            null,
            null,
            null,
            null,
            null,
            List.of(),
            null,
            List.of(),
            List.of(),
            List.of(),
            null,
            false);
    assertThat(
            AlertAdvice.advisedAlertOf(
                List.of(unreported, reported),
                number -> Optional.of(number == 8 ? unadvised : advised)))
        .containsSame(advised);
  }

  @Test
  void activeAlertsSoundUntilAcknowledgedAndPrecedePastOnes() {
    line.alerts.clear();
    line.alerts.add(SampleTraffic.alert(8, "PREDICTED", "UNACCEPTED"));
    line.alerts.add(SampleTraffic.alert(9, "CURRENT", "UNACCEPTED"));
    line.alerts.add(SampleTraffic.alert(5, "PAST", "RETURNED"));
    String page = screen.fetchHtml("/");
    assertThat(page)
        .containsSubsequence(
            "item p1\" data-state=\"unaccepted\"",
            "are too close now",
            "descend immediately to flight level 370",
            "/act/alerts/9/warn",
            "will be too close",
            "/act/alerts/8/warn",
            "Conflict",
            "/alerts/5");
    var _ = screen.postForm("/act/todo/accept", "item=traffic:9&joined=traffic:8");
    assertThat(screen.fetchHtml("/")).containsPattern("\"accepted\"\\s+data-key=\"traffic:9\"");
    assertThat(screen.fetchHtml("/traffic"))
        .contains("Acknowledge 3 alerts", "value=\"traffic:8 traffic:9 traffic:5\"");
  }

  @Test
  void fullListShowsTheAdviceThatTheAlarmStreamLeavesToThePage() {
    line.alerts.set(0, SampleTraffic.alert(8, "PREDICTED", "UNACCEPTED"));

    assertThat(screen.fetchHtml("/todo"))
        .containsSubsequence(
            "descend immediately to flight level 370",
            "id=\"todo-all\"",
            "descend immediately to flight level 370");
    assertThat(screen.fetchAlarmFragment())
        .contains("data-advice=\"8\" data-kept")
        .doesNotContain("descend immediately to flight level 370");
  }

  @Test
  void pageOfAPastAlertOffersNoWarning() {
    line.alerts.set(0, SampleTraffic.alert(5, "PAST", "RETURNED"));

    assertThat(screen.fetchHtml("/alerts/5"))
        .contains("/act/alerts/5/nuisance")
        .doesNotContain("/act/alerts/5/warn");
  }

  @Test
  void pastAlertIsListedWithoutSounding() {
    line.alerts.set(0, SampleTraffic.alert(5, "PAST", "RETURNED"));
    assertThat(screen.fetchHtml("/"))
        .contains("item p3\" data-state=\"unseen\"", "/alerts/5", "has ended");
  }

  @Test
  void stopIsListedBeforeALossOfSeparation() {
    line.alerts.set(0, SampleTraffic.alert(9, "CURRENT", "UNACCEPTED"));
    line.addMessage(SampleMessages.incomingStop());
    String page = screen.fetchHtml("/");
    assertThat(page.indexOf("/messages/" + Samples.statementId(94)))
        .isBetween(0, page.indexOf("/alerts/9"));
  }

  @Test
  void alertPageShowsManoeuvresAndTheirEffects() {
    line.alerts.set(0, SampleTraffic.alert(8, "PREDICTED", "UNACCEPTED"));
    screen.assertSelfContained("/alerts/8");
    assertThat(screen.fetchHtml("/alerts/8"))
        .contains(
            "descend immediately to flight level 370",
            "DESCEND TO FL370",
            "none found",
            "Your own procedures decide")
        .containsSubsequence(
            "unless TCAS RA",
            "Holds for only ",
            "ADVICE CHANGED at ",
            "class=\"phrase\"",
            "no manoeuvre expected")
        .contains(
            "too close to 4ca7b6",
            "enters the airspace of south KQWM4",
            "may enter the airspace of north TRBD2")
        .contains("045° 12.0 NM from Zurich", "Two aircraft are predicted to lose separation")
        .contains("/act/alerts/8/warn", "/act/alerts/8/nuisance", "/act/todo/acknowledge");
    assertThat(screen.getPage("/alerts/77").status()).isEqualTo(404);
    line.becomeObserver();
    assertThat(screen.fetchHtml("/alerts/8")).doesNotContain("/act/alerts");
  }

  @Test
  void trafficPageDoesNotSilenceAnAlertThatHasWorsenedSinceItWasShown() {
    line.alerts.clear();
    line.alerts.add(SampleTraffic.alert(8, "PREDICTED", "UNACCEPTED"));
    line.alerts.add(SampleTraffic.alert(9, "PREDICTED", "UNACCEPTED"));
    assertThat(screen.fetchHtml("/traffic"))
        .contains("name=\"items\" value=\"traffic:8 traffic:9\"");
    line.alerts.set(
        1,
        SampleTraffic.alert(
            9,
            "CURRENT",
            "UNACCEPTED",
            new DangerOccurrence("traffic:9.2", null, null, null, null, null)));
    var _ =
        screen.postForm("/act/todo/acknowledge", "items=traffic:8 traffic:9&post=duty&officer=Ann");
    assertThat(screen.fetchHtml("/todo"))
        .containsPattern("\"accepted\"\\s+data-key=\"traffic:8\"")
        .containsPattern("\"unaccepted\"\\s+data-key=\"traffic:9.2\"");
    assertThat(screen.fetchHtml("/alerts/9")).contains("name=\"items\" value=\"traffic:9.2\"");
  }

  @Test
  void alertButtonsSubmitTheirRequests() {
    var _ = screen.postForm("/act/alerts/accept", "numbers=8 9&post=duty&officer=Ann");
    var _ = screen.postForm("/act/alerts/8/nuisance", "nuisance=yes&post=duty&officer=Ann");
    var _ = screen.postForm("/act/alerts/8/nuisance", "nuisance=no&post=duty&officer=Ann");
    var _ = screen.postForm("/act/alerts/8/warn", "post=duty&officer=Ann");
    var _ = screen.postForm("/act/alerts/x/warn", "post=duty&officer=Ann");
    assertThat(line.receivedRequests)
        .contains(
            "Accept[numbers=[8, 9], post=duty, officer=Ann]",
            "Nuisance[number=8, nuisance=true, post=duty, officer=Ann]",
            "Nuisance[number=8, nuisance=false, post=duty, officer=Ann]",
            "Warn[number=8, post=duty, officer=Ann]");
  }

  /** The alarms are pushed to an open page before it fetches the rest of its content. */
  @Test
  void pushedAlarmsMatchThePagesList() {
    line.addMessage(SampleMessages.incomingStop());
    String strip = screen.fetchAlarmFragment();
    String list =
        strip.substring(strip.indexOf("<div id=\"todo-list\""), strip.lastIndexOf("</div>"));
    assertThat(list).contains("data-state=\"unaccepted\"", "/accept");
    String[] aroundAdvice = list.split(" data-kept[^>]*>\\s*", -1);
    assertThat(aroundAdvice)
        .as("only the page has the advice of the sample alert, and the calls that end advice")
        .hasSize(3);
    assertThat(screen.fetchHtml("/todo")).containsSubsequence(aroundAdvice);
    assertThat(strip).doesNotContain("<main", "<header");
  }

  @Test
  void buttonReplacesTheQuestionThatNamesAProtocolState() {
    assertThat(screen.fetchHtml("/traffic"))
        .contains("It is outside by 1.21 NM, 300 ft.", "Report: not flying as declared")
        .doesNotContain("NONCONFORMING?");
  }

  @Test
  void positionsUseDegreesAndMinutes() {
    assertThat(Format.position(47_458_100_000L, -8_548_100_000L)).isEqualTo("47°27.5'N 008°32.9'W");
    assertThat(screen.fetchHtml("/traffic")).doesNotContainPattern("\\d\\.\\d{4} ");
  }

  /** A track that is no longer updated stays on the page, with its age. */
  @Test
  void coastingAndLostTracksAreLabelled() {
    assertThat(screen.fetchHtml("/traffic")).contains("coasting", "3c6445", "lost", "3c6444");
  }
}
