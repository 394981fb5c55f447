package hotline.cli.notice;

import hotline.api.input.SortieText;
import hotline.api.request.NoticeRequest;
import hotline.cli.client.FileException;
import hotline.cli.command.NodeOptions;
import hotline.node.base.TextFiles;
import hotline.text.json.JsonMappers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The options that describe a flight: one volume, a file of volumes, or a route. */
final class VolumeOptions {
  private static final JsonMapper JSON = JsonMappers.shared();

  @Option(
      names = "--category",
      paramLabel = "NAME",
      description = "The category of activity, as named in the terms.")
  private @Nullable String category;

  @Option(
      names = "--label",
      paramLabel = "TEXT",
      description = "A label that only your party sees, such as a call sign.")
  private @Nullable String label;

  @Option(
      names = "--member",
      paramLabel = "AIRCRAFT",
      description =
          "A further aircraft of a formation: its call sign, transponder address or squawk. May be"
              + " repeated.")
  private @Nullable List<String> members;

  @Option(
      names = "--meets",
      paramLabel = "NOTICE",
      description = "One of your flights that this one is meant to meet. May be repeated.")
  private @Nullable List<String> meets;

  @Option(
      names = "--at",
      paramLabel = "POSITION",
      description = "A corner of the outline (three or more), or the centre of a circle.")
  private List<String> positions = List.of();

  @Option(
      names = "--radius",
      paramLabel = "DISTANCE",
      description = "The radius of a circle, such as \"5 NM\".")
  private @Nullable String radius;

  @Option(
      names = "--route",
      paramLabel = "POINTS",
      description =
          "A route, such as \"Zurich to Geneva\". Alternatively, repeat the option for each point."
              + " For a sortie, give the details of each leg in square brackets, as in \"LSMP [take"
              + " off, 300 kt] to Chur [FL220, stay 40 min, 10 NM] to LSMP [land]\". It needs only"
              + " --start.")
  private List<String> routePoints = List.of();

  @Option(
      names = "--level",
      paramLabel = "HEIGHT",
      description = "The level of a route that is flown at a single level.")
  private @Nullable String level;

  @Option(
      names = "--speed",
      paramLabel = "SPEED",
      description = "The ground speed along a route, such as \"250 kt\". Use it instead of --end.")
  private @Nullable String speed;

  @Option(
      names = "--floor",
      paramLabel = "HEIGHT",
      description = "The lower limit, such as \"FL300\" or \"1500 m W84\".")
  private @Nullable String floor;

  @Option(names = "--ceiling", paramLabel = "HEIGHT")
  private @Nullable String ceiling;

  @Option(
      names = "--start",
      paramLabel = "TIME",
      description = "The start time in UTC, such as 2026-11-22T14:02Z, 14:02 or +20.")
  private @Nullable String start;

  @Option(names = "--end", paramLabel = "TIME")
  private @Nullable String end;

  @Option(
      names = "--volumes",
      paramLabel = "FILE",
      description = "A JSON file with several volumes.")
  private @Nullable Path volumesFile;

  @Option(
      names = "--release",
      paramLabel = "NAME",
      description =
          "A third party, named in the terms, to which other parties may pass the notice on. May be"
              + " repeated.")
  private List<String> releaseRecipients = List.of();

  @Option(names = "--entered-later", description = "Record a flight that has already ended.")
  private boolean enteredLater;

  @Option(
      names = "--broad",
      description = "Declare only blocks around the flight, and keep its route on this node.")
  private boolean broad;

  @Option(
      names = "--exact",
      description =
          "Declare the flight as it is entered, so that any other party can ask for its route."
              + " With neither flag, an amended flight stays as it is,"
              + " and a new one follows the setting disclosure.")
  private boolean exact;

  NoticeRequest.Declare buildDeclaration(
      NodeOptions node,
      @Nullable String entity,
      @Nullable String answers,
      @Nullable Integer version) {
    if (broad && exact) {
      throw node.usageError("Give either --broad or --exact.");
    }
    return buildFlight(node, entity, answers, version).toBuilder()
        .broad((broad || exact) ? broad : null)
        .build();
  }

  private NoticeRequest.Declare buildFlight(
      NodeOptions node,
      @Nullable String entity,
      @Nullable String answers,
      @Nullable Integer version) {
    if (category == null) {
      throw node.usageError(
          "No category is specified. Give --category NAME, with a category from the terms.");
    }
    if (!routePoints.isEmpty()) {
      return NoticeRequest.Declare.builder(category)
          .entity(entity)
          .label(label)
          .answers(answers)
          .release(releaseRecipients)
          .version(version)
          .enteredLater(enteredLater)
          .route(buildRoute(node))
          .members(members)
          .meets(meets)
          .build();
    }
    if (level != null || speed != null) {
      throw node.usageError(
          "--level and --speed apply to a route only. Give --route, or remove them.");
    }
    return NoticeRequest.Declare.builder(category)
        .entity(entity)
        .label(label)
        .volumes(buildVolumes(node))
        .answers(answers)
        .release(releaseRecipients)
        .version(version)
        .enteredLater(enteredLater)
        .members(members)
        .meets(meets)
        .build();
  }

  private NoticeRequest.Route buildRoute(NodeOptions node) {
    if (!positions.isEmpty() || radius != null || volumesFile != null) {
      throw node.usageError("--route cannot be combined with --at, --radius or --volumes.");
    }
    boolean isSortie = SortieText.isSortie(routePoints);
    boolean isIncomplete =
        (end == null && speed == null) || (level == null && (floor == null || ceiling == null));
    if (start == null || (isIncomplete && !isSortie)) {
      throw node.usageError(
          isSortie
              ? "A sortie needs --start, the time of its take-off."
              : "A route needs --start, either --speed or --end, and either --level or --floor and"
                  + " --ceiling.");
    }
    return new NoticeRequest.Route(routePoints, level, floor, ceiling, start, end, speed);
  }

  private List<NoticeRequest.Volume> buildVolumes(NodeOptions node) {
    if (volumesFile != null) {
      try {
        var read = JSON.readValue(TextFiles.read(volumesFile), NoticeRequest.Volume[].class);
        if (read == null || Arrays.asList(read).contains(null)) {
          throw node.usageError(volumesFile + " is not a list of volumes: remove the null.");
        }
        return List.of(read);
      } catch (IOException e) {
        throw new FileException(volumesFile, e);
      } catch (JacksonException e) {
        var location = e.getLocation();
        String locationText =
            location == null
                ? ""
                : "line " + location.getLineNr() + ", column " + location.getColumnNr() + ": ";
        throw node.usageError(
            volumesFile
                + " is not a list of volumes: "
                + locationText
                + e.getOriginalMessage()
                + ". For GeoJSON, KML, NOTAM and OpenAir use notice import.");
      }
    }
    if (positions.isEmpty() || floor == null || ceiling == null || start == null || end == null) {
      throw node.usageError(
          "A volume needs --at, --floor, --ceiling, --start and --end, or all in --volumes FILE.");
    }
    return List.of(new NoticeRequest.Volume(positions, radius, floor, ceiling, start, end, null));
  }
}
