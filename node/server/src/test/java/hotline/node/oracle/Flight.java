package hotline.node.oracle;

import java.util.List;
import java.util.Locale;

/**
 * A generated flight, as the separation tests model it independently of the main code. Its values
 * are never read back from a node.
 *
 * @param label a name for the flight that is unique on the line and contains the random seed
 */
record Flight(
    String label,
    String party,
    InputForm form,
    HeightReference reference,
    List<FlightSegment> pieces) {
  /**
   * The vertical reference from which the heights of a flight are measured: standard pressure, the
   * WGS 84 ellipsoid or mean sea level. The model measures a flight of the last kind from the
   * ellipsoid too, and subtracts the geoid only when it writes the declaration.
   */
  enum HeightReference {
    PRESSURE,
    ELLIPSOID,
    SEA_LEVEL
  }

  Flight movedBy(Point horizontalOffset, long verticalShiftFt, long timeShiftS) {
    List<FlightSegment> moved =
        pieces.stream()
            .map(piece -> piece.movedBy(horizontalOffset, verticalShiftFt, timeShiftS))
            .toList();
    return new Flight(label, party, form, reference, moved);
  }

  long startS() {
    return pieces.getFirst().startS();
  }

  long endS() {
    return pieces.getLast().endS();
  }

  long lowestFt() {
    return pieces.stream().mapToLong(FlightSegment::lowestFt).min().orElseThrow();
  }

  long highestFt() {
    return pieces.stream().mapToLong(FlightSegment::highestFt).max().orElseThrow();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%s (%s, %s, %d to %d ft %s, %d to %d s)",
        label,
        party,
        form,
        lowestFt(),
        highestFt(),
        reference,
        startS(),
        endS());
  }
}
