package hotline.safetynet;

import hotline.airspace.CellSets;
import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Ellipsoid;
import hotline.airspace.Extent;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.base.Reference;
import hotline.line.notice.Notice;
import hotline.positions.ReportedTracks;
import hotline.safetynet.area.AreaWarnings;
import hotline.safetynet.area.DeclaredArea;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.flight.LastSeen;
import hotline.safetynet.flight.PositionFix;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Kinematics;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftState;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds where an aircraft that a party's incomplete positions omit could meet one of ours. It may
 * be near any aircraft that the party reports, or anywhere in its active airspace, at any height.
 * This class is not thread-safe.
 */
final class Meetings {
  private static final double NEAR_M = 5 * 1852;
  private static final int AHEAD_S = 60;

  /** How long before and after its time an extent or a volume may hold its flight's aircraft. */
  private static final long TIME_MARGIN_US = 120_000_000;

  /** For how long an aircraft without a flight is assumed to fly on after it was last seen. */
  private static final long UNSEEN_FLIGHT_MAX_US = 300_000_000;

  private static final int CELL_LEVEL = 11;
  private static final int CELLS_MAX = 64;

  /**
   * A flight of the party that is near ours.
   *
   * @param ours identifies our aircraft, formation or unseen flight
   * @param isReported whether its reported aircraft is near, and not only its airspace
   */
  record Meeting(EntityId theirs, String ours, boolean isReported) {}

  /**
   * Our aircraft, and the places that are near it during the next minute.
   *
   * @param state null if it is not seen
   */
  private record Ours(String id, String name, Cells surroundings, @Nullable AircraftState state) {}

  /**
   * A cache of the cells around each unseen flight. A changed area is a new object, and so a new
   * key.
   */
  private IdentityHashMap<DeclaredArea, Cells> surroundingsByArea = new IdentityHashMap<>();

  /** Returns the present meetings, each with the name of our aircraft or flight. */
  Map<Meeting, String> find(
      TrafficPicture own,
      AreaWarnings.Airspace airspace,
      List<AircraftState> reported,
      List<Notice> theirFlights,
      long nowUs,
      long utcUs) {
    List<Ours> all = new ArrayList<>(unseenFlights(airspace, utcUs));
    all.addAll(aircraftOf(own, nowUs));
    Map<Meeting, String> found = new LinkedHashMap<>();
    for (AircraftState theirs : reported) {
      all.stream()
          .filter(ours ->
              ours.state == null
                  ? ours.surroundings.meets(reachOf(theirs, 1))
                  : comeNear(ours.state, theirs))
          .forEach(ours ->
              found.put(
                  new Meeting(ReportedTracks.flightOf(theirs.id()), ours.id, true), ours.name));
    }
    for (Notice flight : all.isEmpty() ? List.<Notice>of() : theirFlights) {
      List<Extent> extents = present(flight.extents(), Extent::times, utcUs);
      all.stream()
          .filter(ours -> extents.stream().anyMatch(each -> each.cells().meets(ours.surroundings)))
          .forEach(ours -> found.put(new Meeting(flight.entity(), ours.id, false), ours.name));
    }
    return found;
  }

  private List<Ours> unseenFlights(AreaWarnings.Airspace airspace, long utcUs) {
    var next = new IdentityHashMap<DeclaredArea, Cells>();
    List<Ours> found = new ArrayList<>();
    for (DeclaredArea each : airspace.areas()) {
      if (airspace.inSight().hidesAircraft(each)) {
        Cells cells =
            Objects.requireNonNullElseGet(
                surroundingsByArea.get(each), () -> surroundingsOf(each.area(), utcUs));
        next.put(each, cells);
        AreaTitle title = each.title();
        found.add(
            new Ours(
                title.entity(),
                Objects.requireNonNullElse(title.label(), Reference.ofNotice(title.flight())),
                cells,
                null));
      }
    }
    surroundingsByArea = next;
    return found;
  }

  private static Cells surroundingsOf(ProtectedArea area, long utcUs) {
    List<Cells> parts =
        Stream.concat(
                present(area.volumes(), Volume::times, utcUs).stream()
                    .map(each -> Cells.covering(each.footprint(), CELL_LEVEL, CELLS_MAX)),
                present(area.extents(), Extent::times, utcUs).stream().map(Extent::cells))
            .toList();
    return CellSets.widened(
        Cells.union(parts, CELLS_MAX), Math.round(NEAR_M * 1e3), CELL_LEVEL, CELLS_MAX);
  }

  /** Returns the parts of a flight that apply now, or all of them if it is early or overdue. */
  private static <T> List<T> present(List<T> parts, Function<T, TimeInterval> times, long utcUs) {
    var now = new TimeInterval(utcUs - TIME_MARGIN_US, utcUs + TIME_MARGIN_US);
    List<T> present = parts.stream().filter(each -> times.apply(each).overlaps(now)).toList();
    return present.isEmpty() ? parts : present;
  }

  /** Returns our aircraft that are seen, and those that have vanished and belong to no flight. */
  private static List<Ours> aircraftOf(TrafficPicture own, long nowUs) {
    List<Ours> found = new ArrayList<>();
    List<AircraftState> seen =
        own.scene().possibleStates().stream().filter(each -> own.isOwn(each.id())).toList();
    Map<String, Track> tracks = own.find(seen.stream().map(AircraftState::id));
    for (AircraftState each : seen) {
      String name =
          Optional.ofNullable(tracks.get(each.id())).map(Track::callsign).orElse(each.id());
      found.add(
          new Ours(
              own.formations().groupOf(each.id()).getFirst(),
              name,
              cellsOf(reachOf(each, NEAR_M)),
              each));
    }
    for (Strip each : own.unseenAircraft().toList()) {
      LastSeen last = each.seen();
      PositionFix fix = last == null ? null : last.fix();
      if (last != null
          && fix != null
          && each.expectedLoss() == null
          && !tracks.containsKey(last.track())
          && own.flights().strips().flightsOf(each).findAny().isEmpty()) {
        double hours =
            (AHEAD_S + Math.clamp(nowUs - fix.atUs(), 0, UNSEEN_FLIGHT_MAX_US) / 1e6) / 3_600;
        double radiusM = NEAR_M + Objects.requireNonNullElse(fix.knots(), 0) * hours * 1852;
        found.add(
            new Ours(
                last.track(),
                Objects.requireNonNullElse(each.name(), last.track()),
                cellsOf(new Circle(fix.position(), Math.round(radiusM * 1e3))),
                null));
      }
    }
    return found;
  }

  private static Cells cellsOf(Circle circle) {
    return Cells.covering(circle, CELL_LEVEL, CELLS_MAX);
  }

  /** Returns a circle that holds an aircraft's straight path for the next minute, with a margin. */
  private static Circle reachOf(AircraftState state, double marginM) {
    Kinematics middle = state.toMotion().after(AHEAD_S / 2.0);
    return new Circle(
        Position.ofDegrees(middle.latDegrees(), middle.lngDegrees()),
        Math.round(1e3 * (marginM + middle.speedMps() * AHEAD_S / 2)));
  }

  private static boolean comeNear(AircraftState one, AircraftState other) {
    var motion =
        new RelativeMotion(
            Math.IEEEremainder(one.lngDegrees() - other.lngDegrees(), 360)
                * Ellipsoid.eastPerDegree(one.latDegrees()),
            (one.latDegrees() - other.latDegrees()) * Ellipsoid.northPerDegree(one.latDegrees()),
            one.eastMps() - other.eastMps(),
            one.northMps() - other.northMps(),
            0,
            0);
    return motion.horizontalM(motion.nearest(0, AHEAD_S)) < NEAR_M;
  }
}
