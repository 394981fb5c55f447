package hotline.node.watch.proximity;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.notice.Notice;
import hotline.node.watch.WatchContext;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.safetynet.danger.ForeignAircraft;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the strangers that fly in another party's declared airspace. Each call examines a limited
 * number of tracks, and the next call continues after them. This class is not thread-safe.
 */
final class DeclaredStrangers {
  private static final int TRACKS_PER_CALL_MAX = 500;

  /**
   * The number of calls over which a small picture is spread, so that a track is examined every 2
   * s.
   */
  private static final int CALLS_PER_ROUND = 4;

  private final WatchContext context;
  private int next;

  DeclaredStrangers(WatchContext context) {
    this.context = context;
  }

  void markNext(TrafficPicture picture, ForeignAircraft foreign, long datumMarginFt) {
    List<Track> tracks = picture.tracks();
    for (int left = Math.min(TRACKS_PER_CALL_MAX, Math.ceilDiv(tracks.size(), CALLS_PER_ROUND));
        left > 0;
        left--) {
      next = (next + 1) % tracks.size();
      Track track = tracks.get(next);
      Place place = track.place();
      Integer heightFt = track.pressureFt() == null ? track.geometricFt() : track.pressureFt();
      if (place != null
          && heightFt != null
          && track.state() == Track.State.LIVE
          && !track.onGround()
          && !picture.isOwn(track.id())
          && !foreign.isMarked(track.mainId())) {
        long marginFt = track.pressureFt() == null ? datumMarginFt : 0;
        Datum datum = Datum.STANDARD_PRESSURE;
        var around =
            new Volume(
                new Circle(new Position(place.latNanodegrees(), place.lngNanodegrees()), 1_000),
                new HeightBand(
                    datum,
                    Math.clamp(heightFt - marginFt - 1, datum.least(), datum.most() - 1),
                    Math.clamp(heightFt + marginFt + 1, datum.least() + 1, datum.most())),
                new TimeInterval(picture.utcUs(), picture.utcUs() + 1));
        partyAt(around, datumMarginFt)
            .ifPresent(party -> foreign.markDeclared(track.mainId(), party));
      }
    }
  }

  /**
   * Returns a party whose flight or keep-out covers a place. The exact volumes of most flights are
   * unknown.
   */
  private Optional<String> partyAt(Volume place, long datumMarginFt) {
    var extent =
        new Extent(
            Cells.covering(place.footprint(), Cells.LEVEL_MAX, Cells.COVERING_LEAST),
            place.heights(),
            place.times());
    return Stream.concat(
            context
                .notices()
                .findOverlapping(extent, datumMarginFt, /* includeOwn= */ false)
                .stream()
                .map(Notice::party),
            context.keepOuts().obstacles().stream()
                .filter(each ->
                    !each.own()
                        && each.volumes().stream()
                            .anyMatch(volume -> volume.overlaps(place, datumMarginFt)))
                .map(KeepOutObstacle::party))
        .findFirst();
  }
}
