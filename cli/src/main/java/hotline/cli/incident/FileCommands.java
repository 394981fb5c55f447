package hotline.cli.incident;

import hotline.cli.command.ItemIds;
import hotline.cli.command.NodeOptions;
import hotline.cli.command.RefersOption;
import hotline.node.api.FileRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that incidents and cases of the working group share. */
abstract class FileCommands {
  /** How an incident or a case is named, for help texts. */
  static final String WHICH = "Its reference or id.";

  @Command(
      description = "Proposes a fact for all parties to sign; that signs it.",
      footer = "${PARENT-COMMAND-FULL-NAME} fact --data north --refers 47 FILE \"Both flew.\"")
  int fact(
      @Mixin NodeOptions node,
      @Mixin RefersOption refers,
      @Parameters(paramLabel = "FILE", description = WHICH) String file,
      @Parameters(paramLabel = "WORDS") String words) {
    return node.say(line -> new FileRequest.Fact(file, words, refers.ids(line)));
  }

  @Command(
      description = "Says what a party is to do by when.",
      footer = {
        "${PARENT-COMMAND-FULL-NAME} due --data north --by 2026-12-01T12:00Z FILE south",
        "\"Hand over the radar log.\""
      })
  int due(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "FILE", description = WHICH) String file,
      @Parameters(paramLabel = "PARTY") String party,
      @Parameters(paramLabel = "WORDS") String words,
      @Option(names = "--by", required = true, paramLabel = "TIME") String by) {
    return node.say(new FileRequest.Due(file, party, words, by));
  }

  @Command(
      description = {
        "Signs a fact, a finding, a proposal or minutes.",
        "Its author has signed it already."
      },
      footer = "${PARENT-COMMAND-FULL-NAME} sign --data south 52")
  int sign(
      @Mixin NodeOptions node,
      @Mixin Seat seat,
      @Parameters(paramLabel = "ITEM", description = ItemIds.HOW) String item,
      @Option(
              names = "--dissent",
              paramLabel = "TEXT",
              description = "This party's dissent; for findings.")
          @Nullable String dissent) {
    return node.say(line -> new FileRequest.Agree(ItemIds.id(line, item), dissent, seat.name));
  }

  @Command(
      description = "Vetoes a fact, a proposal or minutes: it is ended, and stays to be seen.",
      footer = {
        "${PARENT-COMMAND-FULL-NAME} veto --data south 52",
        "--scope \"the heights\" --reason \"Not below FL300.\""
      })
  int veto(
      @Mixin NodeOptions node,
      @Mixin Seat seat,
      @Parameters(paramLabel = "ITEM", description = ItemIds.HOW) String item,
      @Option(
              names = "--scope",
              required = true,
              paramLabel = "TEXT",
              description = "The part of it that this is about.")
          String scope,
      @Option(names = "--reason", required = true, paramLabel = "TEXT") String reason) {
    return node.say(line -> new FileRequest.Veto(ItemIds.id(line, item), scope, reason, seat.name));
  }

  @Command(
      description = "Retracts an own item that not all parties have signed.",
      footer = "${PARENT-COMMAND-FULL-NAME} retract --data north 52 --reason \"Worded anew.\"")
  int retract(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "ITEM", description = ItemIds.HOW) String item,
      @Option(names = "--reason", required = true, paramLabel = "TEXT") String reason) {
    return node.say(line -> new FileRequest.Retract(ItemIds.id(line, item), reason));
  }

  @Command(
      description = "Says that something due of this party is done.",
      footer = "${PARENT-COMMAND-FULL-NAME} done --data south 60 \"Sent by courier.\"")
  int done(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "DUE", description = ItemIds.HOW) String due,
      @Parameters(paramLabel = "WORDS") String words) {
    return node.say(line -> new FileRequest.Done(ItemIds.id(line, due), words));
  }

  @Command(
      description = {
        "Says that a file is closed for this party.",
        "It is closed when all have said so and nothing was said in it since."
      },
      footer = "${PARENT-COMMAND-FULL-NAME} close --data south FILE \"Done.\"")
  int close(
      @Mixin NodeOptions node,
      @Mixin Seat seat,
      @Parameters(paramLabel = "FILE", description = WHICH) String file,
      @Parameters(paramLabel = "WORDS") String words) {
    return node.say(new FileRequest.Close(file, words, seat.name));
  }

  @Command(
      description = "Opens a closed file again; any party can.",
      footer = "${PARENT-COMMAND-FULL-NAME} reopen --data south FILE \"There is a new recording.\"")
  int reopen(
      @Mixin NodeOptions node,
      @Mixin Seat seat,
      @Parameters(paramLabel = "FILE", description = WHICH) String file,
      @Parameters(paramLabel = "WORDS") String words) {
    return node.say(new FileRequest.Reopen(file, words, seat.name));
  }

  /** From which seat something is signed; a case asks for one, an incident does not. */
  static final class Seat {
    @Option(
        names = "--seat",
        paramLabel = "NAME",
        description = "The seat in the working group; in a case only.")
    private @Nullable String name;
  }
}
