package hotline.cli.traffic;

import hotline.api.request.BoundaryRequest;
import hotline.api.request.Request;
import hotline.api.view.BoundaryViews.BoundaryWatch;
import hotline.api.view.BoundaryViews.EventDraft;
import hotline.api.view.BoundaryViews.TrackCrossing;
import hotline.cli.command.NodeOptions;
import hotline.cli.message.MessageCommand;
import hotline.cli.notice.NoticeCommand;
import hotline.cli.print.Output;
import hotline.cli.print.Table;
import hotline.cli.traffic.ProximityCommand.OfficerOptions;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline boundary} commands, for agreed lines and for other aircraft in this party's
 * keep-outs.
 */
@Command(
    name = "boundary",
    description = "Lists the crossings of agreed lines, and follows up crossings and intrusions.")
public final class BoundaryCommand {
  /** The options of which one selects what is switched. */
  static final class WatchOptions {
    @Option(
        names = "--notice",
        paramLabel = "NOTICE",
        description = "The warning before this flight of yours crosses a line.")
    private @Nullable String notice;

    @Option(
        names = "--keep-out",
        paramLabel = "MESSAGE",
        description = "The item about other aircraft in this keep-out of yours.")
    private @Nullable String keepOut;

    @Option(
        names = "--sound",
        paramLabel = "LINE",
        description = "The sound for crossings of this line towards your side.")
    private @Nullable String line;
  }

  @Command(
      description = "Lists up to 1,000 crossings of the last 24 hours, the newest first.",
      footer = "hotline boundary list --data north")
  int list(@Mixin NodeOptions node) {
    return node.queryAndPrint(
        line -> line.boundaries().crossings(1_000),
        (output, crossings) ->
            Table.of(crossings)
                .column("EVENT", each -> "crossing:" + each.number())
                .column("LINE", TrackCrossing::line)
                .column("TO", each -> each.toLeft() ? "left" : "right")
                .column("", each -> each.words().toString())
                .print(output, "No crossing has been seen in the last 24 hours."));
  }

  @Command(
      description = "Switches a warning or a sound on.",
      footer = "hotline boundary on --data north --sound river")
  int on(@Mixin NodeOptions node, @Mixin OfficerOptions by, @Mixin WatchOptions what) {
    return switchWatch(node, by, what, true);
  }

  @Command(
      description = "Switches a warning or a sound off.",
      footer = "hotline boundary off --data north --notice N-GR7SJ")
  int off(@Mixin NodeOptions node, @Mixin OfficerOptions by, @Mixin WatchOptions what) {
    return switchWatch(node, by, what, false);
  }

  private static int switchWatch(
      NodeOptions node, OfficerOptions by, WatchOptions what, boolean on) {
    if (Stream.<@Nullable String>of(what.notice, what.keepOut, what.line)
            .filter(Objects::nonNull)
            .count()
        != 1) {
      throw node.usageError("Give one of --notice, --keep-out and --sound.");
    }
    BiFunction<BoundaryWatch, String, Request> request =
        (watch, subject) ->
            new BoundaryRequest.SwitchWatch(watch, subject, on, by.post, by.officer);
    return node.submit(line -> {
      if (what.notice != null) {
        return request.apply(
            BoundaryWatch.LINE_WARNING, NoticeCommand.findNotice(line, what.notice).entity());
      }
      return what.keepOut != null
          ? request.apply(
              BoundaryWatch.KEEP_OUT_WATCH, MessageCommand.resolveMessageId(line, what.keepOut))
          : request.apply(BoundaryWatch.CROSSING_SOUND, Objects.requireNonNull(what.line));
    });
  }

  @Command(
      description = "Shows the incident about a crossing or an intrusion, or signs it.",
      footer = "hotline boundary incident --data north crossing:7")
  int incident(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "EVENT", description = "crossing:NUMBER or proximity:NUMBER.")
          String event,
      @Option(
              names = "--sign",
              paramLabel = "VERSION",
              description = "Sign the text that was shown with this version.")
          @Nullable String version,
      @Option(
              names = "--flight",
              paramLabel = "ID",
              description = "Another party's flight to name, among those shown.")
          @Nullable String flight) {
    return version != null
        ? node.submit(new BoundaryRequest.OpenFromEvent(event, version, flight))
        : node.queryAndPrint(
            line ->
                line.boundaries()
                    .eventDraft(event)
                    .orElseThrow(() ->
                        node.usageError(
                            "This node lists no such crossing or intrusion. See \"hotline boundary list\".")),
            BoundaryCommand::printDraft);
  }

  private static void printDraft(Output output, EventDraft draft) {
    output.printLine(draft.title());
    output.printLine(
        draft.from()
            + " to "
            + draft.to()
            + (draft.place() == null ? "" : ", " + draft.place().text()));
    output.printLine(draft.words());
    draft
        .choices()
        .forEach(each -> output.printLine("--flight " + each.entity() + " adds: " + each.words()));
    output.printLine(
        draft.incident() == null
            ? "Every party will read this permanently. To sign it, add --sign " + draft.version()
            : "It is open already as " + draft.incident() + ".");
  }
}
