package hotline.cli.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.FlightCheck;
import hotline.api.query.LineApi;
import hotline.api.query.LineView;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.DisputeGround;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.cli.command.AtOption;
import hotline.cli.command.ExitCode;
import hotline.cli.command.IdLookup;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline notice} commands, which declare and manage planned flights. */
@Command(
    name = "notice",
    addMethodSubcommands = false,
    description = "Manages notices, which declare what will fly, where, how high and when.")
public final class NoticeCommand extends TakeOffCommands {
  @Command(
      footer = "hotline notice list --data north",
      description = "Lists the notices of all parties, soonest first.")
  int list(
      @Mixin NodeOptions node,
      @Mixin AtOption at,
      @Option(names = "--all", description = "Include notices that have ended.") boolean all) {
    return node.queryAndPrint(
        line -> at.selectView(line).notices().notices(all), NoticeCommand::printNotices);
  }

  private static void printNotices(Output output, List<FlightViews.Notice> notices) {
    output.printTable(buildTable(notices), "No notices.");
  }

  private static Table buildTable(List<FlightViews.Notice> notices) {
    Table table =
        new Table(
            "NOTICE", "PARTY", "STATE", "CATEGORY", "FROM", "TO", "BAND", "CONFLICTS", "NOTE");
    Instant now = Instant.now();
    for (FlightViews.Notice notice : notices) {
      table.addRow(
          notice.reference() + " v" + notice.version(),
          notice.party(),
          QuantityText.toLowerCaseWords(notice.state()),
          notice.category(),
          QuantityText.formatTime(notice.start(), now),
          QuantityText.formatTime(notice.end(), now),
          notice.band().text(),
          QuantityText.formatCount(notice.conflicts()),
          formatNotes(notice));
    }
    return table;
  }

  private static String formatNotes(FlightViews.Notice notice) {
    List<String> notes = new ArrayList<>();
    if (notice.seen() != null) {
      notes.add("is at " + notice.seen().words());
    }
    if (notice.label() != null && !notice.label().isEmpty()) {
      notes.add(notice.label());
    }
    if (notice.broad() != null) {
      notes.add(notice.broad().privateVolumes().isEmpty() ? "broad, route lost" : "broad");
    }
    notice.covered().stream()
        .filter(each -> !each.covered())
        .forEach(each -> notes.add(each.why().toString()));
    notice.disputes().forEach(each -> notes.add("disputed by " + each.party()));
    notes.addAll(notice.late() ? List.of("late") : List.of());
    return String.join("; ", notes);
  }

  @Command(
      footer = "hotline notice show --data south N-E37R3",
      description = "Shows one notice, with the volumes that this node is allowed to know.")
  int show(
      @Mixin NodeOptions node,
      @Mixin AtOption at,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference) {
    return node.queryAndPrint(
        line -> findNotice(at.selectView(line), reference), NoticeCommand::printNoticeDetails);
  }

  private static void printNoticeDetails(Output output, FlightViews.Notice notice) {
    output.printTable(buildTable(List.of(notice)), "");
    output.printLine("id      " + notice.entity());
    output.printLine("record  " + QuantityText.formatCount(notice.cellTokens().size(), "cell"));
    if (!notice.release().isEmpty()) {
      output.printLine("release to " + QuantityText.formatList(notice.release()));
    }
    Instant now = Instant.now();
    printVolumes(output, "volume  ", notice.volumes(), now);
    if (notice.broad() != null) {
      output.printLine("broad   " + notice.broad().words());
      output.printLine("squares " + String.join(" ", notice.broad().squares()));
      printVolumes(output, "private ", notice.broad().privateVolumes(), now);
    }
    notice.crossings().forEach(each -> output.printLine("crosses " + each.words()));
    for (FlightViews.Dispute dispute : notice.disputes()) {
      output.printLine(
          "dispute " + dispute.party() + ", " + dispute.ground() + ": " + dispute.reason());
    }
  }

  private static void printVolumes(
      Output output, String label, List<FlightViews.Volume> volumes, Instant now) {
    for (FlightViews.Volume volume : volumes) {
      output.printLine(
          label
              + (volume.radiusMm() == null
                  ? "outline of " + volume.outlineLatLngNanodegrees().size() / 2 + " corners"
                  : "circle of " + QuantityText.formatNauticalMiles(volume.radiusMm()))
              + ", "
              + volume.band().text()
              + ", "
              + QuantityText.formatTime(volume.start(), now)
              + " to "
              + QuantityText.formatTime(volume.end(), now));
    }
  }

  @Command(
      footer = {
        "hotline notice declare --data north --category transit --label ABC123",
        "--at \"46.3 N 6.5 E\" --radius \"5 NM\" --floor FL310 --ceiling FL330",
        "--start 2030-01-01T10:00Z --end 2030-01-01T10:30Z"
      },
      description = {
        "Declares a notice.",
        "Give one volume or a route with options, or several volumes in a JSON file (see"
            + " docs/reference/cli.md)."
      })
  int declare(@Mixin NodeOptions node, @Mixin VolumeOptions volume) {
    NoticeRequest.Declare notice = volume.buildDeclaration(node, null, null, null);
    return node.submit(notice);
  }

  @Command(
      description =
          "Previews a notice without declaring it, and shows its conflicts and what other parties"
              + " would see.",
      footer = {
        "hotline notice draft --data north --category transit --at \"46.3 N 6.5 E\"",
        "--radius \"5 NM\" --floor FL310 --ceiling FL330",
        "--start 2030-01-01T10:00Z --end 2030-01-01T10:30Z"
      })
  int draft(@Mixin NodeOptions node, @Mixin VolumeOptions volume) {
    NoticeRequest.Declare notice = volume.buildDeclaration(node, null, null, null);
    return node.withClientPrintingRefusal(line -> {
      node.print(
          line.noticePreviews().preview(notice),
          (output, draft) ->
              PreviewPrinter.printPreview(output, draft, line.line().urgentProfile()));
      return ExitCode.SUCCESS;
    });
  }

  @Command(
      description = {
        "Checks a flight for exact conflicts before it is declared, and offers a conflict-free"
            + " alternative.",
        "It sends an enquiry to every party that has a flight nearby. The exit code is 1 unless the"
            + " flight is free of conflicts."
      },
      footer = {
        "hotline notice check --data north --category transit --level FL240",
        "--route \"47.46 N 8.55 E to 46.24 N 6.11 E\" --start 2030-01-02T12:00Z --speed \"250 kt\""
      })
  int check(
      @Mixin NodeOptions node,
      @Mixin VolumeOptions volume,
      @Option(
              names = "--amends",
              paramLabel = "NOTICE",
              description = "The notice that the flight would replace.")
          @Nullable String amends,
      @Option(
              names = "--declare",
              description =
                  "Declare the flight if it is free of conflicts, and otherwise the alternative."
                      + " A conflict with only your own flights has no alternative.")
          boolean declare) {
    Function<LineApi, NoticeRequest.Declare> typed =
        line -> {
          FlightViews.Notice old = amends == null ? null : findNotice(line, amends);
          return old == null
              ? volume.buildDeclaration(node, null, null, null)
              : volume.buildDeclaration(node, old.entity(), null, old.version());
        };
    if (declare) {
      return node.submit(line -> chooseConflictFreeFlight(node, line, typed.apply(line)));
    }
    return node.withClientPrintingRefusal(line -> {
      FlightCheck check = line.flightChecks().checkFlight(typed.apply(line));
      node.print(
          check,
          (output, result) ->
              PreviewPrinter.printCheckResult(output, result, line.line().urgentProfile()));
      return check.free() ? ExitCode.SUCCESS : ExitCode.REFUSED;
    });
  }

  /** Returns the flight if it is free of conflicts, and otherwise its alternative. */
  private static NoticeRequest.Declare chooseConflictFreeFlight(
      NodeOptions node, LineApi line, NoticeRequest.Declare typed) {
    FlightCheck check = line.flightChecks().checkFlight(typed);
    FlightCheck.FreeAlternative alternative = check.alternative();
    if (!check.free() && alternative == null) {
      String hint =
          check.ownFlights() == null || check.ownFlights().isEmpty()
              ? ""
              : "If a meeting is intended, add --meets " + check.ownFlights().getFirst() + ".";
      throw new RefusedException(RefusalCodes.NO_SHIFT, check.summary().followedBy(hint));
    }
    node.printUnlessJson(output -> {
      PreviewPrinter.printCheckResult(output, check, line.line().urgentProfile());
      output.printLine(
          alternative == null ? "Declaring the flight." : "Declaring the alternative.");
    });
    return alternative == null ? typed : alternative.notice();
  }

  @Command(
      footer = {
        "hotline notice amend --data north --category transit --at \"46.3 N 6.5 E\"",
        "--radius \"4 NM\" --floor FL310 --ceiling FL330",
        "--start 2030-01-01T10:00Z --end 2030-01-01T10:30Z N-GR7SJ"
      },
      description = "Amends a notice by declaring its next version.")
  int amend(
      @Mixin NodeOptions node,
      @Mixin VersionOption version,
      @Mixin VolumeOptions volume,
      @Option(
              names = "--answers",
              paramLabel = "MESSAGE",
              description = "The CONFLICT message that this answers.")
          @Nullable String answers,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference) {
    return node.submit(line ->
        volume.buildDeclaration(
            node, findNotice(line, reference).entity(), answers, version.expectedVersion));
  }

  @Command(
      footer = "hotline notice shift --data south --find N-E37R3",
      description =
          "Shifts a notice in height, time or both, without changing its horizontal outline.")
  int shift(
      @Mixin NodeOptions node,
      @Mixin VersionOption version,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Mixin MoveOptions move,
      @Option(
              names = "--find",
              description = "Use the smallest shift that clears the notice's conflicts.")
          boolean find,
      @Option(
              names = "--answers",
              paramLabel = "MESSAGE",
              description = "The CONFLICT message that this answers.")
          @Nullable String answers) {
    if (find == move.isGiven()) {
      throw node.usageError("Give --feet, --seconds or both, or else --find.");
    }
    return node.submit(line -> {
      String entity = findNotice(line, reference).entity();
      NoticeRequest.Shift shift =
          find
              ? requireShift(line, entity)
              : new NoticeRequest.Shift(entity, move.feet, move.seconds, answers);
      return new NoticeRequest.Shift(
          entity,
          shift.verticalFeet(),
          shift.seconds(),
          answers,
          version.expectedVersion == null ? shift.version() : version.expectedVersion,
          shift.onlyIfClear());
    });
  }

  private static NoticeRequest.Shift requireShift(LineApi line, String entity) {
    return line.planner()
        .findShift(entity)
        .orElseThrow(() ->
            new RefusedException(
                RefusalCodes.NO_SHIFT,
                "No shift that the terms allow clears it: answer UNABLE, or replan the flight."));
  }

  @Command(
      footer = "hotline notice activate --data north N-GR7SJ",
      description = "Reports that a notice's flight has begun.")
  int activate(
      @Mixin NodeOptions node,
      @Mixin VersionOption version,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Option(
              names = "--took-off",
              paramLabel = "TIME",
              description =
                  "When the aircraft left: a time, planned or unknown. Default: as its track shows, or else now.")
          @Nullable String tookOff) {
    return node.submit(line ->
        new NoticeRequest.ChangeState(
            findNotice(line, reference).entity(),
            NoticeStatus.ACTIVATED,
            version.expectedVersion,
            tookOff));
  }

  @Command(
      footer = "hotline notice report --data north N-GR7SJ nonconforming",
      description =
          "Reports that a flight has deviated from its notice (nonconforming or contingent).")
  int report(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Parameters(paramLabel = "STATE", description = "One of: ${COMPLETION-CANDIDATES}.")
          OffNominalState state) {
    return changeState(
        node, reference, RequestEnumParser.parse(NoticeStatus.class, state.name()), null);
  }

  @Command(
      footer = "hotline notice end --data north N-GR7SJ",
      description = "Ends a notice, whether or not it was flown.")
  int end(
      @Mixin NodeOptions node,
      @Mixin VersionOption version,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference) {
    return changeState(node, reference, NoticeStatus.ENDED, version.expectedVersion);
  }

  @Command(
      footer = {
        "hotline notice dispute --data north --ground condition --reason \"Not covered.\"",
        "N-E37R3"
      },
      description = "Records a dispute of another party's notice.")
  int dispute(
      @Mixin NodeOptions node,
      @Mixin VersionOption version,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Option(
              names = "--ground",
              required = true,
              description = "The ground for the dispute: ${COMPLETION-CANDIDATES}.")
          DisputeGround ground,
      @Option(names = "--reason", required = true, paramLabel = "TEXT") String reason) {
    return node.submit(line ->
        new NoticeRequest.Dispute(
            findNotice(line, reference).entity(), ground, reason, version.expectedVersion));
  }

  private static int changeState(
      NodeOptions node, String reference, NoticeStatus state, @Nullable Integer version) {
    return node.submit(line ->
        new NoticeRequest.ChangeState(findNotice(line, reference).entity(), state, version));
  }

  public static FlightViews.Notice findNotice(LineView line, String reference) {
    return IdLookup.find(
        line.notices().notices(true),
        notice -> Map.entry(notice.entity(), notice.reference()),
        reference,
        "notice");
  }

  /** The states of a flight that has deviated from its notice. */
  enum OffNominalState {
    nonconforming,
    contingent
  }
}
