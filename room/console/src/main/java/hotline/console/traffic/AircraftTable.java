package hotline.console.traffic;

import hotline.alarms.EndangeredAircraft;
import hotline.alarms.Gravity;
import hotline.api.query.Past;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.ConformanceViews.Flight;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.StripViews.StripState;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.SharedTraffic;
import hotline.api.view.traffic.TrafficViews.Track;
import hotline.console.page.PageContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table of the page <i>Traffic</i>. It joins the strips, the flights, the tracks and the shared
 * positions into one row for each aircraft. An instance is used for a single request.
 */
public final class AircraftTable {
  private static final int ROWS_MAX = 200;

  /** The selections of rows. Every filter but the first also shows the details of each track. */
  public enum Filter {
    ALL,
    ATTENTION,
    OURS,
    OTHERS;

    private boolean matches(AircraftRow row) {
      return switch (this) {
        case ALL -> true;
        case ATTENTION -> row.needsAttention();
        case OURS -> row.isOurs();
        case OTHERS -> !row.isOurs();
      };
    }

    private String parameter() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final PageContext page;
  private final Filter filter;
  private final List<AircraftRow> all = new ArrayList<>();

  /** The IDs of the tracks, and the entities of the reported flights, that are in an open alert. */
  private final Set<String> alerted = new HashSet<>();

  /** The open dangers, in the order of the to-do list. */
  private final List<TodoItem> dangers = new ArrayList<>();

  /**
   * Reads the aircraft.
   *
   * @param traffic null in a replay of an instant for which no tracks are stored
   */
  public AircraftTable(
      PageContext page, Past.@Nullable Traffic traffic, @Nullable SharedTraffic shared) {
    this.page = page;
    filter =
        Stream.of(Filter.values())
            .filter(each -> each.parameter().equals(page.request().queryParameter("show")))
            .findFirst()
            .orElse(Filter.ALL);
    if (shared != null) {
      addReported(shared);
    }
    Map<String, Track> tracks = new LinkedHashMap<>();
    if (traffic != null) {
      traffic.tracks().forEach(each -> tracks.put(each.id(), each));
      traffic.alerts().stream()
          .filter(each -> each.state() != AlertState.PAST)
          .forEach(each -> alerted.addAll(List.of(each.first().id(), each.second().id())));
    }
    if (!page.isReplay()) {
      page
          .cache()
          .todoListing(() -> page.api().todo().readList(TodoApi.Patience.LONG))
          .items()
          .stream()
          .filter(Gravity::isOpenDanger)
          .forEach(dangers::add);
      addOurs(tracks);
    }
    all.stream()
        .filter(AircraftRow::isOurs)
        .flatMap(row -> Stream.ofNullable(row.track()))
        .forEach(each -> tracks.remove(each.id()));
    tracks.values().forEach(each -> add(null, null, each));
    all.sort(
        Comparator.comparing((AircraftRow row) -> !row.needsAttention())
            .thenComparingInt(
                row -> row.danger() == null ? dangers.size() : dangers.indexOf(row.danger()))
            .thenComparing(AircraftRow::isWaiting)
            .thenComparing(row -> !row.isOurs())
            .thenComparing(AircraftRow::name));
  }

  private void addReported(SharedTraffic shared) {
    for (ReportedAlert alert : shared.alerts()) {
      if (alert.state() != AlertState.PAST) {
        alerted.add(alert.entity());
        Stream.ofNullable(alert.aircraft()).forEach(each -> alerted.add(each.id()));
      }
    }
    for (var each : shared.tracks()) {
      all.add(
          new AircraftRow(null, null, each.track(), each, alerted.contains(each.entity()), null));
    }
  }

  /** Adds each strip, and each flight without one. A flight belongs to the row of its track. */
  private void addOurs(Map<String, Track> tracks) {
    Map<String, Flight> flights = new LinkedHashMap<>();
    page.api().ownAircraft().conformance().forEach(each -> flights.put(each.entity(), each));
    for (AircraftStrip strip : page.api().ownAircraft().strips()) {
      Flight flight = strip.flight() == null ? null : flights.get(strip.flight().entity());
      if (flight != null
          && flight.aircraft() != null
          && !flight.aircraft().id().equals(strip.track())) {
        flight = null;
      }
      if (flight != null) {
        flights.remove(flight.entity());
      }
      boolean hasTrack =
          strip.state() != StripState.EXPECTED || (flight != null && flight.aircraft() != null);
      add(strip, flight, hasTrack ? tracks.get(strip.track()) : null);
    }
    for (Flight each : flights.values()) {
      add(null, each, each.aircraft() == null ? null : tracks.get(each.aircraft().id()));
    }
  }

  private void add(@Nullable AircraftStrip strip, @Nullable Flight flight, @Nullable Track track) {
    boolean isInAlert = track != null && alerted.contains(track.id());
    all.add(
        new AircraftRow(
            strip, flight, track, null, isInAlert, strip == null ? null : worstDangerOf(strip)));
  }

  private @Nullable TodoItem worstDangerOf(AircraftStrip strip) {
    return dangers.stream()
        .filter(danger -> EndangeredAircraft.of(danger).stream().anyMatch(each -> each.has(strip)))
        .findFirst()
        .orElse(null);
  }

  public Filter filter() {
    return filter;
  }

  /** Returns the first selected rows, beginning with those that need attention. */
  public List<AircraftRow> rows() {
    return all.stream().filter(filter::matches).limit(ROWS_MAX).toList();
  }

  public long count(Filter selection) {
    return all.stream().filter(selection::matches).count();
  }

  /** Returns the address of this table with another filter. */
  public String url(Filter selection) {
    String path = page.urlFor("/traffic");
    return path + (path.contains("?") ? "&" : "?") + "show=" + selection.parameter() + "#tsh";
  }
}
