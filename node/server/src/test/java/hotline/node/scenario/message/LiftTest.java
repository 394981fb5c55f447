package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.line.body.Kind;
import hotline.line.message.LiftText;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.SouthStatements;
import hotline.node.scenario.ThreeNodes;
import hotline.node.scenario.TwoNodes;
import hotline.record.statement.Statement;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a STOP remains in effect on both nodes until its sender lifts it. */
class LiftTest {
  @TempDir private Path folder;

  private static String sendMessage(LineApi node, String kind, String text) {
    var message =
        MessageRequest.Send.toAll(RequestEnumParser.parse(MessageKind.class, kind), text, null);
    return Objects.requireNonNull(assertSucceeded(node.submit(message)).id());
  }

  private static List<String> openMessageIds(LineApi node) {
    return node.messages().openMessages().stream().map(MessagingViews.Message::id).toList();
  }

  @GateTest
  @Test
  void apiDefinesEveryMessageKind() {
    assertThat(Stream.of(Kind.values()).filter(Kind::isMessage).map(Kind::displayName))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(MessageKind.values()).map(MessageKind::word).toList());
    assertThat(MessageKind.values())
        .allMatch(kind ->
            kind.isInEffectUntilLifted()
                == LiftText.staysInEffectUntilLifted(Kind.valueOf(kind.name())));
  }

  @GateTest
  @Test
  void onlyTheSenderCanLiftAStopAndLiftingWorksWithoutTheRecord() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String stop = sendMessage(line.south(), "STOP", "first");
      String other = sendMessage(line.south(), "STOP", "second");
      line.waitUntil(
          () -> openMessageIds(line.north()).containsAll(List.of(stop, other)),
          "both STOPs are open");
      assertSucceeded(line.north().submit(new MessageRequest.Answer(stop, AnswerWord.WILCO, null)));
      assertThat(line.north().submit(new MessageRequest.Lift(stop)).code())
          .isEqualTo("not-liftable");
      String forged = sendMessage(line.north(), "WARNING", "LIFTED: yours. [" + stop + "]");
      line.waitUntil(
          () -> openMessageIds(line.south()).contains(forged),
          "the forged lifting is shown as a plain WARNING");

      line.stop(TwoNodes.SOUTH);
      line.start(TwoNodes.SOUTH);
      assertThat(openMessageIds(line.south())).contains(stop);
      assertThat(openMessageIds(line.north())).contains(stop);

      assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
      String lift = Objects.requireNonNull(line.south().submit(new MessageRequest.Lift(stop)).id());
      line.waitUntil(() -> openMessageIds(line.north()).contains(lift), "the lifting arrives");
      assertThat(line.south().submit(new MessageRequest.Lift(stop)).id())
          .as("a second lifting creates no statement")
          .isNull();
      assertSucceeded(line.north().submit(new MessageRequest.Accept(lift, "duty", "Ann")));
      for (LineApi node : List.of(line.north(), line.south())) {
        line.waitUntil(() -> !openMessageIds(node).contains(lift), "the lifting is acknowledged");
        assertThat(openMessageIds(node)).containsExactlyInAnyOrder(other, forged);
        assertThat(node.messages().message(stop).orElseThrow().understood().lifted()).isNotNull();
      }
    }
  }

  @GateTest
  @Test
  void unacknowledgedStopCancellationIsNotDescribedAsWarningMessage() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String stop = sendMessage(line.south(), "STOP", "first");
      String lifting = assertSucceeded(line.south().submit(new MessageRequest.Lift(stop))).id();
      line.advanceClockMinutes(5);
      assertThat(line.south().line().troubles())
          .filteredOn(each -> each.code().startsWith("unheard-"))
          .singleElement()
          .returns("unheard-" + lifting, Views.Trouble::code)
          .matches(each -> each.sentence().toString().contains("the lifting of your STOP"));
    }
  }

  @Test
  @LongTest
  void stopRecordedAfterBeingLiftedStaysLiftedAfterFloodAndRestart() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Statement stop = SouthStatements.signUrgentMessage(line, 0, Kind.STOP, List.of(), null);
      String text = LiftText.format(Kind.STOP, line.clock.instant(), stop.id());
      Statement lifting = SouthStatements.signUrgentMessage(line, 1, Kind.WARNING, List.of(), text);
      for (Statement each : List.of(lifting, stop)) {
        var _ = line.peerEndpoints(TwoNodes.NORTH).post(PeerEndpoints.Call.URGENT, each.bytes());
        line.waitUntil(
            () ->
                line.north().messages().message(each.id().toString()).orElseThrow().index() != null,
            "the statement is recorded");
      }
      var filler = MessageRequest.Send.toAll(MessageKind.TEXT, "ж".repeat(1_000), null);
      for (int i = 0; i < 24; i++) {
        line.south().submitAll(Collections.nCopies(100, filler)).forEach(TwoNodes::assertSucceeded);
      }
      line.awaitAllEntriesConfirmedAtSouth();
      assertThat(line.north().messages().messages(10_000))
          .noneMatch(each -> each.id().equals(stop.id().toString()));

      line.stop(TwoNodes.NORTH);
      line.start(TwoNodes.NORTH);
      for (LineApi node : List.of(line.north(), line.south())) {
        assertThat(node.messages().alarms()).noneMatch(each -> each.kind().isInEffectUntilLifted());
        assertThat(openMessageIds(node)).doesNotContain(stop.id().toString());
      }
    }
  }

  @GateTest
  @Test
  void stopToTwoPartiesIsAcknowledgedByBothAndLiftedForBoth() throws Exception {
    try (ThreeNodes line = new ThreeNodes(folder)) {
      LineApi north = line.api(ThreeNodes.NORTH);
      LineApi south = line.api(ThreeNodes.SOUTH);
      LineApi east = line.api(ThreeNodes.EAST);
      String stop = sendMessage(north, "STOP", "both");
      line.waitUntil(
          () -> openMessageIds(south).contains(stop) && openMessageIds(east).contains(stop),
          "both parties have the STOP");
      assertSucceeded(south.submit(new MessageRequest.Answer(stop, AnswerWord.WILCO, null)));
      assertSucceeded(east.submit(new MessageRequest.Accept(stop, "duty", "Eve")));
      line.waitUntil(
          () -> north.messages().message(stop).orElseThrow().delivery().accepted() != null,
          "both parties have acknowledged");

      String text = "LIFTED: for South. [" + stop + "]";
      var toSouth =
          new MessageRequest.Send(
              MessageKind.WARNING, List.of("south"), text, null, null, null, null, List.of(), null);
      String partial = Objects.requireNonNull(assertSucceeded(north.submit(toSouth)).id());
      line.waitUntil(
          () -> east.messages().message(partial).isPresent(), "East has read it in the record");
      assertThat(openMessageIds(east)).containsExactly(stop);

      assertSucceeded(north.submit(new MessageRequest.Lift(stop)));
      line.waitUntil(() -> !openMessageIds(east).contains(stop), "the STOP is lifted at East");
    }
  }
}
