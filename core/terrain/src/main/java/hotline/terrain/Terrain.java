package hotline.terrain;

import hotline.airspace.Footprint;
import hotline.airspace.typed.EarthSurface;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The Earth's surface according to the EGM96 geoid, a folder of DTED files and the built-in
 * estimate of the highest ground. The folder is scanned once, when a ground elevation is first
 * needed. This class is thread-safe.
 */
public final class Terrain implements EarthSurface {
  /** The maximum number of tiles under one footprint: about 2 GB at the highest resolution. */
  private static final int TILES_PER_FOOTPRINT_MAX = 64;

  /**
   * How far a footprint may overlap a tile before that tile is required: about one metre. Without
   * this tolerance, an outline along the edge of a tile would also require the adjacent tile.
   */
  private static final double EDGE_TOLERANCE_DEGREES = 1e-5;

  private static final int REPORTED_MISSING_TILES_MAX = 6;
  private static final int CACHED_FOOTPRINTS_MAX = 4_096;

  private final @Nullable Path folder;
  private @Nullable TerrainFolder files;

  /**
   * Caches recent elevations, because each preview, check and declaration of a flight needs them.
   */
  private final Map<Footprint, Ground> groundCache =
      Collections.synchronizedMap(
          new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Footprint, Ground> eldest) {
              return size() > CACHED_FOOTPRINTS_MAX;
            }
          });

  /** A one-degree cell. As in {@link Region}, its western longitude may lie beyond ±180°. */
  private record DegreeCell(int south, int west) {
    TileName tileName() {
      return new TileName(south, west);
    }
  }

  /**
   * Creates a terrain model without reading any files yet.
   *
   * @param folder the folder of DTED files; if null, only sea level and the estimate are known
   */
  public Terrain(@Nullable Path folder) {
    this.folder = folder;
  }

  @Override
  public SeaLevel seaLevel(Footprint footprint) {
    return Geoid.range(Region.of(footprint));
  }

  @Override
  public Ground ground(Footprint footprint) {
    Ground ground = groundCache.get(footprint);
    if (ground == null) {
      ground = survey(scannedFolder(), Region.of(footprint));
      groundCache.put(footprint, ground);
    }
    return ground;
  }

  @Override
  public OptionalLong estimateHighestGroundMm(Footprint footprint) {
    return HighestGround.under(footprint);
  }

  private synchronized TerrainFolder scannedFolder() {
    if (folder == null) {
      throw new BadInput("terrain.not-configured");
    }
    if (files == null) {
      files = TerrainFolder.scan(folder);
    }
    return files;
  }

  private static Ground survey(TerrainFolder files, Region region) {
    List<DegreeCell> cells = cellsUnder(region);
    List<String> missing =
        cells.stream()
            .map(DegreeCell::tileName)
            .filter(name -> files.find(name).isEmpty())
            .map(TileName::toString)
            .limit(REPORTED_MISSING_TILES_MAX)
            .toList();
    if (!missing.isEmpty()) {
      Sentence error = Sentence.of("terrain.missing", missing);
      throw new BadInput(
          files.problems().stream().findFirst().map(error::followedBy).orElse(error));
    }
    GroundSurvey survey = new GroundSurvey(region);
    cells.forEach(cell -> survey.add(files.find(cell.tileName()).orElseThrow(), cell.west()));
    return survey.result();
  }

  private static List<DegreeCell> cellsUnder(Region region) {
    List<DegreeCell> cells = cellsUnder(region, EDGE_TOLERANCE_DEGREES);
    // A region that is narrower than the tolerance can lie entirely on the edge of a tile.
    return cells.isEmpty() ? cellsUnder(region, 0) : cells;
  }

  private static List<DegreeCell> cellsUnder(Region region, double tolerance) {
    List<DegreeCell> cells = new ArrayList<>();
    double east = region.east();
    for (int west = (int) Math.floor(region.west()); west <= east; west++) {
      for (Region.Span span : region.spansBetween(west + tolerance, west + 1 - tolerance)) {
        int south = (int) Math.floor(span.south() + tolerance);
        for (; south + tolerance <= span.north(); south++) {
          if (!cells.contains(new DegreeCell(south, west))) {
            cells.add(new DegreeCell(south, west));
          }
          if (cells.size() > TILES_PER_FOOTPRINT_MAX) {
            throw new BadInput("terrain.too-large", TILES_PER_FOOTPRINT_MAX);
          }
        }
      }
    }
    return cells;
  }
}
