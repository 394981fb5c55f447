package hotline.cli.message;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.LineApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.view.KeepOutViews;
import hotline.api.view.KeepOutViews.KeepOutChange;
import hotline.cli.command.IdLookup;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline keep-out} commands. */
@Command(
    name = "keep-out",
    description =
        "Asks the other parties to keep out of an area, whatever the state of the line, and lists"
            + " such requests. To lift one, use \"hotline message lift\".")
public final class KeepOutCommand {
  private static final String ID_DESCRIPTION =
      "The keep-out's short name, its id, or a prefix of its id.";

  /** The options that describe the area, its levels and its period. */
  static final class AreaOptions {
    @Option(
        names = "--at",
        required = true,
        paramLabel = "POSITION",
        description =
            "The centre of a circle, a point of a polygon or corridor, or a pasted notice.")
    private List<String> positions = List.of();

    @Option(
        names = "--radius",
        paramLabel = "DISTANCE",
        description = "The radius of a circle, or the distance to each side of a corridor.")
    private @Nullable String radius;

    @Option(names = "--floor", paramLabel = "HEIGHT", description = "Default: the ground.")
    private @Nullable String floor;

    @Option(names = "--ceiling", paramLabel = "HEIGHT", description = "Default: unlimited.")
    private @Nullable String ceiling;

    @Option(names = "--start", paramLabel = "TIME", description = "Default: now.")
    private @Nullable String start;

    @Option(names = "--end", paramLabel = "TIME", description = "Default: until it is lifted.")
    private @Nullable String end;

    KeepOutRequest.KeepOutVolume toVolume() {
      return new KeepOutRequest.KeepOutVolume(positions, radius, floor, ceiling, start, end, null);
    }
  }

  @Command(
      description = "Sends a keep-out. Every party sees its area exactly.",
      footer =
          "hotline keep-out send --data south --at \"47.05 N 8.3 E\" --radius \"20 NM\" --ceiling"
              + " FL250 --end \"for 40 min\"")
  int send(
      @Mixin NodeOptions node,
      @Mixin AreaOptions area,
      @Option(
              names = "--to",
              paramLabel = "PARTY[/POST]",
              description = "The recipient (default: every post of every other party).")
          @Nullable List<String> recipients) {
    return node.submit(new KeepOutRequest.SendKeepOut(area.toVolume(), recipients));
  }

  @Command(
      description = "Lists the keep-outs in effect, with your party's affected flights.",
      footer = "hotline keep-out list --data north")
  int list(@Mixin NodeOptions node) {
    return node.queryAndPrint(line -> line.keepOuts().keepOutsInEffect(), KeepOutCommand::print);
  }

  @Command(
      description =
          "Replaces one of your party's keep-outs with a new version. Give the whole area again.",
      footer =
          "hotline keep-out change --data south --at \"47.05 N 8.3 E\" --radius \"20 NM\""
              + " --ceiling FL250 --end \"for 2 h\" ff7233d21300")
  int change(
      @Mixin NodeOptions node,
      @Mixin AreaOptions area,
      @Option(
              names = "--only-if-covering",
              description = "Refuses a change that leaves any place, level or time unprotected.")
          boolean onlyIfCovering,
      @Parameters(paramLabel = "KEEP-OUT", description = ID_DESCRIPTION) String id) {
    return node.submit(line ->
        new KeepOutRequest.ChangeKeepOut(
            resolveId(line, id), area.toVolume(), onlyIfCovering ? true : null));
  }

  @Command(
      name = "stop-checking",
      description = "Stops checking flights against a keep-out. Nothing is sent.",
      footer = "hotline keep-out stop-checking --data north --officer Ann ff7233d21300")
  int stopChecking(
      @Mixin NodeOptions node,
      @Option(names = "--officer", required = true, paramLabel = "NAME") String officer,
      @Parameters(paramLabel = "KEEP-OUT", description = ID_DESCRIPTION) String id) {
    return node.submit(
        line -> new KeepOutRequest.CheckKeepOut(resolveId(line, id), false, officer));
  }

  @Command(
      name = "resume-checking",
      description = "Checks flights against a keep-out again.",
      footer = "hotline keep-out resume-checking --data north ff7233d21300")
  int resumeChecking(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "KEEP-OUT", description = ID_DESCRIPTION) String id) {
    return node.submit(line -> new KeepOutRequest.CheckKeepOut(resolveId(line, id), true, ""));
  }

  private static String resolveId(LineApi line, String id) {
    List<KeepOutViews.KeepOut> keepOuts = line.keepOuts().keepOutsInEffect();
    if (keepOuts.stream().filter(each -> nameOf(each).equals(id)).count() > 1) {
      throw new RefusedException(
          RefusalCodes.AMBIGUOUS, "More than one keep-out is called " + id + ". Give its id.");
    }
    return IdLookup.find(keepOuts, each -> Map.entry(each.id(), nameOf(each)), id, "keep-out").id();
  }

  private static void print(Output output, List<KeepOutViews.KeepOut> keepOuts) {
    Table.of(keepOuts)
        .column("KEEP-OUT", each -> QuantityText.shortId(each.id()))
        .column("NAME", KeepOutCommand::nameOf)
        .column("FROM", KeepOutViews.KeepOut::from)
        .column("PLACE", each -> each.area().label().place().toString())
        .column("PERIOD", each -> QuantityText.toLowerCaseWords(each.period()))
        .column(
            "",
            each ->
                each.area().words().followedBy(lossOf(each)).followedBy(each.summary()).toString())
        .print(output, "No keep-out is in effect.");
  }

  private static String nameOf(KeepOutViews.KeepOut keepOut) {
    return Objects.toString(keepOut.area().label().name(), "");
  }

  private static String lossOf(KeepOutViews.KeepOut keepOut) {
    KeepOutChange change = keepOut.area().label().change();
    return change == null ? "" : Objects.toString(change.loss(), "");
  }
}
