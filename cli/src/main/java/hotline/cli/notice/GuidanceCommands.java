package hotline.cli.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.cli.command.IdLookup;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Table;
import hotline.text.Sentence;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline notice} commands that show what a flight must avoid, or its pilot be told. */
abstract class GuidanceCommands extends PastFlightCommands {
  @Command(
      footer = "hotline notice obstacles --data north N-M3FKK",
      description = "Lists the keep-outs and blocks that a flight crosses, and what clears each.")
  int obstacles(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NOTICE", description = "The notice's id or reference.") String id) {
    return node.queryAndPrint(
        line -> line.guidance().obstacles(id),
        (output, obstacles) ->
            Table.of(obstacles)
                .column("OBSTACLE", each -> each.describe().toString())
                .print(output, "No obstacle is known for a flight of this party with that id."));
  }

  @Command(
      footer = "hotline notice levels --data north N-M3FKK",
      description = "Shows whether a flight is in levels that the terms give to another party.")
  int levels(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NOTICE", description = "The notice's id or reference.") String id) {
    return node.queryAndPrint(
        line -> line.guidance().levels(NoticeCommand.findNotice(line, id).entity()),
        (output, findings) ->
            Table.of(findings)
                .column("FINDING", each -> each.words().toString())
                .print(
                    output, "Nothing was found. For another party's flight, that proves nothing."));
  }

  @Command(
      footer = "hotline notice instructions --data north",
      description = "Lists what the pilots have yet to be told.")
  int instructions(@Mixin NodeOptions node) {
    return node.queryAndPrint(
        line -> line.guidance().pilotInstructions(),
        (output, instructions) ->
            Table.of(instructions)
                .column("FLIGHT", each -> each.name())
                .column("INSTRUCTION", each -> each.words().toString())
                .column("ID", each -> each.id())
                .print(output, "No pilot has to be told anything."));
  }

  @Command(
      footer = "hotline notice told --data north 3f9a1c",
      description = "Confirms that a pilot has been told. Nothing is sent to other parties.")
  int told(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "ID", description = "The instruction's id, or a prefix of it.")
          String id) {
    return node.submit(line ->
        new NoticeRequest.ConfirmInstructions(
            List.of(
                IdLookup.find(
                        line.guidance().pilotInstructions(),
                        each -> Map.entry(each.id(), each.id()),
                        id,
                        "instruction")
                    .id())));
  }

  @Command(
      footer = "hotline notice exact --data north N-GR7SJ",
      description = {
        "Shows whether making a broad flight exact would clear its conflicts.",
        "With --confirm, it declares the route, which cannot be undone."
      })
  int exact(
      @Mixin NodeOptions node,
      @Mixin VersionOption version,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Option(names = "--confirm", description = "Make the flight exact.") boolean confirm,
      @Option(
              names = "--answers",
              paramLabel = "MESSAGE",
              description = "The CONFLICT message that this answers.")
          @Nullable String answers) {
    if (confirm) {
      return node.submit(line ->
          new NoticeRequest.MakeExact(
              NoticeCommand.findNotice(line, reference).entity(),
              answers,
              version.expectedVersion));
    }
    return node.queryAndPrint(
        line ->
            line.noticePreviews()
                .previewExact(NoticeCommand.findNotice(line, reference).entity())
                .orElseThrow(() ->
                    new RefusedException(
                        RefusalCodes.VOLUMES_MISSING, Sentence.of("broad.exact.no-route"))),
        (output, preview) -> {
          output.printLine(preview.outcome().toString());
          output.printLine(preview.disclosure().toString());
          output.printLine("Nothing has changed. To make the flight exact, add --confirm.");
        });
  }

  @Command(
      footer = "hotline notice retime --data north N-GR7SJ 7",
      description =
          "Amends a flight whose aircraft is late or early to the time at which it flies.")
  int retime(
      @Mixin NodeOptions node,
      @Mixin VersionOption version,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Parameters(paramLabel = "MINUTES", description = "How late it is; negative if it is early.")
          int minutes,
      @Option(
              names = "--stay",
              paramLabel = "NUMBER",
              description = "Lengthens this stay of a sortie instead; the first in the air is 1.")
          @Nullable Integer stay,
      @Option(
              names = "--with-followers",
              description = "Also shifts the flights that follow under the same call sign.")
          boolean followers) {
    return node.submit(line ->
        new NoticeRequest.Retime(
            NoticeCommand.findNotice(line, reference).entity(),
            60L * minutes,
            version.expectedVersion,
            stay,
            followers ? true : null));
  }

  @Command(
      footer = "hotline notice meetings --data north",
      description = "Lists the conflicts between your own flights, at their measured delays.")
  int meetings(@Mixin NodeOptions node) {
    return node.queryAndPrint(
        line -> line.flightAttention().ownMeetings(),
        (output, meetings) ->
            Table.of(meetings)
                .column("FLIGHT", each -> each.firstName())
                .column("MEETS", each -> each.secondName())
                .column("FROM", each -> each.start().truncatedTo(ChronoUnit.SECONDS).toString())
                .column("INTENDED", each -> each.intended() ? "yes" : "no")
                .print(output, "No two flights of this party conflict."));
  }

  @Command(
      footer = "hotline notice intend --data north N-GR7SJ N-M3FKK",
      description = "Marks the meeting of two of your flights as intended. Nothing is sent.")
  int intend(
      @Mixin NodeOptions node,
      @Parameters(index = "0", paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Parameters(index = "1", paramLabel = "OTHER", description = "The flight that it meets.")
          String other,
      @Option(names = "--undo", description = "Removes the mark.") boolean undo) {
    return node.submit(line ->
        new NoticeRequest.MarkMeeting(
            NoticeCommand.findNotice(line, reference).entity(),
            NoticeCommand.findNotice(line, other).entity(),
            !undo));
  }
}
