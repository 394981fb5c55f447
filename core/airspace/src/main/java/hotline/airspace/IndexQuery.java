package hotline.airspace;

/**
 * A query on a {@link VolumeIndex}, with its heights converted to the datum of the tree being
 * searched. Its time and height bounds are exclusive.
 */
final class IndexQuery {
  private final CellBounds cellBounds;
  final long startUs;
  final long endUs;
  final long floor;
  final long ceiling;

  IndexQuery(Extent query, CellBounds cellBounds, Datum datum, long datumMarginFeet) {
    this.cellBounds = cellBounds;
    this.startUs = query.times().startUs();
    this.endUs = query.times().endUs();
    this.floor = query.heights().floorInDatum(datum, datumMarginFeet);
    this.ceiling = query.heights().ceilingInDatum(datum, datumMarginFeet);
  }

  boolean intersectsBox(float[] boxes, int offset) {
    return cellBounds.intersects(boxes, offset);
  }
}
