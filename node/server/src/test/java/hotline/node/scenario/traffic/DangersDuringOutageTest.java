package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.request.AlertRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.RecordingHttpServer;
import java.io.Closeable;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a reload or an outage neither ends a danger nor makes it sound again. */
@GateTest
class DangersDuringOutageTest extends OutageScenario {
  private final Predicate<TodoItem> alert = showing(TrafficViews.Alert.class);

  private static Predicate<TodoItem> showing(Class<?> subject) {
    return each -> subject.isInstance(each.subject());
  }

  private static Predicate<TodoItem> inKeepOutOf(String party) {
    return each ->
        each.subject() instanceof ProximityViews.Warning warning
            && warning.keepOut()
            && warning.party().equals(party);
  }

  private static void flyOurs(TwoNodes line) {
    String own = ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.05 E", 30_000);
    assertSucceeded(
        line.north().submit(new TrafficRequest.FlownBy(own, "OURS", null, null, null, null)));
    runFeed(line.north());
    line.waitUntil(() -> !line.north().boundaries().ownTrackIds().isEmpty(), "it is seen");
  }

  @ParameterizedTest
  @EnumSource(names = {"STALLED", "CLOSED"})
  @RealTime
  void acknowledgedAlertStaysListedAndSilent(Outage outage) throws Exception {
    try (TwoNodes line = start(newLine(OURS, DARK))) {
      flyOurs(line);
      acknowledge(line.north(), alert);

      try (Closeable _ = begin(outage, line, NORTH)) {
        assertThat(list(line.north())).filteredOn(alert).singleElement().matches(e -> !e.sounds());
      }
      assertThat(list(line.north())).filteredOn(alert).singleElement().matches(e -> !e.sounds());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCKED", "CLOSED"})
  @RealTime
  void officerWarnsTheOtherParty(Outage outage) throws Exception {
    try (TwoNodes line = start(newLine(OURS, DARK))) {
      flyOurs(line);
      long number = awaitSound(line.north(), alert).subjectAs(TrafficViews.Alert.class).number();
      try (Closeable _ = begin(outage, line, NORTH)) {
        String warning = submit(line.north(), new AlertRequest.Warn(number, "duty", ""));

        awaitSound(line.south(), about(warning));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCKED", "STALLED"})
  @RealTime
  void keepOutThatGrowsOverOurAircraftSoundsUntilItIsLifted(Outage outage) throws Exception {
    try (TwoNodes line = start(newLine(OURS))) {
      flyOurs(line);
      String first =
          submit(line.south(), new KeepOutRequest.SendKeepOut(circle("48 N 8 E", "5 NM"), null));
      acknowledge(line.north(), about(first));
      try (Closeable _ = begin(outage, line, NORTH)) {
        String second =
            submit(
                line.south(), new KeepOutRequest.ChangeKeepOut(first, circle("48 N 8 E", "80 NM")));
        acknowledge(line.north(), inKeepOutOf(SOUTH));

        submit(line.south(), new MessageRequest.Lift(second));
        awaitNone(line.north(), inKeepOutOf(SOUTH).and(each -> each.kind() == ItemKind.PROXIMITY));
      }
    }
  }

  @Test
  @RealTime
  void pagerThatIsAddedWhileTheRecordHangsIsPaged() throws Exception {
    try (RecordingHttpServer pager = new RecordingHttpServer();
        TwoNodes line = start(newLine(OURS, DARK))) {
      flyOurs(line);
      awaitSound(line.north(), alert);
      try (Closeable _ = begin(Outage.LOCKED, line, NORTH)) {
        line.northConnectors = TrafficReloadTest.pagerAt(pager, line);
        reload(line, NORTH);

        await(
            line.north(),
            "the alert is paged",
            () -> pager.requests().stream().anyMatch(each -> each.body().contains("alarm.raised")));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCKED", "CLOSED"})
  @RealTime
  void feedThatIsReplacedDuringTheOutageIsChecked(Outage outage) throws Exception {
    try (TwoNodes line = start(newLine(OURS))) {
      flyOurs(line);
      try (Closeable _ = begin(outage, line, NORTH)) {
        line.northTrafficConfig = ScriptedFlights.feed(folder.resolve("other.csv"), OURS, DARK);
        reload(line, NORTH);
        runFeed(line.north());

        awaitSound(line.north(), alert);
      }
    }
  }

  @Test
  void firstFeedThatIsAddedToAClosedRecordStartsWhenItOpens() throws Exception {
    try (TwoNodes line = start(newLine())) {
      try (Closeable _ = begin(Outage.CLOSED, line, NORTH)) {
        line.northTrafficConfig = ScriptedFlights.feed(folder.resolve("north.csv"), OURS, DARK);
        reload(line, NORTH);
      }
      flyOurs(line);

      awaitSound(line.north(), alert);
    }
  }

  @Test
  void alertIsNotForgottenWhenItsFeedIsRemoved() throws Exception {
    try (TwoNodes line = start(newLine(OURS, DARK))) {
      flyOurs(line);
      awaitSound(line.north(), alert);

      line.northTrafficConfig = TrafficConfig.WITHOUT_FEEDS;
      reload(line, NORTH);
      line.waitUntil(() -> line.north().traffic().tracks(9).isEmpty(), "the tracks are gone");

      awaitSound(line.north(), alert);
    }
  }

  @Test
  void reopeningLeavesNoWarningBehind() throws Exception {
    try (TwoNodes line = start(newLine(OURS))) {
      flyOurs(line);
      try (Closeable _ = begin(Outage.CLOSED, line, NORTH)) {
        await(
            line.north(),
            "the outage is reported",
            () -> list(line.north()).stream().anyMatch(each -> each.key().contains("last-known")));
      }

      awaitNone(
          line.north(),
          each -> each.key().contains("last-known") || each.kind() == ItemKind.URGENT_ONLY);
    }
  }
}
