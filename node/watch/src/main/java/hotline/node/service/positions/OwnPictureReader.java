package hotline.node.service.positions;

import hotline.line.base.EntityId;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.node.watch.KnownFlights;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.positions.OwnPicture;
import hotline.safetynet.ReportCheck;
import hotline.safetynet.area.AreaWarnings;
import hotline.safetynet.area.DeclaredArea;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.picture.TermsMinima;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.ProtectedArea;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the tracks, alerts and airspace against which reports are checked. Not thread-safe. */
final class OwnPictureReader {
  private static final long AREA_REFRESH_INTERVAL_US = 2_000_000;
  private static final long AREA_HORIZON_US =
      AreaWatch.LOOK_AHEAD_S * 1_000_000L + 2 * AREA_REFRESH_INTERVAL_US;

  private final SharingContext context;

  private List<DeclaredArea> areas = List.of();
  private long areasReadUs;

  OwnPictureReader(SharingContext context) {
    this.context = context;
  }

  ReportCheck.Known read(TrafficPicture snapshot, long nowUs, long utcUs) {
    if (Math.abs(nowUs - areasReadUs) >= AREA_REFRESH_INTERVAL_US) {
      areas = readAreas(snapshot, utcUs);
      areasReadUs = nowUs;
    }
    long marginFt = TermsMinima.datumMarginFt(context.node().terms());
    return new ReportCheck.Known(
        new OwnPicture(
            nowUs,
            snapshot.tracks(),
            snapshot.flights().trackIds(),
            snapshot.situations(),
            marginFt,
            snapshot.flights().formationTrackIds()),
        snapshot,
        new AreaWarnings.Airspace(
            areas,
            context.traffic().net().areaCheck().flightsInSight(nowUs),
            marginFt,
            context.node().config().traffic().toWatchSettings().soundsAll()),
        utcUs - nowUs);
  }

  /** Returns the flight to which an area belongs. */
  static EntityId flightOf(String areaId) {
    return new EntityId(HexFormat.of().parseHex(areaId));
  }

  /** Returns one area for each of this party's present flights and keep-outs. */
  private List<DeclaredArea> readAreas(TrafficPicture picture, long nowUs) {
    KnownFlights known = context.node().flights();
    List<Notice> present =
        known
            .ownNotices()
            .filter(each -> each.mode() == context.node().config().mode())
            .filter(each -> each.startUs() <= nowUs + AREA_HORIZON_US && each.endUs() > nowUs)
            .toList();
    Map<EntityId, Set<String>> tracksByFlight = new HashMap<>();
    picture
        .flights()
        .statuses()
        .forEach(each ->
            tracksByFlight.put(each.notice().entity(), picture.flights().tracksOf(each).keySet()));
    List<DeclaredArea> found = new ArrayList<>();
    for (Notice notice : present) {
      List<ExactVolume> exact = known.volumesOf(notice.versionRef());

      String id = notice.entity().hex();
      var title =
          new AreaTitle(
              id,
              notice.party(),
              notice.category(),
              context.nameOf(notice.entity()),
              0,
              null,
              false);
      var area =
          new ProtectedArea(
              id,
              true,
              exact.stream().map(ExactVolume::volume).toList(),
              exact.isEmpty() ? notice.extents() : List.of(),
              tracksByFlight.getOrDefault(notice.entity(), Set.of()),
              isEnabled(title));
      found.add(new DeclaredArea(notice, title, area));
    }
    context.node().keepOuts().obstacles().stream()
        .filter(KeepOutObstacle::own)
        .forEach(each -> found.add(areaOf(each)));
    return found;
  }

  private DeclaredArea areaOf(KeepOutObstacle keepOut) {
    AreaTitle title = AreaTitle.ofKeepOut(keepOut.id(), keepOut.replaces(), keepOut.party(), true);
    return new DeclaredArea(
        null,
        title,
        new ProtectedArea(
            keepOut.id(), false, keepOut.volumes(), List.of(), Set.of(), isEnabled(title)));
  }

  private boolean isEnabled(AreaTitle area) {
    return context
        .proximity()
        .exclusionStore()
        .filter(store -> store.isExcluded(area, true))
        .isEmpty();
  }
}
