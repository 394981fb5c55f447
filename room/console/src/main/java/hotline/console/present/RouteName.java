package hotline.console.present;

import com.google.common.geometry.S2LatLng;
import hotline.api.input.DeclaredPath;
import hotline.api.input.PlaceNames;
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
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Names a route in a few words for a row of a table: by its longest orbit, as in "Orbit at Chur",
 * or else by its ends, as in "Bern–Samedan" and "Schwyz and back". The places are named by {@link
 * PlaceNames}, and never by coordinates. {@link FlightText#where} gives the whole route.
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
    PlaceNames names = page.api().fieldReader().placeNames();
    IntFunction<Optional<Sentence>> nameOf =
        point -> names.find(route, point).map(PlaceNames::shorten);
    return longestOf(SortieLegs.orbitsOf(legs), Kind.STAY)
        .map(stay -> orbitAt(nameOf.apply(stay.row())))
        .orElseGet(() -> ofPoints(nameOf, latLng, longestOf(legs, Kind.LANDING).map(Leg::row)));
  }

  /** Names one or more exact volumes. */
  public static Sentence ofVolumes(PageContext page, List<FlightViews.Volume> volumes) {
    List<Long> path =
        DeclaredPath.centreLinesOf(volumes).stream()
            .flatMap(List::stream)
            .flatMap(point -> List.of(point.latNanodegrees(), point.lngNanodegrees()).stream())
            .toList();
    if (!path.isEmpty()) {
      return ofPoints(point -> placeOf(page, path, point), path, Optional.empty());
    }
    List<Long> centres = volumes.stream().flatMap(volume -> centreOf(volume).stream()).toList();
    return volumes.size() > 1
        ? ofPoints(point -> placeOf(page, centres, point), centres, Optional.empty())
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

  private static Optional<Sentence> placeOf(PageContext page, List<Long> latLng, int point) {
    return page.api()
        .fieldReader()
        .placeNames()
        .find(latLng.get(2 * point), latLng.get(2 * point + 1))
        .map(PlaceNames::shorten);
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
  private static Sentence ofPoints(
      IntFunction<Optional<Sentence>> nameOf, List<Long> latLng, Optional<Integer> stop) {
    Optional<Sentence> from = nameOf.apply(0);
    Optional<Sentence> to = nameOf.apply(latLng.size() / 2 - 1);
    if (from.isEmpty() || to.isEmpty()) {
      return from.map(name -> Sentence.of("route.from", name))
          .or(() -> to.map(name -> Sentence.of("route.to", name)))
          .orElse(Sentence.of("route.unnamed"));
    }
    boolean isRoundTrip =
        from.equals(to)
            || latLng.subList(0, 2).equals(latLng.subList(latLng.size() - 2, latLng.size()));
    if (!isRoundTrip) {
      return Sentence.of("route.ends", from.get(), to.get());
    }
    return nameOf
        .apply(stop.orElseGet(() -> farthestPoint(latLng)))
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

  private static Sentence orbitAt(Optional<Sentence> place) {
    return place.map(it -> Sentence.of("route.orbit.at", it)).orElse(Sentence.of("route.orbit"));
  }

  private static Sentence areaAt(Optional<Sentence> place) {
    return place.map(it -> Sentence.of("route.area.at", it)).orElse(Sentence.of("route.area"));
  }
}
