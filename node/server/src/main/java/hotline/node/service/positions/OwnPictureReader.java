package hotline.node.service.positions;

import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.node.watch.KnownFlights;
import hotline.positions.OwnPicture;
import hotline.safetynet.picture.TermsMinima;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.ProtectedArea;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the tracks, alerts and airspace against which reports are checked. Not thread-safe. */
final class OwnPictureReader {
  private static final long AREA_REFRESH_INTERVAL_US = 2_000_000;
  private static final long AREA_HORIZON_US =
      AreaWatch.LOOK_AHEAD_S * 1_000_000L + 2 * AREA_REFRESH_INTERVAL_US;

  private final SharingContext context;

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
    KnownFlights known = context.node().flights();
    List<Notice> present =
        known
            .ownNotices()
            .filter(each -> each.mode() == context.node().config().mode())
            .filter(each -> each.startUs() <= nowUs + AREA_HORIZON_US && each.endUs() > nowUs)
            .toList();
    Set<EntityId> seen =
        picture.flights().statuses().stream()
            .filter(picture::sees)
            .map(each -> each.notice().entity())
            .collect(Collectors.toSet());

    List<ProtectedArea> found = new ArrayList<>();
    for (Notice notice : present) {
      List<ExactVolume> exact = known.volumesOf(notice.versionRef());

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

    return found;
  }
}
