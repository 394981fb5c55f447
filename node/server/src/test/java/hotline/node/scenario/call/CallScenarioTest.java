package hotline.node.scenario.call;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.query.CallConnection;
import hotline.api.query.LineApi;
import hotline.api.request.CallRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.CallViews.CallLink;
import hotline.api.view.CallViews.CallPart;
import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.EndReason;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.Content;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.PartyState;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.record.merkle.Merkle;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests calls between two real nodes, together with messages, rights and incidents. */
@GateTest
class CallScenarioTest {
  private static final Visitor ANN = Visitor.of("Ann", Role.OFFICER, false);
  private static final Visitor BO = Visitor.of("Bo", Role.OFFICER, false);
  private static final int MINUTES_PER_YEAR = 366 * 24 * 60;

  private TwoNodes line;

  @BeforeEach
  void setUp(@TempDir Path folder) throws IOException {
    line = TwoNodes.forRunningTest(folder).start().agreeOnTerms();
  }

  @AfterEach
  void tearDown() throws IOException {
    line.close();
  }

  private static String submit(LineApi api, Request request) {
    return Objects.toString(assertSucceeded(api.submit(request)).id());
  }

  private static VoiceCall view(LineApi api, String id) {
    return api.calls().call(id).orElseThrow();
  }

  private static CallConnection join(LineApi api, String id, Visitor visitor) {
    return api.calls().joinCall(id, new CallConnection.Joiner(visitor, "a-page-id", "", "", null));
  }

  private String ring() {
    String id = submit(line.north(), new CallRequest.RingParty(SOUTH, "duty", "Ann"));
    // A call can be found among the messages an instant before it rings and can be answered.
    line.waitUntil(
        () -> line.south().calls().currentCalls().stream().anyMatch(each -> each.id().equals(id)),
        "the call rings");
    return id;
  }

  /** Answers the call as Bo, and sends one packet of speech from each officer. */
  private void answerAndSpeak(String id) {
    submit(line.south(), new CallRequest.AnswerCall(id, "duty", "Bo"));
    line.waitUntil(
        () -> view(line.north(), id).state() == CallState.CONNECTED, "the call is answered");
    join(line.north(), id, ANN).send(0, TestPage.speech(0));
    join(line.south(), id, BO).send(0, TestPage.speech(0));
  }

  private void hangUp(String id) {
    submit(line.north(), new CallRequest.HangUp(id));
    line.waitUntil(
        () ->
            view(line.north(), id).recording() != null
                && view(line.south(), id).recording() != null,
        "both recordings are finished");
  }

  @Test
  void callIsNeverAWarningAndItsSummaryCanBeDisputed() {
    String id = ring();
    assertNoAlarmAnywhere();
    answerAndSpeak(id);
    hangUp(id);
    String summary = submit(line.north(), new CallRequest.SummariseCall(id, "Hold at FL120."));
    line.waitUntil(() -> !line.south().calls().callSummaries(id).isEmpty(), "the summary arrives");
    submit(line.south(), new MessageRequest.Answer(summary, AnswerWord.NEGATIVE, "FL130."));
    line.waitUntil(
        () ->
            "NEGATIVE"
                .equals(line.north().calls().callSummaries(id).getFirst().delivery().answer()),
        "North sees the dispute");

    line.waitUntil(
        () ->
            line.north().messages().messages(9).stream().filter(m -> m.index() != null).count()
                == 4,
        "the ring, both ends and the summary are recorded");
    assertThat(line.north().messages().messages(9))
        .allMatch(each -> each.alarm() == MessageAlarm.NONE && each.understood().acceptBy() == null)
        .extracting(each -> each.understood().call())
        .containsExactlyInAnyOrder(
            new CallLink(id, CallPart.RING),
            new CallLink(id, CallPart.END),
            new CallLink(id, CallPart.END),
            new CallLink(id, CallPart.SUMMARY));
    line.waitUntil(
        () ->
            line.north().lineStatistics().statistics().answers().stream()
                .anyMatch(each -> each.kind().equals("QUERY")),
        "the statistics count the summary");
    line.advanceClockMinutes(2);
    assertNoAlarmAnywhere();
    assertThat(line.north().lineStatistics().statistics().answers())
        .extracting(each -> each.kind())
        .contains("QUERY")
        .doesNotContain("WARNING");
  }

  @Test
  void timelineOfABundleNamesACall() throws IOException {
    String id = ring();
    line.waitUntil(
        () -> line.north().messages().message(id).orElseThrow().index() != null,
        "the ring is recorded");
    String incident = openIncident(List.of(id));
    long size = line.north().line().record().size();
    line.waitUntil(
        () -> line.north().line().record().confirmedSize() >= size, "the incident is confirmed");
    assertThat(timelineOf(incident)).contains(id + ",north,CALL,").doesNotContain("WARNING");
  }

  private String timelineOf(String incident) throws IOException {
    byte[] bundle = line.north().bundles().exportIncident(incident).content().toByteArray();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bundle))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().endsWith("timeline.csv")) {
          return new String(zip.readAllBytes(), StandardCharsets.UTF_8);
        }
      }
    }
    throw new AssertionError("the bundle has no timeline");
  }

  /**
   * Opens an incident whose period lies two hours before the calls, and waits until it is recorded.
   * A request also succeeds if its statement is only queued.
   */
  private String openIncident(List<String> refers) {
    Instant from = line.clock.instant().minusSeconds(7_200).truncatedTo(ChronoUnit.SECONDS);
    String to = from.plusSeconds(60).toString();
    String id =
        submit(
            line.north(),
            new IncidentRequest.Open(
                "Near pass", from.toString(), to, null, null, null, "They came close.", refers));
    line.waitUntil(
        () -> line.north().incidents().incident(id).isPresent(), "the incident is recorded");
    return id;
  }

  private void assertNoAlarmAnywhere() {
    for (LineApi api : List.of(line.north(), line.south())) {
      assertThat(api.messages().alarms()).isEmpty();
      assertThat(api.messages().openMessages()).noneMatch(m -> m.kind() == MessageKind.WARNING);
      assertThat(api.line().unacceptedAlarms()).isZero();
      assertThat(api.line().troubles()).noneMatch(each -> each.code().startsWith("unheard"));
    }
  }

  @Test
  @RealTime
  void callPassesASuspensionWithoutTheHostAndItsStalledStreamDoesNotHoldUpAStop()
      throws IOException {
    submit(line.south(), new StatusRequest.State(PartyState.SUSPENDED, null, null, "Enough."));
    submit(line.north(), new RecordRequest.Sequencer(false));
    String id = ring();
    answerAndSpeak(id);

    CompletableFuture<Boolean> stalled = new CompletableFuture<>();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    line.interceptSouth(honest -> new StallingEndpoints(honest, stalled, released));
    try {
      line.waitUntil(stalled::isDone, "a batch of speech is stuck");
      String stop = submit(line.north(), MessageRequest.Send.toAll(MessageKind.STOP, null, null));
      line.waitUntil(
          () -> line.south().messages().alarms().stream().anyMatch(m -> m.id().equals(stop)),
          "the STOP sounds");
    } finally {
      released.complete(true);
    }

    line.stop(SOUTH);
    line.start(SOUTH);
    line.waitUntil(
        () -> view(line.north(), id).endReason() == EndReason.RESTARTED, "North learns of the end");
    assertThat(view(line.south(), id).endReason()).isEqualTo(EndReason.RESTARTED);
    assertThat(view(line.south(), id).recording()).isNotNull();
  }

  private record StallingEndpoints(
      PeerEndpoints honest, CompletableFuture<Boolean> stalled, CompletableFuture<Boolean> released)
      implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      if (call == Call.VOICE) {
        stalled.complete(true);
        boolean _ = released.join();
      }
      return honest.post(call, body);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return honest.serveFile(log, path);
    }
  }

  @Test
  void onlyEntitledUsersJoinAndListenAndEveryAccessIsAudited() throws IOException {
    String id = ring();
    answerAndSpeak(id);
    for (Role role : Role.values()) {
      Visitor visitor = Visitor.of("The " + role.displayName(), role, false);
      if (role == Role.SUPERVISOR || role == Role.INTERPRETER) {
        join(line.north(), id, visitor).close();
      } else {
        assertThatThrownBy(() -> join(line.north(), id, visitor)).hasMessageContaining("Only a");
      }
    }
    hangUp(id);
    assertThat(view(line.south(), id).participants())
        .extracting(CallParticipant::role)
        .containsExactly("officer", "supervisor", "interpreter", "officer");

    List<Visitor> allowed =
        List.of(
            ANN,
            Visitor.of("The interpreter", Role.INTERPRETER, false),
            Visitor.of("Sue", Role.SUPERVISOR, false),
            Visitor.of("Ivo", Role.INVESTIGATOR, false),
            Visitor.of("Wim", Role.WORKING_GROUP, false));
    // Bo was on the call for South, which gives North's user of the same name no right.
    List<Visitor> refused =
        List.of(
            BO,
            Visitor.of("Ann", Role.OFFICER, true),
            Visitor.of("Ada", Role.ADMINISTRATOR, false),
            Visitor.SCOPED_TOKEN);
    for (Visitor each : allowed) {
      assertThat(line.north().calls().exportCallAudio(id, null, each))
          .asString()
          .startsWith("OggS");
    }
    for (Visitor each : refused) {
      assertThatThrownBy(() -> line.north().calls().exportCallProof(id, each))
          .hasMessageContaining("may listen");
    }
    List<AuditLog.Event> events =
        AuditLog.of(Accounts.inDataFolder(line.dataFolder(NORTH))).readLatestEvents(99);
    assertThat(events).filteredOn(e -> e.what().equals("recording-played")).hasSize(allowed.size());
    assertThat(events)
        .filteredOn(e -> e.what().equals("recording-refused"))
        .hasSize(refused.size());
    assertThat(events.getFirst().detail()).isEqualTo("call " + id + " by Ann (officer)");
  }

  @Test
  void attachedRecordingIsSealedAndOutlivesTheRetentionOfTheTerms() throws IOException {
    String attached = ring();
    answerAndSpeak(attached);
    hangUp(attached);
    String other = ring();
    answerAndSpeak(other);
    hangUp(other);
    String incident = openIncident(List.of());
    String exhibit = submit(line.north(), new CallRequest.AttachCall(attached, incident));
    // A repeated request is recognised only once the first exhibit has been recorded.
    line.waitUntil(
        () ->
            line.north().incidents().incident(incident).orElseThrow().exhibits().stream()
                .anyMatch(each -> each.digest() != null),
        "the exhibit is recorded");
    submit(line.north(), new CallRequest.AttachCall(attached, incident));
    byte[] proof = line.north().calls().exportCallProof(attached, ANN);
    assertThat(line.north().incidents().incident(incident).orElseThrow().exhibits())
        .filteredOn(each -> each.digest() != null)
        .singleElement()
        .asString()
        .contains(Merkle.plain(proof).hex());
    assertThat(line.north().sealedFiles().sealedContent(exhibit).map(Content::toByteArray))
        .as("the audio is not among the files that every user may download")
        .isEmpty();

    line.stop(NORTH);
    line.advanceClockMinutes(MINUTES_PER_YEAR + 1);
    line.settleClock(NORTH);
    line.start(NORTH);
    // Without its recording, the call is found only in the ledger, which a background loop fills.
    line.waitUntil(
        () -> line.north().calls().call(other).filter(call -> call.recording() == null).isPresent(),
        "the other call is still known, and its recording has expired");
    assertThat(line.north().calls().exportCallProof(attached, ANN)).isEqualTo(proof);
  }
}
