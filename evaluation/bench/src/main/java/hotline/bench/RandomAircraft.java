package hotline.bench;

import hotline.traffic.report.Place;
import hotline.traffic.search.Movers;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A randomly generated airliner that flies at 200 to 250 m/s between FL100 and FL400. One aircraft
 * in three is climbing or descending.
 */
record RandomAircraft(
    Place position, double heightFt, double eastMps, double northMps, double climbFps) {
  private static final double KM_PER_DEGREE = 111.2;

  /**
   * Returns a reproducible set of aircraft in a square with sides of 1,000 km. For more than 20,000
   * aircraft, the sides are 3,000 km.
   */
  static List<RandomAircraft> generateScene(int count) {
    SplittableRandom random = new SplittableRandom(1);
    double halfKm = count > 20_000 ? 1_500 : 500;
    List<RandomAircraft> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      double lat = 47 + random.nextDouble(-halfKm, halfKm) / KM_PER_DEGREE;
      double lng =
          random.nextDouble(-halfKm, halfKm) / KM_PER_DEGREE / Math.cos(Math.toRadians(lat));
      double track = random.nextDouble(2 * Math.PI);
      double speed = random.nextDouble(200, 250);
      boolean climbs = random.nextInt(3) == 0;
      all.add(
          new RandomAircraft(
              new Place(Math.round(lat * 1e9), Math.round(lng * 1e9)),
              1_000.0 * random.nextInt(10, 41),
              speed * Math.sin(track),
              speed * Math.cos(track),
              climbs ? random.nextDouble(-40, 40) : 0));
    }
    return all;
  }

  static Movers toMovers(List<RandomAircraft> scene) {
    Movers movers = new Movers(scene.size());
    for (RandomAircraft each : scene) {
      movers.add(each.position, each.heightFt, each.eastMps, each.northMps, each.climbFps);
    }
    return movers;
  }
}
