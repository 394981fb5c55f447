package hotline.node.points;

import hotline.airspace.Position;
import hotline.airspace.typed.Airfield;
import hotline.atlas.WorldGazetteer;
import hotline.safetynet.flight.Airfields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Every airfield that the node knows: the party's marked points, the bases of its settings and the
 * airports of the map. Routes and the watch both ask this class. Instances are immutable.
 */
public final class KnownAirfields implements Airfields {
  /** Another source may give an airfield's name to a position this far from it. */
  private static final double SAME_PLACE_NM = 1;

  /** Beyond this distance, the ground can differ greatly from that of a helipad on a summit. */
  private static final double SAME_ELEVATION_NM = 0.3;

  private static final double NM_PER_DEGREE = 60;

  private final NavigableMap<Long, List<ListedPlace>> ownByLatitude;

  KnownAirfields(List<ListedPlace> own) {
    ownByLatitude =
        own.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.positions().getFirst().latNanodegrees(),
                    TreeMap::new,
                    Collectors.toList()));
  }

  /** Returns the airfield at a position, if there is one. */
  public Optional<Airfield> at(Position position) {
    return ownNear(position, SAME_ELEVATION_NM).stream()
        .filter(each -> each.elevationFt() != null)
        .findFirst()
        .map(each -> new Airfield(each.elevationFt(), true))
        .or(() -> Airfield.ofAirportAt(position, WorldGazetteer.INSTANCE))
        .or(() ->
            ownNear(position, SAME_PLACE_NM).stream()
                .findFirst()
                .map(_ -> new Airfield(null, false)));
  }

  /**
   * Returns the lowest elevation of the party's airfields in range, or else that of the airports.
   * If none is known, an airfield counts as lying at sea level. An estimate could be too high, and
   * the watch would then take an aircraft in flight for one that has landed.
   */
  @Override
  public OptionalInt elevationFtNear(Position position, double rangeNm) {
    List<ListedPlace> own = ownNear(position, rangeNm);
    OptionalInt stated =
        own.stream()
            .map(ListedPlace::elevationFt)
            .filter(Objects::nonNull)
            .mapToInt(it -> it)
            .min();
    OptionalInt known =
        stated.isPresent() ? stated : WorldGazetteer.airportElevationFtNear(position, rangeNm);
    return known.isPresent() || own.isEmpty() ? known : OptionalInt.of(0);
  }

  /** Returns the party's own airfields within a short distance, the nearest first. */
  public List<ListedPlace> ownNear(Position position, double rangeNm) {
    long lat = position.latNanodegrees();
    long range = (long) Math.ceil(1e9 * rangeNm / NM_PER_DEGREE);
    List<ListedPlace> near = new ArrayList<>();
    for (List<ListedPlace> row :
        ownByLatitude.subMap(lat - range, true, lat + range, true).values()) {
      for (ListedPlace each : row) {
        if (distanceNm(each, position) <= rangeNm) {
          near.add(each);
        }
      }
    }
    near.sort(Comparator.comparingDouble(each -> distanceNm(each, position)));
    return near;
  }

  /** Returns the distance on a plane, because the watch asks about many tracks in each update. */
  private static double distanceNm(ListedPlace airfield, Position other) {
    Position at = airfield.positions().getFirst();
    double north = (other.latNanodegrees() - at.latNanodegrees()) / 1e9;
    double east = Math.IEEEremainder((other.lngNanodegrees() - at.lngNanodegrees()) / 1e9, 360);
    return NM_PER_DEGREE
        * Math.hypot(north, east * Math.cos(Math.toRadians(at.latNanodegrees() / 1e9)));
  }
}
