package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.TypedDistance;
import hotline.line.commitment.ExactVolume;
import java.util.ArrayList;
import java.util.List;

/**
 * Where and when a flight begins and ends. It decides whether one aircraft can fly two flights in
 * succession. This class is immutable.
 */
public final class FlightEnds {
  /** The longest time between the end of a flight and the start of one that continues it. */
  public static final long GAP_MAX_US = 5 * 60_000_000L;

  /** How long before the end of a flight one that continues it may start. */
  private static final long OVERLAP_MAX_US = 2 * 60_000_000L;

  /** How long after its start an area may be entered, and how long before its end it is left. */
  private static final long AREA_SLACK_US = 3 * 60_000_000L;

  /** Half of the distance up to which two points count as the same place. */
  private static final long POINT_RADIUS_MM = 5 * TypedDistance.NAUTICAL_MILE_MM / 2;

  /** A place at which the flight may begin or end, with the earliest and the latest time. */
  private record End(Footprint place, long fromUs, long toUs) {
    static End at(Position point, long fromUs, long toUs) {
      return new End(new Circle(point, POINT_RADIUS_MM), fromUs, toUs);
    }

    boolean leadsTo(End start) {
      return start.fromUs - toUs <= GAP_MAX_US
          && fromUs - start.toUs <= OVERLAP_MAX_US
          && place.intersects(start.place);
    }

    End alsoShiftedBy(long us) {
      return new End(place, fromUs + Math.min(0, us), toUs + Math.max(0, us));
    }
  }

  private final List<End> starts;
  private final List<End> ends;

  private FlightEnds(List<End> starts, List<End> ends) {
    this.starts = starts;
    this.ends = ends;
  }

  /** Returns the ends as another party may learn them. A broad flight has those of its blocks. */
  public static FlightEnds asDeclared(FlightAirspace airspace) {
    return airspace.isBroad() ? ofBlocks(airspace.declared()) : ofRoute(airspace.flown());
  }

  /**
   * Returns the ends of the route, with and without its local shift. They may be secret, so they
   * serve only the checks that concern this party.
   */
  static FlightEnds asFlown(FlightAirspace airspace) {
    if (airspace.form() != FlightAirspace.Form.BROAD) {
      return asDeclared(airspace);
    }
    FlightEnds route = ofRoute(airspace.flown());
    long backUs = -airspace.localShiftUs();
    return new FlightEnds(
        route.starts.stream().map(each -> each.alsoShiftedBy(backUs)).toList(),
        route.ends.stream().map(each -> each.alsoShiftedBy(backUs)).toList());
  }

  /** The period of blocks is rounded outward, and includes a margin that grows with the flight. */
  private static FlightEnds ofBlocks(List<ExactVolume> blocks) {
    List<End> starts = new ArrayList<>();
    List<End> ends = new ArrayList<>();
    long slackUs = GridBlocks.PERIOD_STEP_US + AREA_SLACK_US;
    for (ExactVolume each : blocks) {
      Footprint place = each.volume().footprint();
      TimeInterval period = each.volume().times();
      long growthUs = (period.endUs() - period.startUs()) / 6;
      starts.add(new End(place, period.startUs(), period.startUs() + slackUs));
      ends.add(new End(place, period.endUs() - slackUs - growthUs, period.endUs()));
    }
    return new FlightEnds(starts, ends);
  }

  private static FlightEnds ofRoute(FlownRoute route) {
    Sortie sortie = route.sortie();
    if (sortie == null) {
      return ofVolumes(route.volumes());
    }
    List<End> starts = new ArrayList<>();
    List<End> ends = new ArrayList<>();
    starts.add(End.at(sortie.origin(), sortie.startUs(), sortie.startUs()));
    ends.add(End.at(sortie.legs().getLast().place(), route.arrivalUs(), sortie.endUs()));
    // An aircraft can enter or leave a stay anywhere.
    for (Sortie.Piece each : sortie.pieces()) {
      if (sortie.legs().get(each.leg()).isStay()) {
        Footprint stay = each.level().volume().footprint();
        if (each.startUs() == sortie.startUs()) {
          starts.add(new End(stay, each.startUs(), each.startUs() + AREA_SLACK_US));
        }
        if (each.endUs() == sortie.endUs()) {
          ends.add(new End(stay, each.endUs() - AREA_SLACK_US, each.endUs()));
        }
      }
    }
    return new FlightEnds(starts, ends);
  }

  private static FlightEnds ofVolumes(List<ExactVolume> volumes) {
    List<End> starts = new ArrayList<>();
    List<End> ends = new ArrayList<>();
    for (ExactVolume each : volumes) {
      FlightPath path = each.path();
      TimeInterval times = path == null ? each.volume().times() : path.times();
      long startUs = times.startUs();
      long endUs = times.endUs();
      if (path == null) {
        starts.add(new End(each.volume().footprint(), startUs, startUs + AREA_SLACK_US));
        ends.add(new End(each.volume().footprint(), endUs - AREA_SLACK_US, endUs));
      } else {
        starts.add(End.at(path.points().getFirst().position(), startUs, startUs));
        ends.add(End.at(path.points().getLast().position(), endUs, endUs));
      }
    }
    long firstUs = starts.stream().mapToLong(End::fromUs).min().orElse(0);
    long lastUs = ends.stream().mapToLong(End::toUs).max().orElse(0);
    starts.removeIf(each -> each.fromUs > firstUs);
    ends.removeIf(each -> each.toUs < lastUs);
    return new FlightEnds(starts, ends);
  }

  /**
   * Returns whether another flight begins where and when this one ends. It is false if the volumes
   * of either are not known.
   */
  public boolean isContinuedBy(FlightEnds next) {
    return next.starts.stream()
        .anyMatch(start ->
            starts.stream().anyMatch(own -> own.fromUs <= start.fromUs)
                && ends.stream().anyMatch(end -> end.leadsTo(start)));
  }

  /** Returns whether either flight continues the other. */
  public boolean adjoins(FlightEnds other) {
    return isContinuedBy(other) || other.isContinuedBy(this);
  }
}
