package hotline.node.service.positions;

import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.node.service.common.ServiceContext;
import hotline.positions.OwnPicture;
import hotline.safetynet.picture.TermsMinima;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.ProtectedArea;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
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

  OwnPicture read(TrafficPicture snapshot, long nowUs, long utcUs) {
    if (Math.abs(nowUs - areasReadUs) >= AREA_REFRESH_INTERVAL_US) {
      areas = readAreas(snapshot, utcUs);
      areasReadUs = nowUs;
    }
    return new OwnPicture(
        nowUs,
        snapshot.tracks(),
        snapshot.flights().trackIds(),
        snapshot.situations(),
        areas,
        TermsMinima.datumMarginFt(context.node().terms()),
        snapshot.flights().formationTrackIds());
  }

  /** Returns the flight to which an area belongs. */
  static EntityId flightOf(String areaId) {
    return new EntityId(HexFormat.of().parseHex(areaId));
  }

  /**
   * Returns one area for each present flight. A corridor is omitted while its aircraft is seen,
   * because the separation alert is then the more precise one.
   */
  private List<ProtectedArea> readAreas(TrafficPicture picture, long nowUs) {
    ServiceContext node = context.node();
    List<Notice> present =
        node.read(state ->
            state.notices().liveNotices().stream()
                .filter(each ->
                    each.party().equals(node.party()) && each.mode() == node.config().mode())
                .filter(each -> each.startUs() <= nowUs + AREA_HORIZON_US && each.endUs() > nowUs)
                .toList());
    Set<EntityId> seen =
        picture.flights().statuses().stream()
            .filter(picture::sees)
            .map(each -> each.notice().entity())
            .collect(Collectors.toSet());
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
