package hotline.api.view;

import hotline.airspace.Position;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Decides whether a message can have to do with an event at a known place. */
public final class MessageRelevance {
  private static final long NEAR_MM = 50 * 1_852_000L;

  private MessageRelevance() {}

  /**
   * Returns whether a message states a place or an area that is more than 50 NM from a position.
   */
  public static boolean isElsewhere(
      MessagingViews.Message message, long latNanodegrees, long lngNanodegrees) {
    Position event = new Position(latNanodegrees, lngNanodegrees);
    KeepOutViews.KeepOutArea area = message.understood().keepOut();
    if (area == null) {
      FlightViews.Place place = message.place();
      return place != null
          && event.distanceMm(new Position(place.latNanodegrees(), place.lngNanodegrees()))
              > NEAR_MM;
    }
    List<Long> latLng = area.latLngNanodegrees();
    List<Position> points =
        IntStream.range(0, latLng.size() / 2)
            .mapToObj(i -> new Position(latLng.get(2 * i), latLng.get(2 * i + 1)))
            .toList();
    long reachMm = NEAR_MM + Objects.requireNonNullElse(area.radiusMm(), 0L);
    // The area lies within each circle that has one of its points as the centre and contains the
    // others.
    return points.stream()
        .anyMatch(centre ->
            event.distanceMm(centre)
                > reachMm + points.stream().mapToLong(centre::distanceMm).max().orElseThrow());
  }
}
