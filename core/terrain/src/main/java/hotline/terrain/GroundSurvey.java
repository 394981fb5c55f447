package hotline.terrain;

import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface.Ground;
import hotline.airspace.typed.TypedPosition;
import hotline.text.BadInput;
import java.io.IOException;
import java.io.RandomAccessFile;
import org.jspecify.annotations.Nullable;

/**
 * Finds the lowest and highest ground elevations in a region, one DTED tile at a time. It reads the
 * elevation samples (posts) at all four corners of every grid cell that the region touches,
 * including those just outside the region. An instance is used by one thread for one region.
 */
final class GroundSurvey {
  /** The least vertical error that is assumed, whatever a file states. It is about 30 ft. */
  private static final int POST_ERROR_MIN_METRES = 9;

  private final Region region;
  private int postErrorMetres = POST_ERROR_MIN_METRES;
  private int lowestMetres = Integer.MAX_VALUE;
  private int highestMetres = Integer.MIN_VALUE;

  /** The largest difference in elevation between two adjacent samples. */
  private int largestStepMetres;

  GroundSurvey(Region region) {
    this.region = region;
  }

  /**
   * Includes the elevation samples of one tile that lie in or next to the region.
   *
   * @param west the tile's western edge in the region's longitudes, which may lie beyond ±180°
   */
  void add(DtedFile tile, int west) {
    postErrorMetres = Math.max(postErrorMetres, tile.accuracyMetres());
    int cells = tile.columns() - 1;
    int first = Math.clamp((long) Math.floor((region.west() - west) * cells), 0, cells);
    int last = Math.clamp((long) Math.ceil((region.east() - west) * cells), 0, cells);
    try (var file = new RandomAccessFile(tile.path().toFile(), "r")) {
      int[] previous = null;
      for (int column = first; column <= last; column++) {
        int[] posts = tile.readColumn(file, column);
        addColumn(tile, west + (double) column / cells, posts, previous);
        previous = posts;
      }
    } catch (IOException _) {
      throw DtedFile.unreadable(tile.path());
    }
  }

  private void addColumn(DtedFile tile, double lng, int[] posts, int @Nullable [] previous) {
    double step = 1.0 / (tile.columns() - 1);
    int south = tile.name().south();
    int cells = tile.rows() - 1;
    for (Region.Span span : region.spansBetween(lng - step, lng + step)) {
      int first = (int) Math.max(0, Math.floor((span.south() - south) * cells));
      int last = (int) Math.min(cells, Math.ceil((span.north() - south) * cells));
      for (int row = first; row <= last; row++) {
        if (posts[row] == DtedFile.VOID) {
          Position at = Position.ofDegrees(south + (double) row / cells, lng);
          throw new BadInput("terrain.void", tile.name().toString(), TypedPosition.readable(at));
        }
        lowestMetres = Math.min(lowestMetres, posts[row]);
        highestMetres = Math.max(highestMetres, posts[row]);
        if (row > first) {
          addStep(posts[row], posts[row - 1]);
        }
        if (previous != null && previous[row] != DtedFile.VOID) {
          addStep(posts[row], previous[row]);
        }
      }
    }
  }

  private void addStep(int metres, int neighbourMetres) {
    largestStepMetres = Math.max(largestStepMetres, Math.abs(metres - neighbourMetres));
  }

  /**
   * Returns the range of elevations, with a safety margin. A summit can lie between two samples, so
   * the margin includes half of the largest difference between adjacent samples. The margin is
   * therefore small on a plain, and large in steep terrain.
   */
  Ground result() {
    return new Ground(
        1_000L * lowestMetres,
        1_000L * highestMetres,
        1_000L * postErrorMetres + 500L * largestStepMetres);
  }
}
