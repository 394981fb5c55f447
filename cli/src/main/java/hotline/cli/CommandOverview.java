package hotline.cli;

import java.util.HashMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the commands in {@code hotline --help} under headings, with one short line for each. */
final class CommandOverview {
  private static final String GROUPS =
      """

      Try it:
        demo         Shows a line between two parties, in two minutes.
        trial        Runs a node on your own feed or recording.
        replay       Reports what would have sounded in a recording.
        casebook     Replays historic failures of real hotlines.
        drill        Lets you take the officer's part in such a case.

      Set up a line:
        setup        Sets up this party, and connects it to the others.
        party        Exports and adds party files.
        line         Founds, joins or shows a line.
        terms        Proposes and signs the terms.
        rules        Shows and changes the version of the rules.
        key          Creates, enrols and revokes keys.
        officer      Manages user accounts.
        token        Manages API tokens.

      Run a node:
        up           Runs this party's node.
        page         Prints a one-time link to its pages.
        check        Diagnoses its settings, folder and machine.
        health       Lists its health checks.
        backup       Writes a verified backup.
        restore      Restores a backup into a new folder.
        feed         Lists, starts and stops traffic feeds.
        connector    Lists and tests pagers and other connectors.
        layer        Publishes map layers as KML and GeoJSON.
        host         Controls the machines that host the record.
        witness      Runs a witness, which cosigns checkpoints.

      Keep the watch:
        stop         Sends STOP to every other party at once.
        keep-out     Asks the other parties to keep out of an area.
        message      Sends, acknowledges and answers messages.
        call         Rings, answers and exports voice calls.
        watch        Takes or hands over the watch.
        status       Shows, suspends or restores the line.
        notice       Declares and changes flights.
        conflict     Lists and resolves conflicts between flights.
        arrangement  Agrees with another party how two flights pass.
        point        Manages this party's own named points.
        report       Shows or saves the report of a day.
        stick        Carries statements on a removable medium.

      Follow live traffic:
        alert        Lists aircraft that are, or will be, too close.
        proximity    Lists aircraft that enter declared airspace.
        boundary     Lists the crossings of agreed lines.
        aircraft     Lists and releases this party's aircraft.
        conformance  Shows whether they fly as declared.
        positions    Controls the sharing of positions.
        encounter    Lists and exports the log of encounters.

      Investigate:
        incident     Manages incidents and their evidence.
        breach       Manages claims that a party broke the terms.
        group        Manages the working group's cases.
        third-party  Relays messages to organisations outside the line.
        record       Shows, verifies and exports the record.
        proof        Verifies proofs and bundles offline.

      Analyse and test:
        decode       Converts a recorded feed into a table.
        separation   Evaluates a table of encounters.
        simulate     Simulates lines whose machines and networks fail.
        test-peer    Tests another implementation of the urgent profile.
      """;

  private CommandOverview() {}

  /** Replaces the list in the help of the top-level command, but not in that of its subcommands. */
  static void install(CommandLine line) {
    var usage = line.getCommandSpec().usageMessage();
    var sections = new HashMap<>(usage.sectionMap());
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> GROUPS);
    usage.sectionMap(sections);
  }
}
