package hotline.casebook.cases;

import hotline.api.auth.Visitor;
import hotline.api.query.CallConnection;
import hotline.api.request.CallRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.CallViews;
import hotline.api.view.MessageAlarm;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

final class Case01NobodyTakesTheCall implements Scenario {
  /** The simulated officers have no voices, so each sends one second of encoded silence. */
  private static final byte[] SILENT_OPUS_PACKET = {(byte) 0xf8, (byte) 0xff, (byte) 0xfe};

  private static final Duration PACKET_DURATION = Duration.ofMillis(20);
  private static final int SPOKEN_PACKETS = 50;

  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "Nobody takes the call",
        """
        Deir ez-Zor, 2016: a caller waited 27 minutes for the named contact.
        """,
        List.of(
            "https://thehill.com/policy/defense/307841-us-military-says-september-strike-against-syrian-forces-due-to-human-errors",
            "globalsecurity.org, 2016-09-20"),
        """
        North sends STOP to South's named contact, who is away. Only South's duty officer is in
        the room. North then makes a voice call.
        """,
        """
        The order still has to reach the crews. At Deir ez-Zor the strikes ended within five
        minutes once the call was understood.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("North sends STOP to the post of South's liaison officer. The post is unattended.");
    run.injectFaultBeforeMessageTo(south);
    Duration sent = run.elapsedTime();
    List<String> liaison = List.of("south/" + DutyRoom.LIAISON_POST);
    String stop =
        north.submit(new MessageRequest.Stop(liaison, null, null, null, null, null, null, null));
    run.schedule(
        Duration.ofSeconds(31),
        () ->
            run.check(
                "After 30 s a person has the STOP, or North's screen says to call.",
                north.isAcknowledged(stop)
                    || north
                        .renderPageText("/")
                        .matches(".*STOP NOT (ACKNOWLEDGED|DELIVERED). Call South now.*")));
    if (run.isMessageDelayed()) {
      run.advanceTime(Duration.ofSeconds(1));
      run.check(
          "After 1 s North's screen says that the STOP is not delivered.",
          north.renderPageText("/").matches(".*STOP (NOT DELIVERED|not yet delivered).*"));
    }
    run.waitUntil(
        "the STOP sounded", () -> south.awaitMessage(stop).alarm() == MessageAlarm.UNACCEPTED);
    Duration toAlarm = run.elapsedSince(sent);
    if (!run.isMessageDelayed()) {
      run.check("The alarm sounds within 1 s.", toAlarm.toMillis() <= 1_000);
    }
    for (String post : List.of(DutyRoom.LIAISON_POST, DutyRoom.DUTY_POST)) {
      run.check(
          "The STOP is displayed on the screen of South's " + post + " post.",
          south.renderPageText("/", post, "en").contains("STOP from North"));
    }

    south.acknowledge(stop);
    run.waitUntil("North saw the acknowledgement", () -> north.isAcknowledged(stop));
    Duration toPerson = run.elapsedSince(sent);
    run.check(
        "North's screen names the duty officer, who acknowledged in place of the liaison officer.",
        north.renderPageText("/").contains("Acknowledged by " + DutyRoom.OFFICER_NAME));

    south.answer(stop, AnswerWord.WILCO);
    run.check("North has the answer WILCO.", north.awaitAnswer(stop).word() == AnswerWord.WILCO);
    run.waitUntil("31 s had passed", () -> run.elapsedSince(sent).toSeconds() > 31);
    talkOnACall(run);
    return ("Alarm on every post after %s; acknowledged by the duty officer after %s. A call rings"
            + " every post, and both parties hold the same recording.")
        .formatted(ScenarioRun.formatSeconds(toAlarm), ScenarioRun.formatSeconds(toPerson));
  }

  private static void talkOnACall(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("North's officer calls South to explain. The liaison officer is still away.");
    String call =
        north.submit(new CallRequest.RingParty("south", DutyRoom.DUTY_POST, DutyRoom.OFFICER_NAME));
    run.waitUntil("the call rang", () -> south.api().calls().call(call).isPresent());
    run.check(
        "The call is addressed to all of South's posts, not to a named contact.",
        south.awaitMessage(call).to().equals(List.of("south")));
    south.submit(new CallRequest.AnswerCall(call, DutyRoom.DUTY_POST, DutyRoom.OFFICER_NAME));
    run.check(
        "South's duty officer answers first, and so has the call.",
        !south
            .api()
            .submit(new CallRequest.AnswerCall(call, DutyRoom.LIAISON_POST, "liaison officer"))
            .done());
    run.waitUntil("North saw the answer", () -> viewOf(north, call).answeredBy() != null);
    try (CallConnection caller = join(north, call);
        CallConnection called = join(south, call)) {
      for (int packet = 0; packet < SPOKEN_PACKETS; packet++) {
        caller.send(packet, SILENT_OPUS_PACKET);
        called.send(packet, SILENT_OPUS_PACKET);
        run.advanceTime(PACKET_DURATION);
      }
    }
    boolean _ = north.api().submit(new CallRequest.HangUp(call)).done();
    run.waitUntil(
        "both recordings were finished",
        () -> run.rooms().stream().allMatch(room -> viewOf(room, call).recording() != null));
    // Each party's file is complete once the other party's end message has arrived.
    run.advanceTime(Duration.ofSeconds(2));
    run.check(
        "Both parties hold the same signed recording, with both officers on it.",
        Arrays.equals(proofOf(north, call), proofOf(south, call))
            && viewOf(north, call).participants().size() == 2);
  }

  private static CallViews.VoiceCall viewOf(DutyRoom room, String call) {
    return room.api().calls().call(call).orElseThrow();
  }

  private static CallConnection join(DutyRoom room, String call) {
    return room.api()
        .calls()
        .joinCall(
            call,
            new CallConnection.Joiner(
                Visitor.ANYBODY, "casebook", DutyRoom.DUTY_POST, DutyRoom.OFFICER_NAME, null));
  }

  private static byte[] proofOf(DutyRoom room, String call) {
    try {
      return room.api().calls().exportCallProof(call, Visitor.ANYBODY);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
