package hotline.cli;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.command.ServerOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.setup.PartyFolder;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.TlsConfig;
import hotline.node.order.GroupAdmin;
import hotline.node.setup.MachineFolder;
import hotline.node.site.ListenAddress;
import hotline.node.store.StoredFiles;
import hotline.node.tls.MachineTls;
import hotline.node.wiring.HostMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline host machine} commands, which manage a host that consists of several machines.
 */
@Command(
    name = "machine",
    description = {
      "Manages a host of several machines, which survives the failure of any one of them.",
      "Adding or removing a machine requires the TLS certificate authority in the data folder."
    })
final class MachineCommand {
  /** The logger of Ratis's gRPC library. A logger keeps its level only while it is referenced. */
  private static final Logger GRPC_LOGGER = Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

  /** The option that selects which machine of the group to contact. */
  static final class ContactOption {
    @Option(
        names = "--at",
        paramLabel = "HOST:PORT",
        description =
            "Another machine of the group to contact, if the machine of DIR is not running.")
    private @Nullable String contactAddress;

    private GroupAdmin openGroupAdmin(NodeOptions node) throws IOException {
      Path data = node.dataFolder();
      NodeConfig config = readConfig(data);
      TlsConfig.HostGroupSettings machines = config.tls().machines();
      ListenAddress contact =
          contactAddress != null
              ? parseAddress(node, "--at", contactAddress)
              : machines == null ? null : machines.listen();
      if (contact == null) {
        throw new IOException(
            "hotline.toml has no machine-listen setting, so this host is a single machine.");
      }
      return new GroupAdmin(
          contact,
          MachineTls.forAdministration(
              data, config.party(), InstantSource.system(), new SecureRandom()));
    }
  }

  private static NodeConfig readConfig(Path data) throws IOException {
    try {
      return NodeConfigFile.readFrom(data).toNodeConfig(data);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private interface GroupOperation<T> {
    T run(GroupAdmin group) throws IOException;
  }

  private static <T> T runOnGroup(
      NodeOptions node, ContactOption contact, GroupOperation<T> operation) {
    // gRPC would print a stack trace for each attempt to resolve an unknown host name.
    GRPC_LOGGER.setLevel(Level.SEVERE);
    try {
      return operation.run(contact.openGroupAdmin(node));
    } catch (IllegalArgumentException e) {
      throw node.usageError(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.MACHINES, StoredFiles.describeFileError(e));
    }
  }

  @Command(
      footer = {
        "hotline host machine prepare b --data north --peer-listen 192.0.2.17:8501",
        "--machine-listen 192.0.2.17:8601 --out north-b"
      },
      description = {
        "Creates the data folder for another machine of the host.",
        "The folder contains the keys of both logs and the TLS certificate authority, but no key"
            + " for signing statements."
      })
  int prepare(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", description = "The name of the new machine, such as b or c.")
          String name,
      @Option(
              names = "--peer-listen",
              required = true,
              paramLabel = "HOST:PORT",
              description =
                  "The address at which the new machine listens for other parties' nodes.")
          String peerListen,
      @Option(
              names = "--machine-listen",
              required = true,
              paramLabel = "HOST:PORT",
              description =
                  "The address at which the new machine listens for the host's other machines.")
          String machineListen,
      @Option(names = "--out", required = true, paramLabel = "DIR") Path out) {
    Path data = node.dataFolder();
    try {
      PartyFolder partyFolder = PartyFolder.open(readConfig(data));
      MachineFolder.create(
          partyFolder.settings(),
          partyFolder.export(List.of()).file(),
          out,
          name,
          peerListen,
          machineListen);
    } catch (IllegalArgumentException e) {
      throw node.usageError(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.MACHINES, StoredFiles.describeFileError(e));
    }
    node.output().printLine("made " + out);
    node.output()
        .printLine(
            "Copy this folder only to its machine: it contains the private keys of the logs.",
            Tone.CARE);
    return ExitCode.SUCCESS;
  }

  @Command(
      footer = "hotline host machine up --data north-b",
      description =
          "Runs a machine that serves no officers, until it is stopped. It waits to be added to the"
              + " group.")
  int up(@Mixin NodeOptions node, @Mixin ServerOptions stay) {
    try {
      stay.run(() ->
          new ServerOptions.RunningServer(
              HostMachine.start(readConfig(node.dataFolder())),
              () -> node.output().printLine(UpCommand.READY_LINE_PREFIX + "machine")));
      return ExitCode.SUCCESS;
    } catch (IOException e) {
      throw new FileException(e);
    }
  }

  @Command(
      footer = "hotline host machine list --data north",
      description = "Lists the host's machines and shows which one is the leader.")
  int list(@Mixin NodeOptions node, @Mixin ContactOption contact) {
    node.print(runOnGroup(node, contact, GroupAdmin::listMachines), MachineCommand::printMachines);
    return ExitCode.SUCCESS;
  }

  @Command(
      footer = "hotline host machine add 192.0.2.17:8601 --data north",
      description =
          "Adds a machine that is running and waiting. It becomes a full member once it has caught"
              + " up.")
  int add(
      @Mixin NodeOptions node,
      @Mixin ContactOption contact,
      @Parameters(paramLabel = "HOST:PORT") String machine) {
    ListenAddress added = parseAddress(node, "machine", machine);
    return printAddedMachine(
        node, runOnGroup(node, contact, group -> group.addMachine(added)), "added");
  }

  @Command(
      footer = "hotline host machine remove b-1f0c3a77 --data north",
      description = "Removes a machine from the host, whether or not it is running.")
  int remove(
      @Mixin NodeOptions node,
      @Mixin ContactOption contact,
      @Parameters(
              paramLabel = "ID",
              description = "The machine's id, as shown by host machine list.")
          String id) {
    String removed =
        runOnGroup(
            node,
            contact,
            group -> {
              group.removeMachine(id);
              return id;
            });
    node.print(new GroupChange("removed", removed), MachineCommand::printGroupChange);
    return ExitCode.SUCCESS;
  }

  @Command(
      footer = "hotline host machine replace b-1f0c3a77 192.0.2.18:8601 --data north",
      description = "Replaces a lost machine with one that is running and waiting.")
  int replace(
      @Mixin NodeOptions node,
      @Mixin ContactOption contact,
      @Parameters(
              paramLabel = "ID",
              description = "The id of the lost machine, as shown by host machine list.")
          String id,
      @Parameters(paramLabel = "HOST:PORT") String machine) {
    ListenAddress added = parseAddress(node, "machine", machine);
    return printAddedMachine(
        node, runOnGroup(node, contact, group -> group.replaceMachine(id, added)), "added");
  }

  private static ListenAddress parseAddress(NodeOptions node, String argumentName, String text) {
    ListenAddress address;
    try {
      address = ListenAddress.parse(argumentName, text);
    } catch (IllegalArgumentException e) {
      throw node.usageError(String.valueOf(e.getMessage()));
    }
    if (address.host().isEmpty() || address.port() == 0) {
      throw node.usageError(
          "%s: expected the host:port of the machine's machine-listen setting, but found: %s"
              .formatted(argumentName, text));
    }
    return address;
  }

  private static int printAddedMachine(
      NodeOptions node, GroupAdmin.Machine machine, String action) {
    node.print(new GroupChange(action, machine.id()), MachineCommand::printGroupChange);
    return ExitCode.SUCCESS;
  }

  /** The JSON output of a command that changes the group. */
  record GroupChange(String what, String machine) {}

  private static void printGroupChange(Output output, GroupChange change) {
    output.printLine(change.what() + " " + change.machine());
  }

  private static void printMachines(Output output, List<GroupAdmin.Machine> machines) {
    if (machines.isEmpty()) {
      output.printLine("This machine is waiting to be added to a group.");
    }
    for (GroupAdmin.Machine each : machines) {
      output.printLine(
          each.id()
              + " at "
              + each.address()
              + (each.leads() ? ", leads" : "")
              + (each.committed() < 0 ? "" : ", at " + each.committed()));
    }
  }
}
