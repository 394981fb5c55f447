package hotline.cli.notice;

import hotline.api.query.PointApi;
import hotline.api.query.PointApi.ListedPoint;
import hotline.api.request.PointRequest;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline point} commands, for the party's private list of points. */
@Command(
    name = "point",
    description = "Manages your party's own named points and stretches of airway.")
public final class PointCommand {
  private static final int PAGE_SIZE = 1_000;

  @Command(
      description = "Lists the points and stretches.",
      footer = "hotline point list --data north --find WIL")
  int list(
      @Mixin NodeOptions node,
      @Option(
              names = "--find",
              paramLabel = "TEXT",
              defaultValue = "",
              description = "List only the names that contain this text.")
          String find) {
    return node.queryAndPrint(line -> listAll(line.points(), find), PointCommand::print);
  }

  @Command(
      description = "Adds or corrects a point. No declared flight moves.",
      footer = "hotline point set --data north WIL 4711N00754E")
  int set(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", description = "The name of the point.") String name,
      @Parameters(paramLabel = "POSITION", description = "Its position.") String position,
      @Option(names = "--airfield", description = "Mark it as an airfield.") boolean airfield,
      @Option(
              names = "--elevation",
              paramLabel = "HEIGHT",
              description = "Mark it as an airfield with this elevation, such as 1350ft.")
          @Nullable String elevation) {
    return node.submit(new PointRequest.Save(name, position, airfield ? true : null, elevation));
  }

  @Command(
      description = "Marks a point as an airfield, at which routes take off and land.",
      footer = "hotline point mark --data north Pibor")
  int mark(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", description = "Its name in the list.") String name) {
    return node.submit(new PointRequest.Mark(name, null, true));
  }

  @Command(
      description = "Makes an airfield an ordinary point again.",
      footer = "hotline point unmark --data north Pibor")
  int unmark(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", description = "Its name in the list.") String name) {
    return node.submit(new PointRequest.Mark(name, null, false));
  }

  @Command(
      description = "Adds or corrects a stretch of airway, which applies in both directions.",
      footer = "hotline point stretch --data north \"WIL G5 FRI\" \"47.1N 7.6E to 46.9N 7.4E\"")
  int stretch(
      @Mixin NodeOptions node,
      @Parameters(
              paramLabel = "STRETCH",
              description = "The first point, the airway and the last point.")
          String name,
      @Parameters(
              paramLabel = "BENDS",
              description =
                  "The positions between them, joined by \"to\", or DCT if it is straight.")
          String via) {
    return node.submit(new PointRequest.SaveStretch(name, via));
  }

  @Command(
      description = "Removes a point or a stretch.",
      footer = "hotline point remove --data north WIL")
  int remove(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", description = "Its name in the list.") String name) {
    return node.submit(new PointRequest.Remove(name));
  }

  @Command(
      description = "Adds the points of a CSV, SeeYou, GPX or KML file.",
      footer = "hotline point load --data north points.csv")
  int load(
      @Mixin NodeOptions node,
      @Option(
              names = "--replace",
              description = "Also remove the entries that came from earlier files.")
          boolean replace,
      @Option(
              names = "--encoding",
              paramLabel = "NAME",
              description = "The encoding of a file that is not in Unicode, such as windows-1252.")
          @Nullable String encoding,
      @Option(
              names = "--airfields",
              paramLabel = "yes|no",
              description = "Whether the points are airfields, where the file does not say so.")
          PointRequest.@Nullable AirfieldAnswer airfields,
      @Parameters(paramLabel = "FILE", description = "The list of points.") Path file) {
    byte[] bytes = node.readFile(file, PointApi.FILE_BYTES_MAX);
    int code = node.submit(new PointRequest.Load(bytes, replace, encoding, airfields));
    if (code == ExitCode.SUCCESS && airfields == null) {
      node.printUnlessJson(output -> printOpenQuestion(node, output));
    }
    return code;
  }

  private static void printOpenQuestion(NodeOptions node, Output output) {
    var _ =
        node.withClient(line -> {
          PointApi.AirfieldQuestion question = line.points().listedPoints("", 0, 1).question();
          if (question != null) {
            output.printLine(
                "To answer for the list with %s, load it again with --airfields yes or --airfields no."
                    .formatted(question.names().getFirst()));
          }
          return ExitCode.SUCCESS;
        });
  }

  @Command(
      description = "Writes the list to a CSV file, which can be loaded again.",
      footer = "hotline point export --data north --out points.csv")
  int export(
      @Mixin NodeOptions node,
      @Option(
              names = "--out",
              required = true,
              paramLabel = "FILE",
              description = "The file to create.")
          Path out) {
    return node.withClient(line -> node.writeNewFile(out, line.points().exportPoints()));
  }

  private static List<ListedPoint> listAll(PointApi api, String find) {
    List<ListedPoint> all = new ArrayList<>();
    List<ListedPoint> page;
    do {
      page = api.listedPoints(find, all.size(), PAGE_SIZE).points();
      all.addAll(page);
    } while (page.size() == PAGE_SIZE);
    return all;
  }

  private static String describeAirfield(ListedPoint point) {
    if (!Boolean.TRUE.equals(point.airfield())) {
      return "no";
    }
    return point.elevationFt() == null ? "yes" : point.elevationFt() + " ft";
  }

  private static void print(Output output, List<ListedPoint> points) {
    Instant now = Instant.now();
    Table.of(points)
        .column("NAME", ListedPoint::name)
        .column("SOURCE", each -> each.source().name().toLowerCase(Locale.ROOT))
        .column("CHANGED", each -> QuantityText.formatTime(each.changed(), now))
        .column("AIRFIELD", PointCommand::describeAirfield)
        .column("POSITION", ListedPoint::text)
        .print(output, "No points. \"hotline point set NAME POSITION\" adds one.");
  }
}
