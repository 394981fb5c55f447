package hotline.cli.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOff;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.request.TakeOffChoice;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline notice} commands for a flight that is about to take off. */
abstract class TakeOffCommands extends GuidanceCommands {
  @Command(
      footer = "hotline notice ready --data north N-GR7SJ",
      description = {
        "Checks a flight that is still on the ground for a take-off now.",
        "It changes nothing. The exit code is 1 unless no conflict is known."
      })
  int ready(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference) {
    return check(node, reference, entity -> new NoticeRequest.Ready(entity));
  }

  @Command(
      footer = "hotline notice change --data north N-GR7SJ level --level FL260-270",
      description = {
        "Checks a change of a sortie that is flying. \"notice take-off\" then accepts an option.",
        "It changes nothing. The exit code is 1 unless no new conflict is known."
      })
  int change(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Parameters(
              paramLabel = "CHANGE",
              description = "One of: level, stay, leave, return, divert, declare, as-flown.")
          String change,
      @Option(names = "--level", paramLabel = "LEVEL", description = "The new level or band.")
          @Nullable String level,
      @Option(names = "--later-legs", description = "Give the later legs the new level too.")
          boolean laterLegs,
      @Option(names = "--minutes", paramLabel = "N", description = "How much longer it stays.")
          @Nullable Long minutes,
      @Option(names = "--place", paramLabel = "PLACE", description = "Where a diversion lands.")
          @Nullable String place) {
    return check(
        node,
        reference,
        entity ->
            new NoticeRequest.ChangeInFlight(
                entity,
                RequestEnumParser.parse(FlightChange.class, change),
                level,
                laterLegs,
                minutes,
                place));
  }

  private static int check(
      NodeOptions node, String reference, Function<String, NoticeRequest> request) {
    return node.withClientPrintingRefusal(line -> {
      String entity = NoticeCommand.findNotice(line, reference).entity();
      Reply reply = line.submit(request.apply(entity));
      if (!reply.done()) {
        throw new RefusedException(reply);
      }
      TakeOff flight =
          line.departures()
              .takeOff(entity)
              .filter(each -> each.answer() != null)
              .orElseThrow(() ->
                  new RefusedException(RefusalCodes.NOT_KNOWN, Sentence.of("take-off.no-answer")));
      TakeOffAnswer answer = Objects.requireNonNull(flight.answer());
      node.print(flight, (output, _) -> printAnswer(output, answer, reference));
      return answer.result() == TakeOffResult.NO_KNOWN_CONFLICT
          ? ExitCode.SUCCESS
          : ExitCode.REFUSED;
    });
  }

  private static void printAnswer(Output output, TakeOffAnswer answer, String reference) {
    output.printLine(answer.headline().toString());
    answer.reasons().forEach(each -> output.printLine(each.toString()));
    answer.cautions().forEach(each -> output.printLine(each.toString()));
    for (var each : answer.options()) {
      String choice = each.choice().name().toLowerCase(Locale.ROOT);
      output.printLine(
          "%s: hotline notice take-off %s %s".formatted(each.words(), reference, choice));
    }
  }

  @Command(
      footer = "hotline notice reschedule --data north N-GR7SJ --seconds 1500",
      description = {
        "Gives a flight that has not started another take-off time or level, if it is free there.",
        "Unlike a shift, the change may exceed the limits of the terms."
      })
  int reschedule(
      @Mixin NodeOptions node,
      @Mixin VersionOption version,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Mixin MoveOptions move,
      @Option(
              names = "--partial",
              description = "Accept a change that ends only some of the flight's conflicts.")
          boolean partial) {
    if (!move.isGiven()) {
      throw node.usageError("Give --feet, --seconds or both.");
    }
    return node.submit(line ->
        new NoticeRequest.Reschedule(
            NoticeCommand.findNotice(line, reference).entity(),
            move.feet,
            move.seconds,
            null,
            version.expectedVersion,
            partial ? true : null));
  }

  @Command(
      name = "take-off",
      footer = "hotline notice take-off --data north N-GR7SJ wait",
      description =
          "Accepts an option that \"notice ready\" or \"notice change\" has just offered.")
  int takeOff(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Parameters(paramLabel = "CHOICE", description = "One of: now, wait, level.") String choice) {
    return node.submit(line ->
        new NoticeRequest.AcceptTakeOff(
            NoticeCommand.findNotice(line, reference).entity(),
            RequestEnumParser.parse(TakeOffChoice.class, choice),
            null));
  }

  @Command(
      name = "took-off",
      footer = "hotline notice took-off --data north N-GR7SJ 1206Z",
      description = "Shows, corrects or retracts the time at which a flight has taken off.")
  int tookOff(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Parameters(
              paramLabel = "TIME",
              arity = "0..1",
              description =
                  "The time of the take-off, planned, unknown, not-yet, or none to retract it.")
          @Nullable String time) {
    if (time != null) {
      return node.submit(line ->
          new NoticeRequest.CorrectTakeOff(
              NoticeCommand.findNotice(line, reference).entity(),
              time.equals("none") ? null : time));
    }
    return node.queryAndPrint(
        line ->
            line.departures().takenOff(NoticeCommand.findNotice(line, reference).entity()).stream()
                .toList(),
        (output, times) ->
            output.printLine(
                times.isEmpty()
                    ? "No take-off is known."
                    : QuantityText.formatTime(times.getFirst().at(), Instant.now())));
  }

  @Command(
      name = "take-offs",
      footer = "hotline notice take-offs --data north",
      description = "Lists the flights that have been checked, are waiting, or should have left.")
  int takeOffs(@Mixin NodeOptions node) {
    Instant now = Instant.now();
    return node.queryAndPrint(
        line -> line.departures().takeOffs(),
        (output, flights) ->
            Table.of(flights)
                .column("FLIGHT", TakeOff::name)
                .column("TAKE-OFF", each -> QuantityText.formatTime(each.planned(), now))
                .column("STAGE", each -> QuantityText.toLowerCaseWords(each.stage()))
                .column(
                    "ANSWER",
                    each -> each.answer() == null ? "" : each.answer().headline().toString())
                .print(output, "No flight is about to take off."));
  }
}
