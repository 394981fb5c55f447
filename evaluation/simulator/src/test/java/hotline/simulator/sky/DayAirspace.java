package hotline.simulator.sky;

import hotline.api.view.FlightViews;
import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Measures how much airspace some volumes take, by sampling. Where they overlap, it counts once.
 */
final class DayAirspace {
  static final String COUNT_PREFIX = "NM² × 1,000 ft × min ahead after ";

  private static final int SAMPLES_PER_VOLUME = 2_000;

  /**
   * A volume on a flat map in nautical miles, with its heights in feet and its times in minutes.
   */
  private record Box(Shape area, double floor, double ceiling, double start, double end) {
    boolean contains(double x, double y, double feet, double minute) {
      return floor <= feet
          && feet <= ceiling
          && start <= minute
          && minute <= end
          && area.contains(x, y);
    }
  }

  private DayAirspace() {}

  /**
   * Returns the product of area, height and time from an instant on, in NM², 1,000 ft and minutes.
   */
  static int productOf(List<FlightViews.Volume> volumes, Instant from) {
    List<Box> boxes =
        volumes.stream()
            .filter(each -> each.end().isAfter(from))
            .map(each -> toBox(each, from))
            .toList();
    var random = new SplittableRandom(1);
    double sum = 0;
    for (Box box : boxes) {
      Rectangle2D bounds = box.area.getBounds2D();
      double height = box.ceiling - box.floor;
      double share =
          bounds.getWidth()
              * bounds.getHeight()
              * height
              / 1_000
              * (box.end - box.start)
              / SAMPLES_PER_VOLUME;
      for (int i = 0; i < SAMPLES_PER_VOLUME; i++) {
        double x = bounds.getX() + random.nextDouble() * bounds.getWidth();
        double y = bounds.getY() + random.nextDouble() * bounds.getHeight();
        double feet = box.floor + random.nextDouble() * height;
        double minute = box.start + random.nextDouble() * (box.end - box.start);
        if (box.contains(x, y, feet, minute)) {
          sum += share / boxes.stream().filter(each -> each.contains(x, y, feet, minute)).count();
        }
      }
    }
    return (int) Math.round(sum);
  }

  static boolean contains(FlightViews.Volume volume, DayPlace place) {
    return areaOf(volume).contains(eastNm(place.lat(), place.lng()), 60 * place.lat());
  }

  private static double eastNm(double lat, double lng) {
    return 60 * (lng - SceneArea.ORIGIN_LNG) * Math.cos(Math.toRadians(lat));
  }

  private static Box toBox(FlightViews.Volume volume, Instant from) {
    FlightViews.Band band = volume.band();
    return new Box(
        areaOf(volume),
        band.toFeet(band.floor()),
        band.toFeet(band.ceiling()),
        Math.max(0, Duration.between(from, volume.start()).toMillis() / 6e4),
        Duration.between(from, volume.end()).toMillis() / 6e4);
  }

  private static Shape areaOf(FlightViews.Volume volume) {
    List<Long> latLng = volume.outlineLatLngNanodegrees();
    var outline = new Path2D.Double();
    for (int i = 0; i < latLng.size(); i += 2) {
      double lat = latLng.get(i) / 1e9;
      double x = eastNm(lat, latLng.get(i + 1) / 1e9);
      Long radiusMm = volume.radiusMm();
      if (radiusMm != null) {
        double nm = radiusMm / 1_852e3;
        return new Ellipse2D.Double(x - nm, 60 * lat - nm, 2 * nm, 2 * nm);
      }
      if (i == 0) {
        outline.moveTo(x, 60 * lat);
      } else {
        outline.lineTo(x, 60 * lat);
      }
    }
    return outline;
  }
}
