package hotline.node.oracle;

import java.time.Instant;
import net.sf.geographiclib.Geodesic;
import net.sf.geographiclib.GeodesicData;

/**
 * The geographic position and start time of one test scenario. It converts the scenario's flat
 * coordinates to latitude and longitude with an azimuthal equidistant projection. Within the area
 * of a scenario, the projection distorts a distance of 5 NM by a few metres at most.
 */
record Site(double latitude, double longitude, Instant epoch) {
  private static final int GRID_ROWS = 31;
  private static final int GRID_COLUMNS = 36;

  /**
   * The step between the site indexes of consecutive seeds. It is coprime to the number of sites,
   * so consecutive seeds never share a site.
   */
  private static final int SITE_INDEX_STRIDE = 455;

  /**
   * The number of different sites, which is also the maximum number of consecutive seeds that can
   * run on one line without sharing a site.
   */
  static final int SITE_COUNT = GRID_ROWS * GRID_COLUMNS;

  /**
   * Returns the site for the scenario with the given seed. Sites lie on a grid between 60° S and
   * 60° N, and some are at longitude 180°.
   */
  static Site of(long seed, Instant epoch) {
    int site = Math.floorMod(seed, SITE_COUNT) * SITE_INDEX_STRIDE % SITE_COUNT;
    int row = site / GRID_COLUMNS;
    return new Site(-60 + 4.0 * row, -180 + 10.0 * (site % GRID_COLUMNS), epoch);
  }

  /**
   * Converts a point of the scenario to a geographic position. The result holds the latitude in
   * {@code lat2} and the longitude in {@code lon2}, in degrees.
   */
  GeodesicData toGeographicPosition(Point point) {
    return Geodesic.WGS84.Direct(
        latitude, longitude, Math.toDegrees(point.bearingRad()), point.lengthM());
  }

  Instant instantAt(long scenarioTimeS) {
    return epoch.plusSeconds(scenarioTimeS);
  }
}
