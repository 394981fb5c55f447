package hotline.console.present;

import com.google.common.geometry.S2LatLng;
import hotline.api.input.DeclaredPath;
import hotline.api.input.PlaceReader.ShortName;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.api.view.FlightViews;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Names a route in a few words for a row of a table: by its longest orbit, as in "Orbit at Chur",
 * or else by its ends, as in "Bern–Samedan" and "Schwyz and back". The name never contains
 * coordinates. {@link FlightText#where} gives the whole route.
 */
public final class RouteName {
  private RouteName() {}

  /** Names a declared flight. Of another party's flight, only the coarse extent is described. */
  public static Sentence of(PageContext page, FlightText flight) {
    FlightViews.Notice notice = flight.notice();
    if (!notice.own() || notice.flownVolumes().isEmpty()) {
      return flight.whereText();
    }
    return flight
        .entered()
        .filter(EnteredFlight::isRoute)
        .map(route -> of(page, route))
        .orElseGet(() -> ofVolumes(page, notice.flownVolumes()));
  }

  /** Names a flight for which {@link EnteredFlight#isRoute} holds. It need not be declared. */
  public static Sentence of(PageContext page, EnteredFlight route) {
    List<Long> latLng = route.routeLatLng();
    EnteredSortie sortie = route.sortie();
    List<Leg> legs = sortie == null ? List.of() : sortie.legs();
    return longestOf(SortieLegs.orbitsOf(legs), Kind.STAY)
        .map(stay -> orbitAt(placeOf(page, latLng, stay.row())))
        .orElseGet(() -> ofPoints(page, latLng, longestOf(legs, Kind.LANDING).map(Leg::row)));
  }

  /** Names one or more exact volumes. */
  public static Sentence ofVolumes(PageContext page, List<FlightViews.Volume> volumes) {
    List<Long> path =
        volumes.stream()
            .filter(volume -> volume.path() != null)
            .flatMap(volume -> DeclaredPath.of(volume).stream())
            .flatMap(point -> List.of(point.latNanodegrees(), point.lngNanodegrees()).stream())
            .toList();
    if (!path.isEmpty()) {
      return ofPoints(page, path, Optional.empty());
    }
    List<Long> centres = volumes.stream().flatMap(volume -> centreOf(volume).stream()).toList();
    return volumes.size() > 1
        ? ofPoints(page, centres, Optional.empty())
        : areaAt(placeOf(page, centres, 0));
  }

  /** Names an area by the middle of its corners, which are latitudes and longitudes. */
  public static Sentence ofArea(PageContext page, List<Long> outline) {
    S2LatLng centre =
        new S2LatLng(
            IntStream.range(0, outline.size() / 2)
                .mapToObj(i -> FlightPlace.toPoint(outline.get(2 * i), outline.get(2 * i + 1)))
                .reduce((sum, each) -> sum.add(each))
                .orElseThrow());
    return areaAt(placeOf(page, toLatLng(centre), 0));
  }

  /** Returns the name of a point of a route, or empty if no named point or town is near. */
  public static Optional<ShortName> placeOf(PageContext page, List<Long> latLng, int point) {
    return page.api()
        .fieldReader()
        .placeReader()
        .shortName(latLng.get(2 * point), latLng.get(2 * point + 1));
  }

  private static Optional<Leg> longestOf(List<Leg> legs, Kind kind) {
    return legs.stream()
        .filter(leg -> leg.kind() == kind && durationOf(leg).isPositive())
        .max(Comparator.comparing(RouteName::durationOf));
  }

  private static Duration durationOf(Leg leg) {
    return Duration.between(leg.span().start(), leg.span().end());
  }

  /** Names a route by its ends, and a round trip by its stop or else by its farthest point. */
  private static Sentence ofPoints(PageContext page, List<Long> latLng, Optional<Integer> stop) {
    Optional<String> from = placeOf(page, latLng, 0).map(ShortName::text);
    Optional<String> to = placeOf(page, latLng, latLng.size() / 2 - 1).map(ShortName::text);
    if (from.isEmpty() || to.isEmpty()) {
      return from.map(name -> Sentence.of("route.from", name))
          .or(() -> to.map(name -> Sentence.of("route.to", name)))
          .orElse(Sentence.of("route.unnamed"));
    }
    if (!from.equals(to)) {
      return Sentence.of("route.ends", from.get(), to.get());
    }
    return placeOf(page, latLng, stop.orElseGet(() -> farthestPoint(latLng)))
        .map(ShortName::text)
        .filter(turn -> !turn.equals(from.get()))
        .map(turn -> Sentence.of("route.and-back", turn))
        .orElse(Sentence.of("route.from", from.get()));
  }

  private static int farthestPoint(List<Long> latLng) {
    var origin = FlightPlace.toPoint(latLng.get(0), latLng.get(1));
    return IntStream.range(0, latLng.size() / 2)
        .boxed()
        .max(
            Comparator.comparingDouble(
                i -> origin.angle(FlightPlace.toPoint(latLng.get(2 * i), latLng.get(2 * i + 1)))))
        .orElseThrow();
  }

  private static List<Long> centreOf(FlightViews.Volume volume) {
    return toLatLng(FlightPlace.centreOf(volume));
  }

  private static List<Long> toLatLng(S2LatLng centre) {
    return List.of(
        FlightPlace.nanodegrees(centre.latDegrees()), FlightPlace.nanodegrees(centre.lngDegrees()));
  }

  private static Sentence orbitAt(Optional<ShortName> place) {
    return place
        .map(it -> Sentence.of(it.isNearby() ? "route.orbit.near" : "route.orbit.at", it.text()))
        .orElse(Sentence.of("route.orbit"));
  }

  private static Sentence areaAt(Optional<ShortName> place) {
    return place
        .map(it -> Sentence.of(it.isNearby() ? "route.area.near" : "route.area.at", it.text()))
        .orElse(Sentence.of("route.area"));
  }
}
