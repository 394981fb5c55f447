package hotline.console.encounter;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.input.Distances;
import hotline.api.view.traffic.EncounterViews;
import hotline.api.view.traffic.EncounterViews.EncounterCluster;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.EncounterViews.EncounterLog;
import hotline.api.view.traffic.EncounterViews.EncounterPlace;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.console.map.MapDrawing;
import hotline.console.page.FormResult;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Projection;
import hotline.console.page.RouteResult;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log of encounters that a request selects, and builds its map and its links. An instance
 * is used for a single request.
 */
public final class EncounterPage {
  public static final String PATH = "/encounters";
  public static final String CSV_PATH = "/encounters.csv";

  /**
   * Serves the live updates of the frame, which would otherwise total the log every few seconds.
   */
  public static final String FRAME_URL = PATH + "?frame=only";

  public static final int ROWS = 50;

  /** The number of clusters that are labelled on the map and listed beside it. */
  public static final int NAMED_CLUSTERS = 6;

  private static final List<String> SELECTORS = List.of("from", "to", "kind", "own", "cell");

  /** A replay starts this long after an alert was raised, by when it has usually been recorded. */
  private static final Duration REPLAY_DELAY = Duration.ofSeconds(2);

  private final PageContext page;
  private @Nullable EncounterLog log;
  private @Nullable Sentence problem;

  public EncounterPage(PageContext page) {
    this.page = page;
    if (!value("frame").isEmpty()) {
      return;
    }
    try {
      log =
          page.api()
              .encounters()
              .encounterLog(
                  value("from"),
                  value("to"),
                  value("kind"),
                  value("own").equals("true"),
                  value("cell"),
                  offset(),
                  ROWS);
    } catch (BadInput e) {
      problem = e.sentence();
    } catch (RefusedException e) {
      problem = e.reply().sentence();
    }
  }

  /** Returns the selected encounters as CSV, or the reason why they cannot be exported. */
  public static RouteResult export(PageContext page) {
    UnaryOperator<String> value = page.request()::queryParameter;
    try {
      return new RouteResult.Download(
          EncounterViews.CSV_MEDIA_TYPE,
          page.api()
              .encounters()
              .exportEncounters(
                  value.apply("from"),
                  value.apply("to"),
                  value.apply("kind"),
                  value.apply("own").equals("true"),
                  value.apply("cell")));
    } catch (BadInput e) {
      return new RouteResult.RefusedDownload(
          PATH, FormResult.refused(RefusalCodes.NOT_UNDERSTOOD, e.sentence()));
    } catch (RefusedException e) {
      return new RouteResult.RefusedDownload(PATH, FormResult.of(e.reply()));
    }
  }

  /** Returns the log, or null if there is a {@link #problem} or only the frame is wanted. */
  public @Nullable EncounterLog log() {
    return log;
  }

  public @Nullable Sentence problem() {
    return problem;
  }

  public String value(String name) {
    return page.request().queryParameter(name);
  }

  public int offset() {
    return value("offset").matches("[0-9]{1,6}") ? Integer.parseInt(value("offset")) : 0;
  }

  /** Returns a URL with the request's selection, in which some parameters are replaced. */
  public String url(String path, Map<String, String> changes) {
    Map<String, String> values = new TreeMap<>(changes);
    SELECTORS.forEach(each -> values.putIfAbsent(each, value(each)));
    values.values().removeIf(String::isEmpty);
    return values.isEmpty()
        ? path
        : values.entrySet().stream()
            .map(each ->
                each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
            .collect(Collectors.joining("&", path + "?", ""));
  }

  /**
   * Returns the URL of other rows. It fixes the end of the period, so that new rows shift nothing.
   */
  public String rowsUrl(int offset) {
    return url(
        PATH,
        Map.of(
            "to",
            Objects.requireNonNull(log).to().toString(),
            "offset",
            Integer.toString(Math.max(0, offset))));
  }

  /** Returns the URL of an encounter's replay, or null if its tracks are no longer kept. */
  public @Nullable String replayUrl(LoggedEncounter row) {
    Instant at = row.at().plus(REPLAY_DELAY).truncatedTo(ChronoUnit.SECONDS);
    Instant since = Objects.requireNonNull(log).tracksSince();
    boolean isKept =
        (since != null && !at.isBefore(since))
            || (row.reportedBy() != null
                && page.api().positions().pastSharedTraffic(at).isPresent());
    if (!isKept) {
      return null;
    }
    EncounterPlace place = row.place();
    return "/?at="
        + at
        + (row.kind() == EncounterKind.ALERT ? "&select=alert:" + row.number() : "")
        + (place == null
            ? ""
            : String.format(
                Locale.ROOT,
                "&lat=%.4f&lng=%.4f",
                place.latNanodegrees() / 1e9,
                place.lngNanodegrees() / 1e9));
  }

  public Html describe(@Nullable EncounterPlace place) {
    return place == null
        ? Html.text("–")
        : page.localise(page.describePosition(place.latNanodegrees(), place.lngNanodegrees()));
  }

  public Html seconds(@Nullable Long seconds) {
    return seconds == null ? Html.text("–") : page.text("format.seconds", seconds);
  }

  public static Html closest(PageContext page, LoggedEncounter row) {
    if (row.closestMm() == null) {
      return Html.text("–");
    }
    var distance = Distances.formatSeparation(row.closestMm());
    return row.closestFt() == null
        ? page.text("encounters.height-unknown", distance)
        : page.text("format.closest", distance, row.closestFt());
  }

  /**
   * Draws each cluster as a circle whose area is proportional to its count. The largest must be
   * first.
   */
  public Html map(List<EncounterCluster> clusters) {
    Projection all =
        Projection.of(
            4,
            3,
            clusters.stream()
                .flatMap(
                    each -> Stream.of(each.place().latNanodegrees(), each.place().lngNanodegrees()))
                .toList());
    double largestDegrees = Math.max(0.04, (all.northEdge() - all.southEdge()) / 20);
    List<Map.Entry<String, List<Long>>> circles = new ArrayList<>();
    for (EncounterCluster each : clusters) {
      double scale = Math.max(0.15, Math.sqrt((double) each.count() / clusters.getFirst().count()));
      circles.add(
          Map.entry(
              circles.size() < NAMED_CLUSTERS && each.count() > 1
                  ? Long.toString(each.count())
                  : "",
              circle(each.place(), largestDegrees * scale * 1e9)));
    }
    return MapDrawing.ofOutlines(page, circles).withDescription(page.text("encounters.map")).pane();
  }

  private static List<Long> circle(EncounterPlace centre, double radiusNanodegrees) {
    double widening = 1 / Math.max(0.05, Math.cos(Math.toRadians(centre.latNanodegrees() / 1e9)));
    List<Long> ring = new ArrayList<>();
    for (int degrees = 0; degrees < 360; degrees += 24) {
      ring.add(
          centre.latNanodegrees()
              + Math.round(radiusNanodegrees * Math.cos(Math.toRadians(degrees))));
      ring.add(
          centre.lngNanodegrees()
              + Math.round(radiusNanodegrees * widening * Math.sin(Math.toRadians(degrees))));
    }
    return ring;
  }
}
