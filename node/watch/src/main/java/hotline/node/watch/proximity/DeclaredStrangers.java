package hotline.node.watch.proximity;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.alarms.TitleNames;
import hotline.line.base.Reference;
import hotline.line.notice.Notice;
import hotline.node.watch.WatchContext;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.safetynet.danger.ForeignAircraft;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the aircraft that fly in another party's declared airspace. Each call examines a limited
 * number of tracks, and the next call continues after them. Only {@link #descriptions} may be
 * called by several threads.
 */
final class DeclaredStrangers {
  private static final int TRACKS_PER_CALL_MAX = 500;

  /**
   * The number of calls over which a small picture is spread, so that a track is examined every 2
   * s.
   */
  private static final int CALLS_PER_ROUND = 4;

  private static final int FLIGHTS_NAMED_MAX = 3;

  private final WatchContext context;
  private final Map<String, Sentence> descriptionsById = new ConcurrentHashMap<>();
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
      examine(tracks.get(next), picture, foreign, datumMarginFt);
    }
    descriptionsById.keySet().retainAll(picture.find(descriptionsById.keySet().stream()).keySet());
  }

  /**
   * Returns a description of the other parties' flights whose airspace contains each track, by the
   * track's ID.
   */
  Map<String, Sentence> descriptions() {
    return Map.copyOf(descriptionsById);
  }

  private void examine(
      Track track, TrafficPicture picture, ForeignAircraft foreign, long datumMarginFt) {
    Place place = track.place();
    if (place == null || track.state() != Track.State.LIVE || track.onGround()) {
      descriptionsById.remove(track.id());
      return;
    }
    var around =
        new Volume(
            new Circle(new Position(place.latNanodegrees(), place.lngNanodegrees()), 1_000),
            heightsOf(track, datumMarginFt),
            new TimeInterval(picture.utcUs(), picture.utcUs() + 1));
    var extent =
        new Extent(
            Cells.covering(around.footprint(), Cells.LEVEL_MAX, Cells.COVERING_LEAST),
            around.heights(),
            around.times());
    List<Notice> flights =
        context.notices().findOverlapping(extent, datumMarginFt, /* includeOwn= */ false);
    descriptionsById.compute(track.id(), (_, _) -> describe(flights, track, around, datumMarginFt));
    if (track.hasHeight() && !picture.isOwn(track.id()) && !foreign.isMarked(track.mainId())) {
      Stream.concat(
              flights.stream().map(Notice::party),
              context.keepOuts().obstacles().stream()
                  .filter(each ->
                      !each.own()
                          && each.volumes().stream()
                              .anyMatch(volume -> volume.overlaps(around, datumMarginFt)))
                  .map(KeepOutObstacle::party))
          .findFirst()
          .ifPresent(party -> foreign.markDeclared(track.mainId(), party));
    }
  }

  private static HeightBand heightsOf(Track track, long datumMarginFt) {
    Datum datum = Datum.STANDARD_PRESSURE;
    Integer heightFt = track.pressureFt() == null ? track.geometricFt() : track.pressureFt();
    if (heightFt == null) {
      return new HeightBand(datum, datum.least(), datum.most());
    }
    long marginFt = track.pressureFt() == null ? datumMarginFt : 0;
    return new HeightBand(
        datum,
        Math.clamp(heightFt - marginFt - 1, datum.least(), datum.most() - 1),
        Math.clamp(heightFt + marginFt + 1, datum.least() + 1, datum.most()));
  }

  /**
   * Names the flights whose disclosed volumes hold a track, or else those whose extents do. The
   * exact volumes of most flights are unknown.
   */
  private @Nullable Sentence describe(
      List<Notice> flights, Track track, Volume place, long datumMarginFt) {
    if (flights.isEmpty()) {
      return null;
    }
    List<Notice> exact =
        flights.stream()
            .filter(_ -> track.hasHeight())
            .filter(each ->
                context.flights().volumesOf(each.versionRef()).stream()
                    .anyMatch(known -> known.volume().overlaps(place, datumMarginFt)))
            .toList();
    List<Notice> named = exact.isEmpty() ? flights : exact;
    String names =
        named.stream()
            .limit(FLIGHTS_NAMED_MAX)
            .map(each -> TitleNames.flightOf(each.party(), Reference.ofNotice(each.entity())))
            .collect(Collectors.joining(", ", "", named.size() > FLIGHTS_NAMED_MAX ? ", …" : ""));
    return Sentence.of(
        exact.isEmpty() ? "traffic.track.in-or-near" : "traffic.track.inside",
        new TitleNames.Identifier(names));
  }
}
