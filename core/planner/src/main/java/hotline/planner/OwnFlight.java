package hotline.planner;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A flight of the planning party. If both its level and its time are locked, it never moves, but
 * the other flights must avoid it.
 *
 * @param volumes the flight as it is flown; at least one
 * @param declared the volumes that must be clear of other parties: the blocks of a broad flight,
 *     and otherwise the same volumes
 * @param offset how far earlier moves have displaced it since its officer last entered it. An
 *     offset beyond the limits is accepted, but a move on that axis must end within them
 * @param rebuilder null if a change of level shifts all volumes alike
 * @param <K> the type that identifies a flight
 */
public record OwnFlight<K>(
    K id,
    List<FlightVolume> volumes,
    List<FlightVolume> declared,
    Displacement offset,
    boolean levelLocked,
    boolean timeLocked,
    MoveConstraints constraints,
    @Nullable Rebuilder rebuilder) {
  /** Copies the volumes, and rejects a flight without any. */
  public OwnFlight {
    volumes = List.copyOf(volumes);
    declared = List.copyOf(declared);
    if (volumes.isEmpty() || declared.isEmpty()) {
      throw new IllegalArgumentException("own flight " + id + " needs at least one volume");
    }
  }

  /** Creates a flight that keeps its shape. */
  public OwnFlight(
      K id,
      List<FlightVolume> volumes,
      List<FlightVolume> declared,
      Displacement offset,
      boolean levelLocked,
      boolean timeLocked,
      MoveConstraints constraints) {
    this(id, volumes, declared, offset, levelLocked, timeLocked, constraints, null);
  }

  /** Creates an exact flight. */
  public OwnFlight(
      K id,
      List<FlightVolume> volumes,
      Displacement offset,
      boolean levelLocked,
      boolean timeLocked,
      MoveConstraints constraints) {
    this(id, volumes, volumes, offset, levelLocked, timeLocked, constraints, null);
  }

  /** Creates an exact flight without {@link MoveConstraints}. */
  public OwnFlight(
      K id,
      List<FlightVolume> volumes,
      Displacement offset,
      boolean levelLocked,
      boolean timeLocked) {
    this(id, volumes, offset, levelLocked, timeLocked, MoveConstraints.NONE);
  }

  /** Creates a flight that has not been moved and has no lock. */
  public OwnFlight(K id, List<FlightVolume> volumes) {
    this(id, volumes, Displacement.NONE, false, false);
  }

  /**
   * Returns a copy of this flight whose constraints forbid the given change of level, and every
   * larger change in the same direction. For example, after {@code withoutChangesFrom(-2000)} the
   * flight may descend by at most 1,999 ft, and its limit for climbs is unchanged.
   *
   * @param feet a change of level that is currently permitted; negative for a descent
   */
  OwnFlight<K> withoutChangesFrom(long feet) {
    return new OwnFlight<>(
        id,
        volumes,
        declared,
        offset,
        levelLocked,
        timeLocked,
        new MoveConstraints(
            feet < 0 ? -feet - 1 : constraints.descentMaxFeet(),
            feet > 0 ? feet - 1 : constraints.climbMaxFeet(),
            constraints.usableMovesOnly(),
            constraints.airborneAtUs(),
            constraints.altitudes()),
        rebuilder);
  }

  /** Returns a copy of this flight whose constraints forbid every change of level. */
  OwnFlight<K> atItsLevel() {
    return withoutChangesFrom(1).withoutChangesFrom(-1);
  }
}
