package hotline.node.scenario;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.wiring.Node;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A host that runs in a child process and executes commands from standard input, one per line.
 *
 * <ul>
 *   <li>{@code TEXT}, {@code STOP} and {@code NOTICE} submit a request of that kind.
 *   <li>{@code ENTRY} submits a statement through the peer API.
 *   <li>{@code HEAR} delivers a STOP from South.
 *   <li>{@code TROUBLES} lists the node's warnings.
 * </ul>
 *
 * <p>A submission is answered with {@code ACK id}, with {@code SENT id} if it was sent but is not
 * durable, or with {@code NO code message}. The last line of every response is {@code END}.
 */
public final class FullDiskHost {
  private final Node node;
  private final PartyKeys hostKeys;
  private final LineId lineId;
  private final Chain hostChain = KillableHost.newNorthRootKeyChain(new SecureRandom());
  private long nextSequence;
  private @Nullable StatementId previousStatementId;
  private final PartyKeys southKeys;
  private final Chain southUrgentChain =
      new Chain("south", "a", new Incarnation(1, System.nanoTime()), Lane.URGENT);
  private long nextStopSequence;

  private FullDiskHost(Path dataFolder, Path southDataFolder, Node node) throws IOException {
    southKeys = PartyKeys.openOrGenerate(southDataFolder.resolve("keys"), new SecureRandom());
    this.node = node;
    hostKeys = PartyKeys.openOrGenerate(dataFolder.resolve("keys"), new SecureRandom());
    lineId = new LineFolder(dataFolder).readGenesis().orElseThrow().lineId();
  }

  /**
   * Runs the host. The first argument is the host's data folder. The second is South's data folder,
   * from which South's keys are read.
   */
  public static void main(String[] arguments) throws IOException {
    Path dataFolder = Path.of(arguments[0]);
    try (Node node = KillableHost.start(dataFolder);
        BufferedReader in =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      FullDiskHost host = new FullDiskHost(dataFolder, Path.of(arguments[1]), node);
      System.out.println("END");
      for (String command = in.readLine(); command != null; command = in.readLine()) {
        host.execute(command);
        System.out.println("END");
      }
    }
  }

  private void execute(String command) {
    switch (command) {
      case "TEXT", "STOP" -> printReply(node.api().submit(messageRequest(command)));
      case "NOTICE" -> printReply(node.api().submit(noticeRequest()));
      case "ENTRY" -> submitThroughPeerApi();
      case "HEAR" -> deliverStopFromSouth();
      case "TROUBLES" -> {
        for (Views.Trouble each : node.api().line().troubles()) {
          System.out.println(each.code() + " " + each.sentence());
        }
      }
      default -> throw new IllegalArgumentException(command);
    }
  }

  private void submitThroughPeerApi() {
    Statement next =
        KillableHost.signFillerStatement(
            hostKeys, lineId, hostChain, nextSequence, previousStatementId);
    PeerEndpoints.PeerReply reply = node.peers().post(PeerEndpoints.Call.STATEMENTS, next.bytes());
    if (reply.status() == 200) {
      nextSequence++;
      previousStatementId = next.id();
      System.out.println("ACK " + next.id());
    } else {
      System.out.println("NO " + PeerProblems.code(reply) + " " + PeerProblems.detail(reply));
    }
  }

  /**
   * Delivers South's next STOP twice, as a retrying node would. Prints the HTTP status of both
   * deliveries, the state of the STOP's alarm and the error code of the first delivery.
   */
  private void deliverStopFromSouth() {
    Header header =
        new Header(
            lineId,
            southUrgentChain,
            nextStopSequence++,
            null,
            null,
            null,
            Mode.LIVE,
            Kind.STOP.code(),
            ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
    MessageBody.Message body = MessageBody.Message.withoutContent(Kind.STOP);
    Statement stop = Statements.sign(southKeys.node(), header, body.content());
    PeerEndpoints.PeerReply reply = node.peers().post(PeerEndpoints.Call.URGENT, stop.bytes());
    PeerEndpoints.PeerReply secondReply =
        node.peers().post(PeerEndpoints.Call.URGENT, stop.bytes());
    String alarm =
        node.api()
            .messages()
            .message(stop.id().toString())
            .map(it -> it.alarm().name())
            .orElse("MISSED");
    System.out.println(
        reply.status() + " " + secondReply.status() + " " + alarm + " " + PeerProblems.code(reply));
  }

  private static void printReply(Reply reply) {
    if (reply.done()) {
      System.out.println((reply.notKept() ? "SENT " : "ACK ") + reply.id());
    } else {
      System.out.println("NO " + reply.code() + " " + reply.sentence());
    }
  }

  private static MessageRequest.Send messageRequest(String kind) {
    String text = kind.equals("TEXT") ? "how do you read" : null;
    String language = text == null ? null : "en";
    return MessageRequest.Send.toAll(
        RequestEnumParser.parse(MessageKind.class, kind), text, language);
  }

  private static NoticeRequest.Declare noticeRequest() {
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(3_600);
    return NoticeRequest.Declare.builder("transit")
        .label("TEST01")
        .volumes(
            List.of(
                new NoticeRequest.Volume(
                    List.of("47.0 N 8.0 E"),
                    "5 NM",
                    "10000 ft STD",
                    "12000 ft STD",
                    start.toString(),
                    start.plusSeconds(600).toString(),
                    null)))
        .build();
  }
}
