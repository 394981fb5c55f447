package hotline.bench.sounds;

import hotline.airspace.Minima;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.TrafficViews;
import hotline.atlas.WorldGazetteer;
import hotline.node.service.traffic.ReplayedList;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.report.TargetReport;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Scene;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Plays reports through a node's checks and to-do list, and notes the sounds for pairs of aircraft.
 */
final class SoundCounter {
  private static final long UPDATE_INTERVAL_US = 500_000;

  /** How long another system's alert must be absent to sound again, as in Hotline. */
  private static final long REARMING_US = 15_000_000;

  /** The sounds of one system. */
  static final class Heard {
    int count;
    private long sinceUs;
    private long lastUs;
    private final Map<Set<String>, Long> lastUsByPair = new HashMap<>();

    /** Notes that an alert which has sounded is still in effect. */
    private void onActive(long nowUs) {
      sinceUs = nowUs - lastUs > REARMING_US ? nowUs : sinceUs;
      lastUs = nowUs;
    }

    /** Returns the warning time. An alert that has ended well before the pass does not count. */
    double secondsBefore(long passUs) {
      return passUs - lastUs > REARMING_US ? 0 : (passUs - sinceUs) / 1e6;
    }
  }

  final Heard hotline = new Heard();
  private final Map<PublishedThresholds, Heard> others = new EnumMap<>(PublishedThresholds.class);
  private final SafetyNet net = new SafetyNet(() -> {}, WorldGazetteer::airportElevationFtNear);
  private final ReplayedList list = new ReplayedList();

  SoundCounter(
      List<TargetReport> reports, List<String> ours, @Nullable Minima minima, boolean soundsAll) {
    WatchSettings usual = WatchSettings.DEFAULT;
    var settings =
        new WatchSettings(
            minima,
            usual.jitterFt(),
            usual.lookAheadS(),
            usual.conformance(),
            Map.of(),
            ours,
            soundsAll);
    long nowUs = reports.getFirst().timeUs();
    for (TargetReport each : reports) {
      for (; nowUs < each.timeUs(); nowUs += UPDATE_INTERVAL_US) {
        net.update(
            nowUs,
            0,
            settings,
            DeclaredPlans.NONE,
            FeedOutages.NONE,
            failure -> {
              throw failure;
            });
        listen(nowUs);
        applyOtherThresholds(net.picture().scene());
      }
      net.tracks().hear("table", each);
    }
  }

  Heard of(PublishedThresholds system) {
    return others.computeIfAbsent(system, _ -> new Heard());
  }

  private void listen(long nowUs) {
    for (TodoItem item : list.update(net, List.of())) {
      if (item.subject() instanceof TrafficViews.Alert alert
          && item.state() != TodoItem.State.QUIET) {
        hotline.count += item.sounds() ? 1 : 0;
        if (alert.state() != AlertState.PAST) {
          hotline.onActive(nowUs);
        }
      }
    }
  }

  /**
   * The other systems are on board, so they check only the pairs that include one of our aircraft.
   */
  private void applyOtherThresholds(Scene scene) {
    List<AircraftState> states = scene.states();
    for (AircraftState own : states) {
      for (AircraftState other :
          net.picture().isOwn(own.id()) ? states : List.<AircraftState>of()) {
        if (!own.equals(other)
            && Math.abs(own.latDegrees() - other.latDegrees()) < 0.5
            && Math.abs(own.pressureFt() - other.pressureFt()) < 10_000) {
          RelativeMotion motion = scene.possibleMotions(own.id(), other.id()).getFirst();
          for (PublishedThresholds system : PublishedThresholds.values()) {
            if (system.alerts(motion, own.pressureFt())) {
              Heard heard = of(system);
              Long lastUs = heard.lastUsByPair.put(Set.of(own.id(), other.id()), scene.nowUs());
              heard.count += lastUs == null || scene.nowUs() - lastUs > REARMING_US ? 1 : 0;
              heard.onActive(scene.nowUs());
            }
          }
        }
      }
    }
  }
}
