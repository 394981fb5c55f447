package hotline.flight;

import hotline.airspace.CorridorLine;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.line.commitment.ExactVolume;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Gives the blocks of a route at a flight level their {@linkplain CorridorLine centre line}. */
public final class CentreLines {
  private final List<ExactVolume> volumes;
  private final CorridorLine line;

  /** Examines some volumes of one flight, which must be in their declared order. */
  public CentreLines(Collection<ExactVolume> declared) {
    volumes = List.copyOf(declared);
    line = new CorridorLine(volumes.stream().map(CentreLines::blockOf).toList());
  }

  private static CorridorLine.Block blockOf(ExactVolume exact) {
    return new CorridorLine.Block(
        exact.path() == null && exact.volume().footprint() instanceof Outline outline
            ? outline.vertices()
            : List.of(),
        exact.volume().times());
  }

  /**
   * Returns the volumes, in which each piece of a leg at one flight level has its centre line as a
   * path. A piece whose neighbours are not known stays a block, because its direction is unknown.
   */
  public List<ExactVolume> withPaths() {
    return IntStream.range(0, volumes.size()).mapToObj(this::withPath).toList();
  }

  /** Returns whether the volumes are only level legs and the turns between them. */
  public boolean areOnlyLegs() {
    return !volumes.isEmpty()
        && IntStream.range(0, volumes.size())
            .allMatch(i -> line.isTurn(i) || withPath(i).path() != null);
  }

  /** Returns how far a volume reaches to each side of its recovered line, or 0 if it has none. */
  public long halfWidthMm(int index) {
    return line.halfWidthMm(index);
  }

  private ExactVolume withPath(int index) {
    ExactVolume block = volumes.get(index);
    HeightBand band = block.volume().heights();
    if (band.datum() != Datum.STANDARD_PRESSURE || band.highest() != band.floor()) {
      return block;
    }
    return line.pieceOf(index)
        .map(piece ->
            List.of(
                new PathPoint(piece.times().startUs(), piece.from(), band.floor()),
                new PathPoint(piece.times().endUs(), piece.to(), band.floor())))
        .map(points -> new ExactVolume(block.volume(), new FlightPath(points, band.datum())))
        .orElse(block);
  }
}
