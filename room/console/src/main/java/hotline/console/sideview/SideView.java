package hotline.console.sideview;

import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.conflict.ConflictText;
import hotline.console.page.PageContext;
import hotline.console.sideview.SideChart.Sample;
import hotline.console.sideview.SideChart.Trace;
import hotline.console.traffic.AlertAdvice;
import hotline.console.traffic.TrafficText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the conflict or alert that a request selects, and draws an alert. */
public final class SideView {
  /** The path of the side view alone, which the page fetches when the selection changes. */
  public static final String PATH = "/side-view";

  private static final String ALERT_KEY_PREFIX = "alert:";
  private static final int ALERT_LOOK_AHEAD_S = 180;

  private SideView() {}

  /** Returns the key that the request selects; it is untrusted text. */
  public static String selectionKey(PageContext page) {
    return page.request().queryParameter("select");
  }

  /** Returns the selected conflict, or null if none is selected or it has been resolved. */
  public static @Nullable ConflictProfile selectedConflict(PageContext page) {
    String key = selectionKey(page);
    Conflict conflict =
        key.startsWith("conflict:")
            ? page.activeConflicts()
                .filter(each -> ConflictText.selectionKey(each).equals(key))
                .findFirst()
                .orElse(null)
            : null;
    return conflict == null ? null : ConflictProfile.of(page, conflict);
  }

  /** Returns the selected alert, or null. A replay has no details of alerts. */
  public static AlertViews.@Nullable Detail selectedAlert(PageContext page) {
    String key = selectionKey(page);
    return !page.isReplay() && key.matches(ALERT_KEY_PREFIX + "[0-9]{1,18}")
        ? page.api()
            .alerts()
            .alert(Long.parseLong(key.substring(ALERT_KEY_PREFIX.length())))
            .orElse(null)
        : null;
  }

  /**
   * Returns the chart of an alert, in which each aircraft continues at its present vertical rate.
   * If one reports no pressure height, both are drawn at their geometric heights where they have
   * them.
   */
  public static SideChart alertChart(PageContext page, AlertViews.Detail detail) {
    Instant end = detail.at().plusSeconds(ALERT_LOOK_AHEAD_S);
    List<TrafficViews.Track> tracks =
        Stream.concat(Stream.ofNullable(detail.first()), Stream.ofNullable(detail.second()))
            .toList();
    boolean pressure =
        tracks.stream()
            .allMatch(track -> track.pressureFt() != null || track.geometricFt() == null);
    List<Trace> traces = new ArrayList<>();
    for (TrafficViews.Aircraft aircraft : AlertAdvice.ownAircraftFirst(detail.alert())) {
      for (TrafficViews.Track track : tracks) {
        Integer feet =
            pressure || track.geometricFt() == null ? track.pressureFt() : track.geometricFt();
        if (track.id().equals(aircraft.id()) && feet != null) {
          double change =
              Objects.requireNonNullElse(track.climbFpm(), 0) * ALERT_LOOK_AHEAD_S / 60.0;
          String style =
              aircraft.own() ? "own " + page.partyStyleCode(page.line().party()) : "traffic";
          traces.add(
              new Trace(
                  traces.isEmpty() ? style : style + " second",
                  TrafficText.displayName(aircraft),
                  List.of(),
                  List.of(List.of(new Sample(detail.at(), feet), new Sample(end, feet + change)))));
        }
      }
    }
    return new SideChart(detail.at(), end, pressure, traces);
  }
}
