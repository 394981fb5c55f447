package hotline.planner;

import hotline.airspace.AgreedMinima;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The protected airspace of an own flight. Other parties' flights are compared with what it has
 * declared, and the party's own flights with what it flies. The two differ only for a broad flight.
 *
 * <p>All geometry after a move comes from here, so that it is what the move will declare. This
 * class is not thread-safe.
 */
final class OwnGeometry {
  private final Rebuilder.Shape shape;
  private final @Nullable Rebuilder rebuilder;
  private final AgreedMinima minima;
  private final FlightGeometry flown;
  private final FlightGeometry declared;
  private final Map<Long, Optional<OwnGeometry>> geometryByChange = new HashMap<>();
  private @Nullable OwnGeometry essential;

  private OwnGeometry(Rebuilder.Shape shape, @Nullable Rebuilder rebuilder, AgreedMinima minima) {
    this.shape = shape;
    this.rebuilder = rebuilder;
    this.minima = minima;
    declared = FlightGeometry.of(shape.declared(), minima);
    flown =
        shape.volumes().equals(shape.declared())
            ? declared
            : FlightGeometry.of(shape.volumes(), minima);
  }

  static OwnGeometry of(OwnFlight<?> flight, AgreedMinima minima) {
    Rebuilder rebuilder = flight.rebuilder();
    List<FlightVolume> essential =
        rebuilder == null ? flight.volumes() : rebuilder.essentialVolumes();
    return new OwnGeometry(
        new Rebuilder.Shape(flight.volumes(), flight.declared(), essential), rebuilder, minima);
  }

  /** Returns the geometry of an exact flight that keeps its shape. */
  static OwnGeometry of(List<FlightVolume> volumes, AgreedMinima minima) {
    return new OwnGeometry(new Rebuilder.Shape(volumes, volumes, volumes), null, minima);
  }

  /** Returns the volumes as they are flown. */
  List<FlightVolume> volumes() {
    return shape.volumes();
  }

  AgreedMinima minima() {
    return minima;
  }

  FlightGeometry flown() {
    return flown;
  }

  /** Returns the geometry of the {@linkplain Rebuilder#essentialVolumes essential volumes}. */
  OwnGeometry essential() {
    if (essential == null) {
      essential = shape.essential().equals(shape.volumes()) ? this : of(shape.essential(), minima);
    }
    return essential;
  }

  FlightGeometry declared() {
    return declared;
  }

  /**
   * Returns the flown geometry for a comparison with this party's flights, and otherwise the
   * declared one.
   */
  FlightGeometry towards(boolean isOwnParty) {
    return isOwnParty ? flown : declared;
  }

  boolean isRebuilt() {
    return rebuilder != null;
  }

  /**
   * Returns the geometry after a change of level, or empty if the {@link Rebuilder} refuses it. For
   * any other flight, the change must keep all heights valid.
   */
  Optional<OwnGeometry> afterChangeOf(long feet) {
    if (feet == 0) {
      return Optional.of(this);
    }
    return geometryByChange.computeIfAbsent(
        feet,
        _ ->
            rebuilder == null
                ? Optional.of(shiftedBy(new Displacement(feet, 0)))
                : rebuilder
                    .afterChangeOf(feet)
                    .map(rebuilt -> new OwnGeometry(rebuilt, null, minima)));
  }

  /** Returns the geometry after a move that {@link MoveRules} permits. */
  OwnGeometry after(Displacement move) {
    OwnGeometry raised = afterChangeOf(move.feet()).orElseThrow();
    return move.us() == 0 ? raised : raised.shiftedBy(new Displacement(0, move.us()));
  }

  private OwnGeometry shiftedBy(Displacement move) {
    return new OwnGeometry(
        new Rebuilder.Shape(
            MoveValidator.applyMove(shape.volumes(), move),
            MoveValidator.applyMove(shape.declared(), move),
            MoveValidator.applyMove(shape.essential(), move)),
        null,
        minima);
  }
}
