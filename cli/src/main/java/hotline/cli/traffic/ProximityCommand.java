package hotline.cli.traffic;

import hotline.api.request.ProximityRequest;
import hotline.api.view.traffic.ProximityViews;
import hotline.cli.command.NodeOptions;
import hotline.cli.notice.NoticeCommand;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline proximity} commands, for the area proximity warning. */
@Command(
    name = "proximity",
    description =
        "Manages warnings about aircraft that are in or entering declared airspace where they do"
            + " not belong.")
public final class ProximityCommand {
  /** The options that identify the acting officer. */
  static final class OfficerOptions {
    @Option(
        names = "--post",
        paramLabel = "POST",
        defaultValue = "duty",
        description = "Your post (default: ${DEFAULT-VALUE}).")
    String post = "duty";

    @Option(
        names = "--officer",
        paramLabel = "NAME",
        defaultValue = "",
        description = "Your name (default: the officer on watch).")
    String officer = "";
  }

  /** The options that select the category or flight for which the warning is switched on or off. */
  static final class SubjectOptions {
    @Option(
        names = "--category",
        paramLabel = "CATEGORY",
        description = "All your party's flights of this category.")
    private @Nullable String category;

    @Option(
        names = "--notice",
        paramLabel = "NOTICE",
        description = "One flight of any party, by its reference or id.")
    private @Nullable String notice;
  }

  @Command(
      description = "Lists the area proximity warnings, one for each volume, the newest first.",
      footer = "hotline proximity list --data north")
  int list(
      @Mixin NodeOptions node,
      @Option(names = "--all", description = "Include past warnings that were acknowledged.")
          boolean all) {
    return node.queryAndPrint(
        line -> line.proximity().proximityWarnings(all), ProximityCommand::printWarnings);
  }

  @Command(
      description = "Acknowledges a warning, so that it stops sounding.",
      footer = "hotline proximity accept --data north 3")
  int accept(
      @Mixin NodeOptions node,
      @Mixin OfficerOptions by,
      @Parameters(paramLabel = "WARNING", description = "The warning's number in the list.")
          long number) {
    return node.submit(new ProximityRequest.Acknowledge(number, null, by.post, by.officer));
  }

  @Command(
      description = "Switches the warning off for the volumes of a category or a flight.",
      footer = "hotline proximity off --data north --category transit")
  int off(@Mixin NodeOptions node, @Mixin OfficerOptions by, @Mixin SubjectOptions subject) {
    return switchWarning(node, by, subject, false);
  }

  @Command(
      description = "Switches the warning on again for a category or a flight.",
      footer = "hotline proximity on --data north --notice N-GR7SJ")
  int on(@Mixin NodeOptions node, @Mixin OfficerOptions by, @Mixin SubjectOptions subject) {
    return switchWarning(node, by, subject, true);
  }

  @Command(
      description = "Lists the categories and flights for which the warning is switched off.",
      footer = "hotline proximity exclusions --data north")
  int exclusions(@Mixin NodeOptions node) {
    return node.queryAndPrint(
        line -> line.proximity().proximityExclusions(), ProximityCommand::printExclusions);
  }

  private static int switchWarning(
      NodeOptions node, OfficerOptions by, SubjectOptions subject, boolean on) {
    String notice = subject.notice;
    return node.submit(line ->
        new ProximityRequest.Switch(
            subject.category,
            notice == null ? null : NoticeCommand.findNotice(line, notice).entity(),
            on,
            by.post,
            by.officer));
  }

  private static void printWarnings(Output output, List<ProximityViews.Warning> warnings) {
    Table.of(warnings)
        .column("WARNING", each -> Long.toString(each.number()))
        .column(
            "STATE",
            each ->
                each.contactLost() != null
                    ? "contact lost"
                    : QuantityText.toLowerCaseWords(each.state()))
        .column("PARTY", ProximityViews.Warning::party)
        .column(
            "NOTICE",
            each -> each.reference() + (each.volume() == null ? "" : " volume " + each.volume()))
        .column(
            "LABEL",
            each ->
                Objects.toString(each.label(), "")
                    + (each.line() == null ? "" : " at " + each.line()))
        .column("SEEN", each -> QuantityText.toLowerCaseWords(each.alarm()))
        .column("AIRCRAFT", each -> Integer.toString(each.aircraftCount()))
        .column(
            "",
            each ->
                each.aircraft().stream()
                    .limit(3)
                    .map(ProximityViews.Intruder::words)
                    .collect(Collectors.joining(" ")))
        .print(
            output,
            "No area proximity warnings. \"hotline proximity exclusions\" lists where they are"
                + " off.");
  }

  private static void printExclusions(Output output, List<ProximityViews.Exclusion> exclusions) {
    Instant now = Instant.now();
    Table.of(exclusions)
        .column(
            "OFF FOR", each -> (each.category() == null ? "flight " : "category ") + each.name())
        .column("SINCE", each -> QuantityText.formatTime(each.since(), now))
        .column("BY", ProximityViews.Exclusion::by)
        .print(output, "The warning is not switched off for any category or flight.");
  }
}
