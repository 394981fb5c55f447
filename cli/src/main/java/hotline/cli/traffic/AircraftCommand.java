package hotline.cli.traffic;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StripRequest;
import hotline.api.view.StripViews;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.cli.command.NodeOptions;
import hotline.cli.notice.NoticeCommand;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline aircraft} commands, which list the strips and act on them. */
@Command(
    name = "aircraft",
    description = "Lists this party's aircraft from take-off to landing, and releases them.")
public final class AircraftCommand {
  @Command(
      description = "Lists the strip of each aircraft, starting with those that are not seen.",
      footer = "hotline aircraft list --data north")
  int list(@Mixin NodeOptions node) {
    return node.queryAndPrint(line -> line.ownAircraft().strips(), AircraftCommand::printStrips);
  }

  @Command(
      description = {
        "Ends the watch over aircraft that have not been seen to land.",
        "The release is logged on this node, and nothing is sent to other parties."
      },
      footer = "hotline aircraft release --data north HAWK1 12")
  int release(
      @Mixin NodeOptions node,
      @Option(names = "--post", defaultValue = "duty", paramLabel = "POST") String post,
      @Option(names = "--officer", defaultValue = "", paramLabel = "NAME") String officer,
      @Parameters(
              arity = "1..*",
              paramLabel = "AIRCRAFT",
              description = "The number of a strip, or the name of its aircraft.")
          List<String> names) {
    return node.submit(line -> {
      List<AircraftStrip> strips = line.ownAircraft().strips();
      return new StripRequest.Release(
          names.stream().map(each -> find(strips, each)).toList(), post, officer);
    });
  }

  @Command(
      description = {
        "Declares and activates a sortie for an aircraft that is in the air without a flight.",
        "It leads from the track to a stay at the given place, and back to the aircraft's base."
      },
      footer = "hotline aircraft scramble --data north QRA1 Thun FL160")
  int scramble(
      @Mixin NodeOptions node,
      @Option(
              names = "--category",
              paramLabel = "CATEGORY",
              description = "The flight's category. The default is the first in the terms.")
          @Nullable String category,
      @Parameters(
              paramLabel = "AIRCRAFT",
              description = "The number of a strip, or the name of its aircraft.")
          String name,
      @Parameters(paramLabel = "PLACE", description = "Where it is going.") String place,
      @Parameters(paramLabel = "LEVEL", description = "Its level or band there.") String level) {
    return node.submit(line ->
        new NoticeRequest.Scramble(
            find(line.ownAircraft().strips(), name), place, level, category));
  }

  @Command(
      name = "release-expected",
      description = "Releases every aircraft that is presumed landed, or whose route has ended.",
      footer = "hotline aircraft release-expected --data north")
  int releaseExpected(
      @Mixin NodeOptions node,
      @Option(names = "--post", defaultValue = "duty", paramLabel = "POST") String post,
      @Option(names = "--officer", defaultValue = "", paramLabel = "NAME") String officer) {
    return node.submit(_ -> new StripRequest.ReleaseExpected(post, officer));
  }

  @Command(
      name = "end-and-release",
      description = "Ends a flight, and releases those of its aircraft that may still be flying.",
      footer = "hotline aircraft end-and-release --data north N-GR7SJ")
  int endAndRelease(
      @Mixin NodeOptions node,
      @Option(names = "--post", defaultValue = "duty", paramLabel = "POST") String post,
      @Option(names = "--officer", defaultValue = "", paramLabel = "NAME") String officer,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference) {
    return node.submit(line -> {
      String flight = NoticeCommand.findNotice(line, reference).entity();
      List<Long> numbers =
          line.ownAircraft().strips().stream()
              .filter(each ->
                  each.flight() != null
                      && each.flight().entity().equals(flight)
                      && each.state() != StripViews.StripState.LANDED)
              .map(AircraftStrip::number)
              .toList();
      return new StripRequest.EndAndRelease(flight, null, numbers, post, officer);
    });
  }

  @Command(
      description = "Lists the latest 200 releases, the newest first.",
      footer = "hotline aircraft releases --data north")
  int releases(@Mixin NodeOptions node) {
    Instant now = Instant.now();
    return node.queryAndPrint(
        line -> line.ownAircraft().stripReleases(),
        (output, all) ->
            Table.of(all)
                .column("AT", each -> QuantityText.formatTime(each.at(), now))
                .column("AIRCRAFT", StripViews.StripRelease::name)
                .column("WAS", each -> QuantityText.toLowerCaseWords(each.state()))
                .column("BY", each -> Objects.requireNonNullElse(each.officer(), "the node"))
                .print(output, "No aircraft has been released."));
  }

  private static long find(List<AircraftStrip> strips, String name) {
    List<Long> numbers =
        strips.stream()
            .filter(AircraftStrip::canBeReleased)
            .filter(each ->
                name.equals(Long.toString(each.number())) || name.equalsIgnoreCase(each.name()))
            .map(AircraftStrip::number)
            .toList();
    if (numbers.size() != 1) {
      throw new RefusedException(
          RefusalCodes.STRIP_UNKNOWN,
          numbers.isEmpty()
              ? Sentence.of("strip.reply.unknown")
              : Sentence.of("strip.reply.several", name, numbers));
    }
    return numbers.getFirst();
  }

  private static void printStrips(Output output, List<AircraftStrip> strips) {
    Instant now = Instant.now();
    Table.of(strips)
        .column("STRIP", each -> Long.toString(each.number()))
        .column("AIRCRAFT", AircraftStrip::name)
        .column(
            "FLIGHT",
            each -> each.flight() == null ? QuantityText.MISSING_VALUE : each.flight().name())
        .column(
            "TRACK", each -> Objects.requireNonNullElse(each.track(), QuantityText.MISSING_VALUE))
        .column("SINCE", each -> QuantityText.formatTime(each.since(), now))
        .column("STATE", each -> each.words().toString())
        .print(output, "This party has no flight, and no aircraft on its standing list.");
  }
}
