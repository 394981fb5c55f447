package hotline.node.oracle;

import hotline.api.request.NoticeRequest;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import net.sf.geographiclib.GeodesicData;

/**
 * A random sortie as its pilot knows it. It leads from a base over one point to an orbit, and over
 * another point back to the base.
 *
 * @param isSlow whether it flies below 200 kt, and at altitudes instead of flight levels
 * @param points the base, the three points in the air, and the base again
 * @param levelsFt the level on the way to each point but the first
 * @param orbitFloorFt the floor of the orbit, which is 1,000 ft deep
 */
record SortiePlan(
    String label,
    String party,
    boolean isBroad,
    boolean isSlow,
    long takeOffS,
    long elevationFt,
    long knots,
    long slowestFpm,
    List<Point> points,
    List<Long> levelsFt,
    long orbitFloorFt,
    long orbitS,
    long radiusNm) {
  static final int ORBIT_POINT = 2;
  static final long ORBIT_DEPTH_FT = 1_000;
  static final double NM_M = 1_852;

  private static final double LEG_MIN_M = 25 * NM_M;

  /** Draws a sortie. The bases of the two parties are 60 NM apart. */
  static SortiePlan draw(String label, String party, Chance chance) {
    boolean isNorth = party.equals("north");
    var base = new Point(0, (isNorth ? 30 : -30) * NM_M);
    List<Point> points = new ArrayList<>(List.of(base));
    while (points.size() < 4) {
      var next = new Point(chance.between(-60, 60) * NM_M, chance.between(-60, 60) * NM_M);
      if (next.minus(points.getLast()).lengthM() >= LEG_MIN_M
          && next.minus(base).lengthM() >= LEG_MIN_M) {
        points.add(next);
      }
    }
    points.add(base);
    long levelFt = 1_000 * chance.between(12, 23);
    List<Long> levelsFt = new ArrayList<>();
    while (levelsFt.size() < 4) {
      levelsFt.add(levelFt + 1_000 * chance.between(-2, 2));
    }
    return new SortiePlan(
        label,
        party,
        chance.oneIn(6),
        false,
        60 * chance.between(0, 40),
        isNorth ? 1_400 : 200,
        10 * chance.between(24, 36),
        500 * chance.between(2, 8),
        points,
        levelsFt,
        levelFt + 1_000 * chance.between(-2, 2),
        60 * chance.between(10, 30),
        chance.between(4, 10));
  }

  /** Returns this sortie at half its speed, with altitudes in place of its flight levels. */
  SortiePlan slowed() {
    return new SortiePlan(
        label,
        party,
        isBroad,
        true,
        takeOffS,
        elevationFt,
        knots / 2,
        slowestFpm,
        points,
        levelsFt,
        orbitFloorFt,
        orbitS,
        radiusNm);
  }

  SortiePlan movedBy(long feet, long seconds) {
    return new SortiePlan(
        label,
        party,
        isBroad,
        isSlow,
        takeOffS + seconds,
        elevationFt,
        knots,
        slowestFpm,
        points,
        levelsFt.stream().map(each -> each + feet).toList(),
        orbitFloorFt + feet,
        orbitS,
        radiusNm);
  }

  NoticeRequest.Declare toRequest(Site site) {
    List<String> places = points.stream().map(each -> write(site, each)).toList();
    List<String> rows =
        List.of(
            "%s [take off %d ft, %d kt, rate %d ft/min]"
                .formatted(places.get(0), elevationFt, knots, slowestFpm),
            "%s [%s]".formatted(places.get(1), level(levelsFt.get(0))),
            "%s [%s]".formatted(places.get(2), level(levelsFt.get(1))),
            "%s [%s-%s, stay %d min, radius %d NM]"
                .formatted(
                    places.get(2),
                    level(orbitFloorFt),
                    level(orbitFloorFt + ORBIT_DEPTH_FT),
                    orbitS / 60,
                    radiusNm),
            "%s [%s]".formatted(places.get(3), level(levelsFt.get(2))),
            "%s [%s, land %d ft]".formatted(places.get(4), level(levelsFt.get(3)), elevationFt));
    String start = site.instantAt(takeOffS).toString();
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .broad(isBroad)
        .route(
            new NoticeRequest.Route(
                List.of(String.join(" to ", rows)), null, null, null, start, null, null))
        .build();
  }

  private String level(long feet) {
    return isSlow ? feet + " ft AMSL" : String.format(Locale.ROOT, "FL%03d", feet / 100);
  }

  private static String write(Site site, Point point) {
    GeodesicData at = site.toGeographicPosition(point);
    return String.format(
        Locale.ROOT,
        "%.7f %s %.7f %s",
        Math.abs(at.lat2),
        at.lat2 < 0 ? "S" : "N",
        Math.abs(at.lon2),
        at.lon2 < 0 ? "W" : "E");
  }
}
