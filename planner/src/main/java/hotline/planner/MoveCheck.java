package hotline.planner;

import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Implements {@link Planner#check}. */
final class MoveCheck {
  private MoveCheck() {}

  /** A flight before and after the chosen moves. */
  private record Flown<K>(K id, boolean own, FlightGeometry before, FlightGeometry after) {}

  static <K> List<Rejection<K>> rejections(PlanningProblem<K> problem, Map<K, Displacement> moves) {
    moves.keySet().forEach(problem::indexOf);
    List<Rejection<K>> rejections = new ArrayList<>();
    List<Flown<K>> all = new ArrayList<>();
    List<Flown<K>> moved = new ArrayList<>();
    for (OwnFlight<K> flight : problem.own()) {
      FlightGeometry before = FlightGeometry.of(flight.volumes(), problem.minima());
      FlightGeometry after = before;
      Displacement move = moves.getOrDefault(flight.id(), Displacement.NONE);
      if (!move.equals(Displacement.NONE)) {
        Optional<Obstacle> obstacle =
            new MoveRules(flight, before, problem.limits(), problem.nowUs())
                .obstacle(move)
                .or(() -> SearchSpace.restriction(problem, flight.id(), move));
        if (obstacle.isPresent()) {
          rejections.add(new Rejection<>(flight.id(), obstacle.get(), null));
        } else {
          after = FlightGeometry.of(moved(flight.volumes(), move), problem.minima());
          moved.add(new Flown<>(flight.id(), true, before, after));
        }
      }
      all.add(new Flown<>(flight.id(), true, before, after));
    }
    for (OtherFlight<K> flight : problem.others()) {
      if (!flight.volumes().isEmpty()) {
        FlightGeometry geometry = FlightGeometry.of(flight.volumes(), problem.minima());
        all.add(new Flown<>(flight.id(), false, geometry, geometry));
      }
    }
    for (Flown<K> flight : moved) {
      for (Flown<K> other : all) {
        if (!other.id().equals(flight.id())
            && flight.after().conflictsWith(other.after())
            && !flight.before().conflictsWith(other.before())) {
          Obstacle reason = other.own() ? Obstacle.OWN_FLIGHTS : Obstacle.OTHER_FLIGHTS;
          rejections.add(new Rejection<>(flight.id(), reason, other.id()));
        }
      }
    }
    return List.copyOf(rejections);
  }

  private static List<FlightVolume> moved(List<FlightVolume> volumes, Displacement move) {
    return volumes.stream().map(each -> moved(each, move)).toList();
  }

  private static FlightVolume moved(FlightVolume declared, Displacement move) {
    HeightBand band = declared.volume().heights();
    TimeInterval times = declared.volume().times();
    long higher = move.height(band.datum());
    FlightPath path = declared.path();
    return new FlightVolume(
        new Volume(
            declared.volume().footprint(),
            new HeightBand(band.datum(), band.floor() + higher, band.ceiling() + higher),
            new TimeInterval(times.startUs() + move.us(), times.endUs() + move.us())),
        path == null ? null : path.shifted(move.us(), higher));
  }
}
