package hotline.node.feed;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface;
import hotline.atlas.WorldGazetteer;
import hotline.safetynet.flight.Airfields;
import hotline.safetynet.flight.LastSeen;
import hotline.safetynet.flight.PositionFix;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import hotline.terrain.Terrain;
import hotline.text.BadInput;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Situation;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The airports near our aircraft that have just fallen silent, with their elevations. The gazetteer
 * and the terrain are files, so a thread that may wait looks them up, in the time before a silent
 * track is lost. If it is late, the loss sounds.
 *
 * <p>This class is thread-safe.
 */
public final class KnownAirfields implements Airfields {
  private static final long SILENCE_US = 5_000_000;
  private static final double SEARCH_RANGE_NM = 10;
  private static final long RUNWAY_RADIUS_MM = 500_000;

  private final EarthSurface withoutTerrain = new Terrain(null);
  private volatile Map<Position, Map<Position, Integer>> elevationsFtByLastPosition = Map.of();

  /**
   * Looks up the airports as {@link #prepareFor(TrafficPicture, EarthSurface)} does, at sea level.
   */
  public void prepareFor(TrafficPicture picture) {
    prepareFor(picture, withoutTerrain);
  }

  /** Looks up the airports that the next losses may need. Only one thread may call this method. */
  public void prepareFor(TrafficPicture picture, EarthSurface surface) {
    Map<Position, Map<Position, Integer>> next = new HashMap<>();
    for (Strips.Followed each : picture.flights().strips().all()) {
      LastSeen seen = each.strip().seen();
      PositionFix last = seen == null ? null : seen.fix();
      if (each.strip().state() == Strip.State.AIRBORNE
          && last != null
          && picture.nowUs() - last.atUs() >= SILENCE_US) {
        Map<Position, Integer> known = elevationsFtByLastPosition.get(last.position());
        next.put(last.position(), known == null ? lookUp(last.position(), surface) : known);
      }
    }
    Stream<String> alerted =
        picture.situations().stream()
            .filter(each ->
                each.state() != Situation.State.PAST
                    && picture.isOwn(each.first()) != picture.isOwn(each.second()))
            .map(each -> picture.isOwn(each.first()) ? each.second() : each.first());
    for (Track stranger : picture.find(alerted).values()) {
      Place place = stranger.place();
      if (place != null && picture.nowUs() - stranger.placeUs() >= SILENCE_US) {
        var last = new Position(place.latNanodegrees(), place.lngNanodegrees());
        Map<Position, Integer> known = elevationsFtByLastPosition.get(last);
        next.put(last, known == null ? lookUp(last, surface) : known);
      }
    }
    elevationsFtByLastPosition = next;
  }

  private static Map<Position, Integer> lookUp(Position near, EarthSurface surface) {
    return WorldGazetteer.airportsNear(near, SEARCH_RANGE_NM).stream()
        .distinct()
        .collect(Collectors.toMap(each -> each, each -> elevationFtAt(each, surface)));
  }

  private static int elevationFtAt(Position airport, EarthSurface surface) {
    try {
      return (int) (surface.ground(new Circle(airport, RUNWAY_RADIUS_MM)).lowestMm() / 304.8);
    } catch (BadInput _) {
      return 0;
    }
  }

  @Override
  public OptionalInt elevationFtNear(Position position, double rangeNm) {
    return elevationsFtByLastPosition.getOrDefault(position, Map.of()).entrySet().stream()
        .filter(each -> each.getKey().distanceMm(position) <= rangeNm * 1_852e3)
        .mapToInt(Map.Entry::getValue)
        .min();
  }
}
