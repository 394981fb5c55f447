package hotline.node.scenario;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.order.GroupAdmin;
import hotline.node.site.ListenAddress;
import hotline.node.tls.MachineTls;
import hotline.node.wiring.HostMachine;
import hotline.node.wiring.Node;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs one machine of a host in a child process: either the desk machine, which serves the
 * officers, or one that only orders statements. The process executes commands from standard input,
 * and exits when the input is closed.
 */
final class MachineProcess {
  private MachineProcess() {}

  /** Runs the machine. The only argument is the data folder. */
  public static void main(String[] arguments) throws Exception {
    Path data = Path.of(arguments[0]);
    NodeConfig config = NodeConfigFile.readFrom(data).toNodeConfig(data);
    if (HostGroup.OFFICERS_MACHINE.equals(config.node())) {
      try (Node officersNode = Node.start(config)) {
        System.out.println("READY");
        executeCommands(config, officersNode);
      }
    } else {
      try (HostMachine _ = HostMachine.start(config)) {
        System.out.println("READY");
        executeCommands(config, null);
      }
    }
    System.exit(0);
  }

  private static void executeCommands(NodeConfig config, @Nullable Node officersNode)
      throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    for (String text = in.readLine(); text != null; text = in.readLine()) {
      String[] tokens = text.split(" ", -1);
      System.out.println(
          officersNode == null
              ? executeGroupCommand(config, tokens)
              : executeOnOfficersMachine(officersNode, config, tokens));
    }
  }

  /**
   * Executes a command on the desk machine, which serves the officers. Besides the commands that
   * change the host group, it supports {@code stop} to send a STOP and {@code sees} to look up a
   * message.
   */
  private static String executeOnOfficersMachine(
      Node officersNode, NodeConfig config, String[] tokens) {
    return switch (tokens[0]) {
      case "stop" ->
          "DONE "
              + officersNode
                  .api()
                  .submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null))
                  .id();
      case "sees" -> "DONE " + officersNode.api().messages().message(tokens[1]).isPresent();
      default -> executeGroupCommand(config, tokens);
    };
  }

  private static String executeGroupCommand(NodeConfig config, String[] tokens) {
    try {
      GroupAdmin group =
          new GroupAdmin(
              Objects.requireNonNull(config.tls().machines()).listen(),
              MachineTls.forAdministration(
                  config.data(), config.party(), InstantSource.system(), new SecureRandom()));
      return switch (tokens[0]) {
        case "add" -> "DONE " + group.addMachine(ListenAddress.parse("add", tokens[1])).id();
        case "replace" ->
            "DONE "
                + group.replaceMachine(tokens[1], ListenAddress.parse("replace", tokens[2])).id();
        case "remove" -> {
          group.removeMachine(tokens[1]);
          yield "DONE " + tokens[1];
        }
        default -> "no such command";
      };
    } catch (IOException e) {
      return "REFUSED " + e.getMessage();
    }
  }
}
