package hotline.node.scenario.party;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.request.WatchRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.MessageBody;
import hotline.line.body.WatchBody;
import hotline.line.body.Word;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.scenario.TwoNodes;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the exercise statements of a trainee at North do not affect either party's live state.
 */
@GateTest
class ExerciseTest {
  @TempDir Path folder;
  private long nextUrgentSequence;

  private static StatementId parseStatementId(String hex) {
    return StatementId.of(HexFormat.of().parseHex(hex));
  }

  private static String sendMessage(LineApi senderApi, String kind) {
    return Objects.requireNonNull(
        TwoNodes.assertSucceeded(
                senderApi.submit(
                    MessageRequest.Send.toAll(
                        RequestEnumParser.parse(MessageKind.class, kind), null, null)))
            .id());
  }

  private static MessagingViews.Message findMessage(LineApi api, String id) {
    return api.messages().message(id).orElseThrow();
  }

  /**
   * Signs an exercise statement with North's key, submits it, and waits until both nodes have
   * recorded it.
   */
  private Statement submitExerciseStatement(
      TwoNodes line, Lane lane, long sequence, StatementId previous, Body body) throws IOException {
    Header header =
        new Header(
            LineId.of(HexFormat.of().parseHex(line.north().line().lineId())),
            new Chain(TwoNodes.NORTH, "a", new Incarnation(5, 5), lane),
            sequence,
            previous,
            null,
            lane == Lane.URGENT ? null : line.defaultTerms().hash(),
            Mode.EXERCISE,
            body.kind().code(),
            line.clock.instant().toEpochMilli() * 1_000);
    PartyKeys keys =
        PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.NORTH).resolve("keys"), line.random);
    Statement statement = Statements.sign(keys.node(), header, body.content());
    if (lane == Lane.URGENT) {
      assertThat(line.peerEndpoints(TwoNodes.SOUTH).post(Call.URGENT, statement.bytes()).status())
          .isEqualTo(204);
    }
    assertThat(line.peerEndpoints(TwoNodes.NORTH).post(Call.STATEMENTS, statement.bytes()).status())
        .isEqualTo(200);
    line.waitUntil(
        () -> line.south().record().inclusionProof(statement.id().toString()).isPresent(),
        "South has recorded the statement");
    return statement;
  }

  private void submitUrgentExerciseStatement(TwoNodes line, Body body) throws IOException {
    Statement _ = submitExerciseStatement(line, Lane.URGENT, nextUrgentSequence++, null, body);
  }

  @Test
  void exerciseStatementsDoNotEndALiveAlarm() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String stop = sendMessage(line.south(), "STOP");
      line.waitUntil(
          () -> line.north().line().unacceptedAlarms() == 1, "the alarm sounds at North");
      submitUrgentExerciseStatement(
          line, new MessageBody.Accepted(parseStatementId(stop), "duty", "Trainee"));
      submitUrgentExerciseStatement(
          line,
          new MessageBody.Answer(
              parseStatementId(stop), Word.WILCO, Optional.empty(), Optional.empty()));
      for (LineApi each : List.of(line.north(), line.south())) {
        assertThat(findMessage(each, stop).delivery().accepted()).isNull();
        assertThat(findMessage(each, stop).answers()).isEmpty();
      }
      line.stop(TwoNodes.NORTH);
      line.start(TwoNodes.NORTH);
      assertThat(line.north().messages().alarms())
          .extracting(MessagingViews.Message::alarm)
          .containsExactly(MessageAlarm.UNACCEPTED);

      TwoNodes.assertSucceeded(
          line.north().submit(new MessageRequest.Accept(stop, "duty", "Lt Smith")));
      TwoNodes.assertSucceeded(
          line.north().submit(new MessageRequest.Answer(stop, AnswerWord.UNABLE, null)));
      assertThat(line.north().messages().alarms()).isEmpty();
      line.waitUntil(
          () -> findMessage(line.south(), stop).delivery().answered() != null,
          "the STOP is answered");
      assertThat(findMessage(line.south(), stop).delivery().acceptedBy()).contains("Lt Smith");
      assertThat(findMessage(line.south(), stop).delivery().answer()).isEqualTo("UNABLE");
    }
  }

  @Test
  void exerciseStatementsDoNotAnswerALiveLineCheckOrTakeALiveWatch() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String check = sendMessage(line.south(), "LINE-CHECK");
      submitUrgentExerciseStatement(
          line,
          new MessageBody.Answer(
              parseStatementId(check), Word.ROGER, Optional.empty(), Optional.empty()));
      assertThat(line.south().line().lastProven()).isNull();
      TwoNodes.assertSucceeded(
          line.north().submit(new MessageRequest.Answer(check, AnswerWord.ROGER, null)));

      TwoNodes.assertSucceeded(line.north().submit(new WatchRequest.Take("duty", "Anna")));
      Statement begin =
          submitExerciseStatement(
              line, Lane.ROUTINE, 0, null, new ChainBody.Begin(List.of(), Optional.empty()));
      Statement _ =
          submitExerciseStatement(
              line, Lane.ROUTINE, 1, begin.id(), new WatchBody.Take("duty", "Trainee"));
      for (LineApi each : List.of(line.north(), line.south())) {
        assertThat(each.watches().watch())
            .filteredOn(watch -> watch.party().equals(TwoNodes.NORTH))
            .extracting(MessagingViews.Watch::officer)
            .containsExactly("Anna");
      }
    }
  }

  @Test
  void nodesInDifferentModesReportEachOthersStatements() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.stop(TwoNodes.SOUTH);
      line.southMode = Mode.TEST;
      line.start(TwoNodes.SOUTH);
      TwoNodes.assertSucceeded(line.south().submit(new WatchRequest.Take("duty", "Trainee")));
      line.waitUntil(() -> hasWarning(line.north(), "other-mode-south"), "North notices the mode");
      String _ = sendMessage(line.south(), "STOP");
      String _ = sendMessage(line.north(), "DISTRESS");
      String code = "stop-in-other-mode-south";
      line.waitUntil(
          () ->
              hasWarning(line.north(), code)
                  && hasWarning(line.south(), "stop-in-other-mode-north"),
          "both nodes sound");
      TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.CloseWarning(code)));
      assertThat(hasWarning(line.north(), code)).isFalse();

      line.stop(TwoNodes.SOUTH);
      line.southMode = Mode.LIVE;
      line.start(TwoNodes.SOUTH);
      assertThat(hasWarning(line.south(), "stop-in-other-mode-north")).isFalse();
      line.waitUntil(
          () -> line.south().line().unacceptedAlarms() == 1, "the DISTRESS itself sounds");
    }
  }

  private static boolean hasWarning(LineApi api, String code) {
    return api.line().troubles().stream().anyMatch(each -> each.code().equals(code));
  }
}
