package hotline.cli.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.AnswerWord;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.UrgentProfile;
import hotline.cli.command.AtOption;
import hotline.cli.command.IdLookup;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline conflict} commands, for conflicts between this party's notices and those of
 * other parties.
 */
@Command(
    name = "conflict",
    description =
        "Lists and resolves conflicts between this party's notices and those of other parties.",
    subcommands = ResolveCommand.class)
public final class ConflictCommand {
  @Command(
      footer = "hotline conflict list --data south",
      description = "Lists conflicts, soonest first.")
  int list(
      @Mixin NodeOptions node,
      @Mixin AtOption at,
      @Option(names = "--all", description = "Include conflicts that have been cleared.")
          boolean all) {
    return node.queryAndPrint(
        line -> {
          List<FlightViews.Conflict> conflicts = at.selectView(line).conflicts().conflicts(all);
          if (conflicts.stream().anyMatch(each -> each.certainty() != Certainty.EXACT)) {
            printRunningTasks(node, line);
          }
          UrgentProfile profile = conflicts.isEmpty() ? line.line().urgentProfile() : null;
          if (profile != null) {
            node.printUnlessJson(output -> output.printLine(profile.sentence().toString()));
          }
          return conflicts;
        },
        ConflictCommand::printConflicts);
  }

  /** Explains why conflicts are not exact yet, if the node is still at work. */
  private static void printRunningTasks(NodeOptions node, LineApi line) {
    line.progress().runningTasks().forEach(task -> node.printProgress(task.summary().toString()));
  }

  @Command(
      footer = "hotline conflict answer --data south C-GR7SJ-E37R3 unable \"Fuel.\"",
      description = {
        "Answers the other party's CONFLICT message.",
        "The answer wilco promises an amendment. To send both together, use --answers with \"notice"
            + " shift\" or \"notice amend\"."
      })
  int answer(
      @Mixin NodeOptions node,
      @Mixin VersionOption version,
      @Parameters(paramLabel = "CONFLICT", description = "The conflict's name or reference.")
          String reference,
      @Parameters(paramLabel = "WORD", description = "The answer: wilco, unable or standby.")
          String word,
      @Parameters(paramLabel = "TEXT", arity = "0..1") @Nullable String text) {
    return node.submit(line ->
        new MessageRequest.Answer(
            conflictMessageId(line, reference),
            RequestEnumParser.parse(AnswerWord.class, word),
            text,
            version.expectedVersion));
  }

  @Command(
      footer = "hotline conflict lock --data south --level N-E37R3",
      description =
          "Locks the level, the time or the stays of one of this party's flights, so that no planned move"
              + " changes it.")
  int lock(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Option(names = "--level", description = "Lock the level.") boolean level,
      @Option(names = "--time", description = "Lock the time.") boolean time,
      @Option(names = "--stays", description = "Lock the places of the stays.") boolean stays) {
    if (!level && !time && !stays) {
      throw node.usageError("Give --level, --time, --stays or several of them.");
    }
    return node.submit(line ->
        new PlanRequest.Lock(
            NoticeCommand.findNotice(line, reference).entity(),
            level ? true : null,
            time ? true : null,
            stays ? true : null));
  }

  @Command(
      footer = "hotline conflict unlock --data south N-E37R3",
      description = "Removes the locks from one of this party's flights.")
  int unlock(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference) {
    return node.submit(line ->
        new PlanRequest.Lock(
            NoticeCommand.findNotice(line, reference).entity(), false, false, false));
  }

  @Command(
      footer = "hotline conflict locks --data south",
      description = "Lists this party's flights that have a lock.")
  int locks(@Mixin NodeOptions node) {
    return node.queryAndPrint(api -> api.planner().locks(), PlanPrinter::printLocks);
  }

  /** Returns the id of the CONFLICT message that this party can answer for a conflict. */
  private static String conflictMessageId(LineApi line, String reference) {
    FlightViews.Conflict conflict = findConflict(line.conflicts().conflicts(true), reference);
    String message = conflict.conflictMessageIdForThisParty();
    if (message == null) {
      throw new RefusedException(
          RefusalCodes.NO_CALL,
          "No CONFLICT message has been sent for "
              + reference
              + " yet, so there is nothing to answer.");
    }
    return message;
  }

  /** Returns the conflict with this name or reference. A name that several share is refused. */
  private static FlightViews.Conflict findConflict(
      List<FlightViews.Conflict> conflicts, String typed) {
    List<String> named =
        conflicts.stream()
            .filter(each -> each.name().equalsIgnoreCase(typed))
            .map(FlightViews.Conflict::reference)
            .toList();
    if (named.size() > 1) {
      throw new RefusedException(
          RefusalCodes.AMBIGUOUS,
          "More than one conflict is named %s. Give the reference instead: %s."
              .formatted(typed, String.join(", ", named)));
    }
    return IdLookup.find(
        conflicts, each -> Map.entry(each.reference(), each.name()), typed, "conflict");
  }

  private static void printConflicts(Output output, List<FlightViews.Conflict> conflicts) {
    output.printTable(buildTable(conflicts), "No conflicts.");
  }

  static Table buildTable(List<FlightViews.Conflict> conflicts) {
    Table table =
        new Table(
            "CONFLICT",
            "OURS",
            "THEIRS",
            "STATE",
            "FROM",
            "TO",
            "CLOSEST",
            "APART",
            "MINIMA",
            "WHERE",
            "TO MOVE",
            "NAME");
    Instant now = Instant.now();
    for (FlightViews.Conflict conflict : conflicts) {
      table.addRow(
          conflict.reference(),
          conflict.ownReference(),
          conflict.otherReference() + " (" + conflict.otherParty() + ")",
          QuantityText.toLowerCaseWords(conflict.state())
              + (conflict.arranged()
                  ? ", arranged"
                  : conflict.unresolvable() ? ", unresolvable" : "")
              + (conflict.offersMoveToThisParty() ? ", ours to try" : "")
              + (conflict.marginsOnly() ? ", margins only" : "")
              + (conflict.certainty() == Certainty.EXACT ? "" : ", possible"),
          QuantityText.formatTime(conflict.overlapStart(), now),
          QuantityText.formatTime(conflict.overlapEnd(), now),
          QuantityText.formatTime(conflict.closestAt(), now),
          formatSeparation(conflict),
          conflict.minima() == null
              ? QuantityText.MISSING_VALUE
              : conflict.minima().text().toString(),
          conflict.place() == null
              ? QuantityText.MISSING_VALUE
              : conflict.place().text().toString(),
          conflict.toMove(),
          conflict.name());
    }
    return table;
  }

  private static String formatSeparation(FlightViews.Conflict conflict) {
    return conflict.horizontalMm() == null
        ? "not known"
        : QuantityText.formatNauticalMiles(conflict.horizontalMm())
            + ", "
            + QuantityText.formatFeet(conflict.verticalFeet());
  }
}
