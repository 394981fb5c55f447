package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import hotline.api.query.LineApi;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews.Conflict;
import hotline.testkit.Await;
import hotline.testkit.PreciseRoutes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * A mixed day of 24 invented sorties for each party, with more than fifty conflicts between them.
 */
final class RealisticDay {
  private static final Instant FIRST_IN_SHEETS = Instant.parse("2027-03-04T06:00:00Z");
  private static final Pattern TAKE_OFF = Pattern.compile("(2027-03-04),(\\d\\d:\\d\\d)Z");
  private static final DateTimeFormatter DATE_AND_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd,HH:mm'Z'").withZone(ZoneOffset.UTC);

  private RealisticDay() {}

  /** Creates a line whose parties have the default tolerances. No node is started. */
  static TwoPartyLine createLine(Path folder) throws IOException {
    var line = new TwoPartyLine(folder);
    PreciseRoutes.removeFrom(line.northData);
    PreciseRoutes.removeFrom(line.southData);
    return line;
  }

  /** Declares South's day and then North's, on a line that has its first terms. */
  static void declare(TwoPartyLine line, Path folder, Instant firstTakeOff) throws Exception {
    line.changeTerms(
        "--zone",
        singleArgument("area=Area=45.8 N 5.9 E;47.8 N 5.9 E;47.8 N 10.5 E;45.8 N 10.5 E"));
    Duration shift = Duration.between(FIRST_IN_SHEETS, firstTakeOff);
    importSheet(line.southData, "south", folder, shift);
    importSheet(line.northData, "north", folder, shift);
  }

  /** Returns the rows of a party's sheet, whose flights are on 4 March 2027. */
  static String sheet(String party) throws IOException {
    try (InputStream in =
        RealisticDay.class.getResourceAsStream("/hotline/demo/chapter/day-" + party + ".csv")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    }
  }

  private static void importSheet(Path data, String party, Path folder, Duration shift)
      throws IOException {
    Path sheet = folder.resolve(party + ".csv");
    Files.writeString(
        sheet,
        TAKE_OFF
            .matcher(sheet(party))
            .replaceAll(at ->
                DATE_AND_TIME.format(
                    Instant.parse(at.group(1) + "T" + at.group(2) + ":00Z").plus(shift))));
    runSuccessfully("notice import --map airports=accept --declare --data", data, sheet);
  }

  /** Waits until both nodes have the same record, and know all their conflicts fully. */
  static List<Conflict> awaitSettled(LineApi north, LineApi south) {
    await(() ->
        north.line().record().size() == south.line().record().size()
            && north.conflicts().conflicts(false).size()
                == south.conflicts().conflicts(false).size()
            && isFullyCompared(north)
            && isFullyCompared(south));
    return north.conflicts().conflicts(false);
  }

  private static boolean isFullyCompared(LineApi api) {
    List<Conflict> conflicts = api.conflicts().conflicts(false);
    return api.notices().notices(false).size() == 48
        && api.progress().runningTasks().isEmpty()
        && conflicts.stream()
            .allMatch(each -> each.certainty() == Certainty.EXACT && each.messageId() != null);
  }

  static void await(BooleanSupplier condition) {
    Await.atMost(Duration.ofMinutes(2))
        .pollingEvery(Duration.ofMillis(200))
        .until(condition::getAsBoolean, () -> "the nodes have done their work");
  }
}
