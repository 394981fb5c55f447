package hotline.atlas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Landmark;
import hotline.airspace.typed.PlaceDirectory;
import hotline.airspace.typed.TypedRoute;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorldGazetteerTest {
  private static final PlaceDirectory WORLD = WorldGazetteer.INSTANCE;
  private static final InputReader INPUT = InputReader.at(0).withGazetteer(WORLD);

  /** The expected coordinates are well-known ones, and are not taken from the data files. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "zurich | 47.37 | 8.54",
        "BESANCON | 47.24 | 6.02",
        "Цюрих | 47.37 | 8.54",
        "دير الزور | 35.33 | 40.14",
        "deir ez zor | 35.33 | 40.14",
        "diyarbakır | 37.91 | 40.23",
        "Diyarbakir, Turkey | 37.91 | 40.23",
        "Inverness, UK | 57.48 | -4.22",
        "Paris, TX, USA | 33.66 | -95.56",
        "Sarajevo, Bosnia and Herzegovina | 43.85 | 18.36",
        "Київ | 50.45 | 30.52",
        "Qamishli | 37.05 | 41.22",
        "Deir Ezzor, Syria | 35.33 | 40.14",
        "HJJJ | 4.87 | 31.60",
        "hjmk, SS | 9.56 | 31.65",
        "HJWW | 7.73 | 27.98",
        "Tromso | 69.65 | 18.96",
        "Geneva, CH | 46.20 | 6.15",
        "Damascus, Syria | 33.51 | 36.29",
        "Paris, TX, US | 33.66 | -95.56",
        "egll | 51.47 | -0.46",
        "JFK | 40.64 | -73.78",
        "Bern Belp Airport | 46.91 | 7.50",
        "180 60 NM from LSZH | 46.46 | 8.55"
      })
  void findsKnownPlaces(String text, double lat, double lng) {
    assertThat(INPUT.position(text).distanceMm(Position.ofDegrees(lat, lng))).isLessThan(4_000_000);
  }

  @Test
  void citiesAreLargeButSmallTownsAndAirportsAreNot() {
    assertThat(List.of("Zurich, CH", "Thun, CH", "LSZH"))
        .map(name -> WorldGazetteer.INSTANCE.find(name).getFirst().position())
        .map(WorldGazetteer::isLargeCity)
        .containsExactly(true, false, false);
  }

  @Test
  void unknownNameAndWrongCountryAreCalledUnknown() {
    for (String text : List.of("Xqzzy", "Diyarbakir, UK")) {
      assertThatThrownBy(() -> INPUT.position(text)).hasMessageContaining("No town or airport");
    }
  }

  @Test
  void ambiguousNameIsRefusedEvenIfOnePlaceIsFarLarger() {
    assertThatThrownBy(() -> INPUT.position("Paris"))
        .hasMessageContaining("“Paris, FR”")
        .hasMessageContaining("“Paris, TX, US”");
  }

  @Test
  void distantPlaceRequiresItsCountryInPositionsCirclesAndRoutes() {
    InputReader input = InputReader.at(0).withGazetteer(WORLD, place -> place.latNanodegrees() < 0);

    for (String text : List.of("Tromso", "JFK", "180 60 NM from LSZH")) {
      assertThatThrownBy(() -> input.position(text)).hasMessageContaining("No place called");
    }
    assertThatThrownBy(() -> input.circle("5 NM around Tromso")).hasMessageContaining(", NO”");
    assertThatThrownBy(() -> TypedRoute.read(List.of("Labasa to JFK"), input))
        .hasMessageContaining("Point 2")
        .hasMessageContaining(", US”");
    assertThat(input.position("Tromso, NO")).isEqualTo(INPUT.position("Tromso"));
  }

  @Test
  void unambiguousNameResolvesToTheOriginalPlace() {
    for (int row = 0; row < PlaceTable.WORLD.size(); row += 97) {
      Landmark place = PlaceTable.WORLD.landmark(row);
      assertThat(WORLD.find(place.name())).contains(place);
      assertThat(INPUT.position(WORLD.unambiguousText(place))).isEqualTo(place.position());
    }
  }

  /** Returns a reader for a line around Zurich, or for one without an area. */
  private static InputReader lineWith(boolean hasArea, String own, double lat, double lng) {
    Position zurich = Position.ofDegrees(47.46, 8.55);
    Position baden = Position.ofDegrees(46.6, 9.9);
    Predicate<Position> isInArea =
        at -> Math.min(at.distanceMm(zurich), at.distanceMm(baden)) <= 92_600_000;
    List<Map.Entry<String, Position>> agreed =
        List.of(
            Map.entry("Zurich", zurich),
            Map.entry("Baden", baden),
            Map.entry("Paris", baden),
            Map.entry("LSZH", baden));
    return new InputReader(0, hasArea ? agreed : List.of(), 0)
        .withGazetteer(WORLD, hasArea ? isInArea : WorldGazetteer::isLargeCity)
        .withOwnPoints(
            name -> name.equals(own) ? List.of(Position.ofDegrees(lat, lng)) : List.of(),
            hasArea ? isInArea : null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The text, whether the line has an area, an own point of that name, and the latitude meant
          WIL        | false | 47.18 | 7.91  |
          WIL        | true  | 47.18 | 7.91  |
          WIL        | false | -33.5 | 151.2 |
          WIL        | true  | -33.5 | 151.2 | 47.46
          WIL        | true  | 47.48 | 9.05  | 47.48
          WIL        | true  | 51.0  | 11.0  |
          WINTERTHUR | true  | 48.6  | 8.7   |
          FRI        | false | 46.78 | 7.22  | 46.78
          FRI        | true  | 46.78 | 7.22  | 46.78
          BERLIN     | true  | 47.3  | 8.3   | 47.3
          GENF       | false | 5.5   | 31.0  | 5.5
          BOR        | false | 6.188 | 31.6  | 6.188
          BUCHS      | true  | 47.17 | 9.48  | 47.17
          GENEVA     | false | 41.0  | -85.0 |
          """)
  void ownPointAndItsNamesakesAreAskedAboutUnlessOnlyOneCanBeMeant(
      String name, boolean hasArea, double lat, double lng, @Nullable Double meant) {
    InputReader input = lineWith(hasArea, name, lat, lng);

    if (meant == null) {
      assertThatThrownBy(() -> input.position(name))
          .hasMessageContainingAll("our own point", ", CH");
    } else {
      assertThat(input.position(name).latNanodegrees() / 1e9).isCloseTo(meant, within(0.01));
    }
  }

  @Test
  void pointOfTheTermsHidesNoTownOrAirportInTheArea() {
    InputReader input = lineWith(true, "", 0, 0);

    for (String name : List.of("Baden", "LSZH")) {
      assertThatThrownBy(() -> input.position(name))
          .hasMessageContainingAll("point of the terms", ", CH");
    }
    assertThatThrownBy(() -> TypedRoute.findIdentifier("LSZH", input))
        .hasMessageContaining("2 places");
    assertThat(TypedRoute.findIdentifier("BADEN", input).map(input::position))
        .as("a flight plan never means a town")
        .contains(Position.ofDegrees(46.6, 9.9));
    assertThat(input.position("paris")).isEqualTo(Position.ofDegrees(46.6, 9.9));
    assertThat(input.position("Zurich")).isEqualTo(Position.ofDegrees(47.46, 8.55));
    assertThatThrownBy(() -> input.position("Xqzzy")).hasMessageContaining("No named point, town");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void adjacentPointDoesNotChooseASmallDistantTown(boolean hasArea) {
    InputReader input = lineWith(hasArea, "", 0, 0);

    assertThatThrownBy(() -> TypedRoute.read(List.of("Zurich to Hof"), input))
        .hasMessageContaining("“Hof, DE”");
    assertThat(TypedRoute.read(List.of("Zurich to Geneva"), input).points())
        .endsWith(INPUT.position("Geneva, CH"));
  }

  @Test
  void nearbyTownIsFoundAcrossTheDateLineButNotOnTheOpenSea() {
    assertThat(WORLD.townNear(Position.ofDegrees(-16.4, -179.9)).map(Landmark::name))
        .contains("Labasa");
    assertThat(WORLD.townNear(Position.ofDegrees(-40, -120))).isEmpty();
    assertThat(WORLD.townNear(Position.ofDegrees(90, 0))).isEmpty();
  }

  @Test
  void otherNamesAreKnownButYieldToAMoreProminentMainName() {
    assertThat(WORLD.find("Sion")).extracting(Landmark::name).contains("Sitten");
    assertThat(WORLD.find("Milan"))
        .extracting(Landmark::name)
        .contains("Milan")
        .doesNotContain("Syracuse");
  }

  @Test
  void adjacentPointOfARouteDecidesOnlyForTheMostProminentNamesake() {
    assertThat(TypedRoute.read(List.of("Milan to Zurich to Geneva"), INPUT).points())
        .startsWith(INPUT.position("Milan, IT"))
        .endsWith(INPUT.position("Geneva, CH"));
    assertThatThrownBy(() -> TypedRoute.read(List.of("KDFW to Paris"), INPUT))
        .hasMessageContaining("Paris, TX");
  }
}
