package hotline.simulator;

import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.simulator.world.Fault;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Simulates a message flood. One party first sends a few messages, of which some remain unanswered,
 * some are answered and one is lifted. It then floods the other party with further messages. The
 * flood must not hide a message that still needs attention, nor make a handled message need
 * attention again, even after a restart.
 */
final class FloodIncident {
  /**
   * The number of messages in a small flood. It is chosen to overflow any short list of recent
   * messages that a node might use.
   */
  private static final int SMALL_FLOOD_SIZE = 40;

  /**
   * The number of long STOP messages in a flood of the urgent lane. Together they exceed the lane's
   * memory limit of 3 MiB, but not its rate limit.
   */
  private static final int URGENT_LANE_FLOOD_SIZE = 340;

  /**
   * The number of long text messages in a flood of the record. Together they exceed the 7 MiB that
   * the line's state allows for one party's messages.
   */
  private static final int RECORD_FLOOD_SIZE = 2_300;

  private static final String LONG_TEXT = "\u0436".repeat(1_000);
  private static final int MESSAGES_PER_BURST = 20;

  private final World world;
  private final ScriptRunner script;
  private final Seed.RandomStream random;
  private final Machine sender;
  private final Machine receiver;

  FloodIncident(World world, ScriptRunner script) {
    this.world = world;
    this.script = script;
    random = world.seed().stream("flood");
    sender = world.machinesByParty().getLast();
    receiver = world.machinesByParty().getFirst();
  }

  void run() {
    // A large flood takes seconds of real time, so only a quarter of the seeds send one.
    int floodSizeChoice = random.nextIntBelow(16);
    var _ = sendMessage(MessageKind.STOP, "nobody acknowledges this");
    var _ = sendMessage(MessageKind.QUERY, "nobody answers this");
    List<Optional<String>> idsToAnswer =
        List.of(
            sendMessage(MessageKind.STOP, "answered"), sendMessage(MessageKind.QUERY, "answered"));
    liftStopBeforeItArrives();
    idsToAnswer.forEach(each -> each.ifPresent(this::answerMessage));

    List<String> stopIds =
        floodSizeChoice < 3
            ? sendFlood(MessageKind.STOP, URGENT_LANE_FLOOD_SIZE, LONG_TEXT)
            : sendFlood(MessageKind.STOP, SMALL_FLOOD_SIZE, "flood");
    world.faultTally().recordFault(Fault.STOP_FLOOD);
    List<String> questionIds = sendFlood(MessageKind.QUERY, SMALL_FLOOD_SIZE, "flood");
    world.faultTally().recordFault(Fault.QUESTION_FLOOD);
    if (floodSizeChoice == 3) {
      var _ = sendFlood(MessageKind.TEXT, RECORD_FLOOD_SIZE, LONG_TEXT);
    }
    script.pauseSeconds(8);
    stopIds.stream()
        .filter(_ -> random.nextIntBelow(10) == 0)
        .forEach(stop -> script.submitRequest(sender, new MessageRequest.Lift(stop)));
    questionIds.stream().filter(_ -> random.nextIntBelow(10) == 0).forEach(this::answerMessage);
    script.pauseSeconds(8);
    world.machinesByParty().get(random.nextIntBelow(2)).cutPower();
  }

  /**
   * Sends a STOP and lifts it at once. The network holds the STOP back until the message that lifts
   * it has had time to enter the record.
   */
  private void liftStopBeforeItArrives() {
    String marker = "overtaken by its lifting";
    world.network().dropCallsContaining(marker);
    sendMessage(MessageKind.STOP, marker)
        .flatMap(stop -> script.submitRequest(sender, new MessageRequest.Lift(stop)))
        .ifPresent(_ -> world.faultTally().recordFault(Fault.LIFTING_OVERTAKES));
    script.pauseSeconds(3);
    world.network().stopDroppingCalls();
    script.pauseSeconds(3);
  }

  private List<String> sendFlood(MessageKind kind, int count, String text) {
    List<String> ids = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      sendMessage(kind, text).ifPresent(ids::add);
      if (i % MESSAGES_PER_BURST == 0) {
        script.pause(Duration.ofMillis(100));
      }
    }
    return ids;
  }

  private Optional<String> sendMessage(MessageKind kind, String text) {
    return script.submitRequest(sender, MessageRequest.Send.toAll(kind, text, "en"));
  }

  private void answerMessage(String messageId) {
    var _ =
        script.submitRequest(
            receiver, new MessageRequest.Answer(messageId, AnswerWord.ROGER, null));
  }
}
