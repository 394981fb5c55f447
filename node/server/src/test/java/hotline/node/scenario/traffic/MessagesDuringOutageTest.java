package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.access.Rights;
import hotline.api.auth.Role;
import hotline.api.auth.SignIn;
import hotline.api.auth.Visitor;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.request.IncidentRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.Content;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessageKind;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.casefile.BundleTest;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.Closeable;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the officer's work with urgent messages and their bundles while the record cannot be read.
 */
@GateTest
@RealTime
class MessagesDuringOutageTest extends OutageScenario {
  @ParameterizedTest
  @EnumSource(names = {"LOCKED", "CLOSED"})
  void stopIsAnsweredAndLifted(Outage outage) throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      String stop = send(line.south(), MessageKind.STOP);
      try (Closeable _ = begin(outage, line, NORTH)) {
        acknowledge(line.north(), about(stop));
        submit(line.north(), new MessageRequest.Answer(stop, AnswerWord.WILCO, null));
        String lifting = submit(line.south(), new MessageRequest.Lift(stop));

        acknowledge(line.north(), about(lifting));
        awaitNone(line.north(), about(stop));
      }
      assertThat(list(line.north())).noneMatch(each -> each.isIncoming() && each.sounds());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCKED", "STALLED"})
  void ownStopIsDetailedAndLifted(Outage outage) throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      String stop = send(line.north(), MessageKind.STOP);
      try (Closeable _ = begin(outage, line, NORTH)) {
        String details =
            submit(
                line.north(),
                new MessageRequest.AddDetails(stop, "Here.", "47 N 8 E", "FL100", "FL200"));
        awaitSound(line.south(), about(details));
        submit(line.north(), new MessageRequest.Lift(stop));

        awaitNone(line.south(), about(stop).or(about(details)));
        awaitNone(line.north(), about(stop).or(about(details)));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCKED", "CLOSED"})
  void ownKeepOutIsChangedAndLifted(Outage outage) throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      String first =
          submit(line.south(), new KeepOutRequest.SendKeepOut(circle("47 N 8 E", "5 NM"), null));
      try (Closeable _ = begin(outage, line, SOUTH)) {
        String second =
            submit(
                line.south(), new KeepOutRequest.ChangeKeepOut(first, circle("47 N 8 E", "9 NM")));
        awaitSound(line.north(), about(second));
        submit(line.south(), new MessageRequest.Lift(second));

        awaitNone(line.north(), about(first).or(about(second)));
        assertThat(line.south().keepOuts().keepOutsInEffect()).isEmpty();
      }
    }
  }

  @Test
  void changeOfAnAnsweredKeepOutSoundsAndReplacesIt() throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      String first =
          submit(line.south(), new KeepOutRequest.SendKeepOut(circle("47 N 8 E", "5 NM"), null));
      acknowledge(line.north(), about(first));
      submit(line.north(), new MessageRequest.Answer(first, AnswerWord.WILCO, null));
      try (Closeable _ = begin(Outage.CLOSED, line, NORTH)) {
        String second =
            submit(
                line.south(), new KeepOutRequest.ChangeKeepOut(first, circle("47 N 8 E", "9 NM")));

        acknowledge(line.north(), about(second));
        assertThat(line.north().keepOuts().keepOutsInEffect())
            .extracting(KeepOutViews.KeepOut::id)
            .containsExactly(second);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void stopThatNamesAFlightIsSent(Outage outage) throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      String flight = ScriptedFlights.activate(line, line.south(), "THEIRS", "47 N 8 E", 30_000);
      try (Closeable _ = begin(outage, line, NORTH)) {
        String stop =
            submit(
                line.north(),
                new MessageRequest.Stop(null, null, null, null, null, null, List.of(flight), null));

        awaitSound(line.south(), about(stop));
      }
    }
  }

  @Test
  void refusalOfOurStopSounds() throws Exception {
    try (TwoNodes line = startWithoutFeeds();
        Closeable _ = begin(Outage.STALLED, line, NORTH)) {
      String stop = send(line.north(), MessageKind.STOP);
      awaitSound(line.south(), about(stop));
      submit(line.south(), new MessageRequest.Answer(stop, AnswerWord.UNABLE, "Low on fuel."));

      acknowledge(line.north(), about(stop));
    }
  }

  @Test
  void ourUnacknowledgedStopSounds() throws Exception {
    try (TwoNodes line = startWithoutFeeds();
        Closeable _ = begin(Outage.LOCKED, line, NORTH)) {
      String stop = send(line.north(), MessageKind.STOP);
      line.advanceClockMinutes(3);

      awaitSound(line.north(), about(stop));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STALLED", "CLOSED"})
  void floodThatWasCountedEarlierIsAcknowledgedAndStaysSilent(Outage outage) throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      IntStream.range(0, 30).forEach(_ -> send(line.south(), MessageKind.WARNING));
      Predicate<TodoItem> isWarning = each -> each.kind() == ItemKind.WARNING;
      awaitSound(line.north(), each -> each.flood() != null && each.flood().count() == 30);
      try (Closeable _ = begin(outage, line, NORTH)) {
        acknowledge(line.north(), isWarning);
        acknowledge(line.north(), about(send(line.south(), MessageKind.DISTRESS)));
      }
      awaitNone(line.north(), isWarning.and(TodoItem::sounds));
    }
  }

  @Test
  void acknowledgementNamesTheOfficerOnWatchDuringAHandover() throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      submit(line.north(), new WatchRequest.Take("duty", "Ann"));
      submit(line.north(), new WatchRequest.HandOver("duty", "Bo", List.of()));
      try (Closeable _ = begin(Outage.LOCKED, line, NORTH)) {
        String stop = send(line.south(), MessageKind.STOP);
        acknowledge(line.north(), about(stop));

        assertThat(line.north().fromMemory().messages().message(stop))
            .map(each -> each.delivery().acceptedBy())
            .hasValue("Ann (duty)");
      }
    }
  }

  @Test
  void idleOfficerOnWatchKeepsTheirRightsDuringAHandover() throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      submit(line.north(), new WatchRequest.Take("duty", "Ann"));
      submit(line.north(), new WatchRequest.HandOver("duty", "Bo", List.of()));
      Visitor idle =
          Visitor.of("Ann", Role.OFFICER, SignIn.NEVER_LAPSING.withState(SignIn.State.IDLE));
      try (Closeable _ = begin(Outage.LOCKED, line, NORTH)) {
        assertThat(Rights.consideringWatch(idle, line.north()).signIn().state())
            .isEqualTo(SignIn.State.IDLE_ON_WATCH);
      }
    }
  }

  @Test
  void acknowledgedOverdueLineCheckDoesNotSoundAgain() throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder)) {
      line.servesHttp = true;
      line.start().advanceClockMinutes(5);
      line.agreeOnTerms().advanceClockMinutes(48 * 60);
      Predicate<TodoItem> isOverdue = each -> each.key().startsWith("line:line-check");
      acknowledge(line.north(), isOverdue);

      try (Closeable _ = begin(Outage.STALLED, line, NORTH)) {
        assertThat(items(line.north(), ItemKind.NODE_WARNING))
            .noneMatch(isOverdue.and(TodoItem::sounds));
      }
    }
  }

  @Test
  void closedRecordRaisesNoOtherItem() throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      submit(line.north(), new WatchRequest.Take("duty", "Ann"));
      line.advanceClockMinutes(48 * 60);
      String check = send(line.north(), MessageKind.LINE_CHECK);
      awaitSound(line.south(), about(check));
      submit(line.south(), new MessageRequest.Answer(check, AnswerWord.ROGER, null));
      awaitNone(line.north(), about(check));
      List<String> before = line.north().todo().todoItems().stream().map(e -> e.key()).toList();

      try (Closeable _ = begin(Outage.CLOSED, line, NORTH)) {
        assertThat(line.north().todo().todoItems())
            .filteredOn(each -> !before.contains(each.key()))
            .extracting(each -> each.kind())
            .containsExactly(ItemKind.URGENT_ONLY);
      }
    }
  }

  @Test
  void restartDuringAnOutageChangesNoAlarm() throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      var _ = begin(Outage.CLOSED, line, NORTH);
      String heard = send(line.south(), MessageKind.STOP);
      acknowledge(line.north(), about(heard));
      String lifted = send(line.south(), MessageKind.STOP);
      acknowledge(line.north(), about(submit(line.south(), new MessageRequest.Lift(lifted))));
      String unheard = send(line.south(), MessageKind.DISTRESS);
      awaitSound(line.north(), about(unheard));

      line.stop(NORTH);
      line.advanceClockMinutes(30);
      line.start(NORTH);

      List<TodoItem> incoming = list(line.north()).stream().filter(TodoItem::isIncoming).toList();
      assertThat(incoming)
          .extracting(TodoItem::statementId)
          .containsExactlyInAnyOrder(heard, unheard);
      assertThat(incoming).allMatch(each -> each.sounds() == about(unheard).test(each));
    }
  }

  @Test
  void keepOutOfLastMonthIsInEffectAfterARestartWithoutTheRecord() throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      String keepOut =
          submit(line.south(), new KeepOutRequest.SendKeepOut(circle("47 N 8 E", "5 NM"), null));
      acknowledge(line.north(), about(keepOut));
      submit(line.north(), new MessageRequest.Answer(keepOut, AnswerWord.WILCO, null));
      line.stop(NORTH);
      line.start(NORTH);
      awaitStoredInLedger(line);
      var _ = begin(Outage.CLOSED, line, NORTH);
      line.stop(NORTH);
      line.advanceClockMinutes(40 * 24 * 60);
      line.settleClock(NORTH);
      line.start(NORTH);

      assertThat(line.north().keepOuts().keepOutsInEffect()).hasSize(1);
      assertThat(list(line.north())).noneMatch(about(keepOut).and(TodoItem::sounds));
      submit(line.south(), new MessageRequest.Lift(keepOut));
      awaitNone(line.north(), about(keepOut));
    }
  }

  /** Only the ledger lists a flood with a small marker, and it stores messages in order. */
  private void awaitStoredInLedger(TwoNodes line) {
    IntStream.range(0, 6).forEach(_ -> send(line.south(), MessageKind.WARNING));
    awaitSound(line.north(), each -> each.flood() != null && each.flood().through() < 1_000);
  }

  @Test
  void stopSoundsWhileBothRecordsHang() throws Exception {
    try (TwoNodes line = startWithoutFeeds();
        Closeable _ = begin(Outage.LOCKED, line, NORTH);
        Closeable _ = begin(Outage.STALLED, line, SOUTH)) {
      String stop = send(line.south(), MessageKind.STOP);
      acknowledge(line.north(), about(stop));

      await(
          line.south(),
          "the sender sees the acknowledgement",
          () -> line.south().messages().message(stop).orElseThrow().delivery().accepted() != null);
    }
  }

  private static Content prepareBundle(TwoNodes line) throws Exception {
    String stop = send(line.south(), MessageKind.STOP);
    line.waitUntil(
        () -> line.north().messages().message(stop).filter(e -> e.index() != null).isPresent(),
        "the STOP is recorded");
    String incident = submit(line.north(), new IncidentRequest.OpenFrom(null, stop));
    line.waitUntil(
        () -> BundleTest.tryExportBundle(line.north(), incident).isPresent(), "it is confirmed");
    return line.north().bundles().exportIncident(incident).content();
  }

  @Test
  void bundleKeepsItsBytesWhileTheRecordGrowsAndThenHangs() throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      Content bundle = prepareBundle(line);
      byte[] before = bundle.toByteArray();
      send(line.north(), MessageKind.TEXT);

      try (Closeable _ = begin(Outage.LOCKED, line, NORTH)) {
        assertThat(bundle.toByteArray()).isEqualTo(before).hasSize((int) bundle.length());
      }
    }
  }

  @Test
  void bundleIsCompletedAfterTheRecordWasReopened() throws Exception {
    try (TwoNodes line = startWithoutFeeds()) {
      Content bundle = prepareBundle(line);
      byte[] before = bundle.toByteArray();

      reopen(line, NORTH);

      assertThat(bundle.toByteArray()).isEqualTo(before);
    }
  }
}
