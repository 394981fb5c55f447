package hotline.cli;

import hotline.cli.command.NodeOptions;
import hotline.node.api.RecordRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code hotline host …}: for the party that hosts. */
@Command(
    name = "host",
    description = "For the party that hosts the record.",
    subcommands = {HostCommand.SequencerCommand.class, MachineCommand.class})
final class HostCommand {

  /** The sequencer alone; the node goes on without it. */
  @Command(name = "sequencer", description = "The sequencer alone: the node goes on without it.")
  static final class SequencerCommand {
    @Command(
        footer = "hotline host sequencer start --data north",
        description = "Starts it: waiting statements enter the record.")
    int start(@Mixin NodeOptions node) {
      return node.say(new RecordRequest.Sequencer(true));
    }

    @Command(
        footer = "hotline host sequencer stop --data north",
        description = "Stops it: urgent messages still go directly, the rest waits.")
    int stop(@Mixin NodeOptions node) {
      return node.say(new RecordRequest.Sequencer(false));
    }
  }
}
