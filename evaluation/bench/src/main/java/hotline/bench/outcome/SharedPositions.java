package hotline.bench.outcome;

import hotline.line.base.EntityId;
import hotline.line.disclosure.PositionBatch;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Terms;
import hotline.positions.OwnPicture;
import hotline.positions.PositionSelector;
import hotline.positions.ReportedTracks;
import hotline.positions.SharingPlan;
import hotline.safetynet.ReportCheck;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.area.AreaWarnings;
import hotline.safetynet.area.DeclaredArea;
import hotline.safetynet.picture.TrafficPicture;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Surroundings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The positions that one party receives from the other, under an agreement to send them always.
 * Only the aircraft of declared flights are sent. The link has no delay, and loses nothing.
 */
final class SharedPositions {
  private static final long INTERVAL_US = Premises.SHARING_INTERVAL_S * 1_000_000L;

  final ReportCheck check;
  private final SafetyNet net;
  private final PositionSharing agreement;
  private final long datumMarginFt;
  private long dueUs;

  /** Prepares the safety net of the receiver. */
  SharedPositions(SafetyNet net, String from, String to, Terms terms) {
    this.net = net;
    agreement =
        new PositionSharing(from, to, List.of("transit"), INTERVAL_US, Optional.empty(), false);
    datumMarginFt = terms.separation().datumMarginFt();
    check = net.reportsOf(from);
    WatchSettings.DEFAULT.applyTo(check.pairWatch(), Optional.of(terms));
  }

  /** Receives a batch if one is due, and checks the reported aircraft as a node does. */
  void update(TrafficPicture sender, List<DeclaredArea> ownAreas) {
    TrafficPicture picture = net.picture();
    long nowUs = picture.nowUs();
    if (nowUs >= dueUs) {
      dueUs = nowUs + INTERVAL_US;
      check
          .tracks()
          .add(
              batchOf(sender),
              new ReportedTracks.Arrival(nowUs, nowUs, nowUs),
              INTERVAL_US,
              _ -> true);
    }
    check.update(
        check.tracks().tracksAt(nowUs).values(),
        new ReportCheck.Known(
            new OwnPicture(
                nowUs,
                picture.tracks(),
                picture.flights().trackIds(),
                picture.situations(),
                datumMarginFt),
            picture,
            new AreaWarnings.Airspace(
                ownAreas, net.areaCheck().flightsInSight(nowUs), datumMarginFt, false),
            0),
        net.soundContext(WatchSettings.DEFAULT));
    Set<String> contested = contested();
    check.advise(id -> picture.isOwn(id) && !contested.contains(id), Surroundings.UNKNOWN, nowUs);
  }

  /**
   * Returns the aircraft that get no advice from the reports, because the feed's alert has them.
   */
  Set<String> contested() {
    return net.alertedApartFrom(agreement.from());
  }

  private PositionBatch batchOf(TrafficPicture sender) {
    Map<EntityId, Track> tracks = new HashMap<>();
    for (var status : sender.flights().statuses()) {
      Track track = status.track();
      if (track != null) {
        tracks.put(status.notice().entity(), track);
      }
    }
    var plan =
        new SharingPlan(
            agreement, tracks.keySet().stream().sorted().toList(), List.of(), datumMarginFt, false);
    return PositionSelector.select(plan, tracks, sender.nowUs(), PositionBatch.REPORTS_MAX)
        .toBatch();
  }
}
