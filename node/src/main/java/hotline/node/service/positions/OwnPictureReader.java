package hotline.node.service.positions;

import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.node.conformance.ConformanceStatus;
import hotline.node.feed.LiveTraffic;
import hotline.node.feed.TermsMinima;
import hotline.node.service.common.ServiceContext;
import hotline.positions.OwnPicture;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the tracks, alerts and airspace against which reports are checked. Not thread-safe. */
final class OwnPictureReader {
  private static final long AREA_REFRESH_INTERVAL_US = 2_000_000;
  private static final long AREA_HORIZON_US =
      AreaWatch.LOOK_AHEAD_S * 1_000_000L + 2 * AREA_REFRESH_INTERVAL_US;

  private final SharingContext context;
  private Map<NoticeRef, List<ExactVolume>> volumesByNotice = Map.of();
  private List<ProtectedArea> areas = List.of();
  private long areasReadUs;

  OwnPictureReader(SharingContext context) {
    this.context = context;
  }

  OwnPicture read(long nowUs) {
    LiveTraffic.TrafficSnapshot snapshot = context.traffic().latestSnapshot();
    if (Math.abs(nowUs - areasReadUs) >= AREA_REFRESH_INTERVAL_US) {
      areas = readAreas(nowUs);
      areasReadUs = nowUs;
    }
    return new OwnPicture(
        nowUs,
        snapshot.tracks(),
        snapshot.tracks().stream()
            .filter(context.traffic()::isOwnAircraft)
            .map(Track::id)
            .collect(Collectors.toSet()),
        snapshot.situations(),
        areas,
        TermsMinima.datumMarginFt(context.node().terms()),
        context.traffic().ownFormations());
  }

  /** Returns the flight to which an area belongs. */
  static EntityId flightOf(String areaId) {
    return new EntityId(HexFormat.of().parseHex(areaId));
  }

  /**
   * Returns one area for each present flight. A corridor is omitted while its aircraft is seen,
   * because the separation alert is then the more precise one.
   */
  private List<ProtectedArea> readAreas(long nowUs) {
    ServiceContext node = context.node();
    List<Notice> present =
        node.read(state ->
            state.notices().liveNotices().stream()
                .filter(each ->
                    each.party().equals(node.party()) && each.mode() == node.config().mode())
                .filter(each -> each.startUs() <= nowUs + AREA_HORIZON_US && each.endUs() > nowUs)
                .toList());
    Set<EntityId> seen = findSeenFlights();
    Map<NoticeRef, List<ExactVolume>> used = new HashMap<>();
    List<ProtectedArea> found = new ArrayList<>();
    for (Notice notice : present) {
      List<ExactVolume> exact = volumesOf(notice.versionRef());
      used.put(notice.versionRef(), exact);
      List<Volume> volumes =
          exact.stream()
              .filter(each -> each.path() == null || !seen.contains(notice.entity()))
              .map(ExactVolume::volume)
              .toList();
      boolean enabled =
          context
              .proximity()
              .exclusionStore()
              .filter(store -> store.isExcluded(notice, true))
              .isEmpty();
      if (exact.isEmpty() || !volumes.isEmpty()) {
        found.add(
            new ProtectedArea(
                notice.entity().hex(),
                true,
                volumes,
                exact.isEmpty() ? notice.extents() : List.of(),
                Set.of(),
                enabled));
      }
    }
    volumesByNotice = used;
    return found;
  }

  private Set<EntityId> findSeenFlights() {
    Set<String> checked =
        context.traffic().reliablyCheckedAircraft().stream()
            .map(AircraftState::id)
            .collect(Collectors.toSet());
    Set<EntityId> seen = new HashSet<>();
    for (ConformanceStatus status : context.conformance().statuses()) {
      Track track = status.track();
      if (track != null && checked.contains(track.id())) {
        seen.add(status.notice().entity());
      }
    }
    return seen;
  }

  /** Returns the exact volumes, or none if they cannot be read. The extents then stand for them. */
  private List<ExactVolume> volumesOf(NoticeRef notice) {
    List<ExactVolume> known = volumesByNotice.getOrDefault(notice, List.of());
    try {
      return known.isEmpty() ? context.details().store().ownVolumes(notice).orElse(known) : known;
    } catch (IOException _) {
      return known;
    }
  }
}
