package hotline.node.points;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.api.query.PointApi.PointSource;
import hotline.node.config.Base;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownAirfieldsTest {
  private static final List<Base> BASES =
      List.of(
          new Base("north-pad", Position.ofDegrees(7.5, 32.5), 1_300),
          new Base("peak", Position.ofDegrees(7.6, 32.0), 1_250));

  private static final PointList STORED =
      PointList.EMPTY.with(
          List.of(
              point("Strip", 7, 32, true, 1_350),
              point("Bush", 7.2, 32, true, null),
              point("Peak", 7.4, 32, null, 5_000),
              point("Belp", 46.912, 7.499, true, null),
              point("Atoll", 0.5, 179.999, true, 10)));

  private static ListedPlace point(
      String name, double lat, double lng, @Nullable Boolean airfield, @Nullable Integer feet) {
    return ListedPlace.point(name, Position.ofDegrees(lat, lng), PointSource.FILE, Instant.EPOCH)
        .withSite(airfield, feet);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # case, latitude, longitude, for a route, for the watch
          marked point, 7, 32, 1350, 1350
          beside a marked point, 7.01, 32, unknown, 1350
          near a marked point, 7.03, 32, none, 1350
          without an elevation, 7.2, 32, unknown, 0
          unmarked point, 7.4, 32, none,
          base, 7.5, 32.5, 1300, 1300
          base whose name a point has, 7.6, 32, 1250, 1250
          airport that is also marked, 46.912, 7.499, 1650, 1600
          across the date line, 0.5, -179.999, 10, 10
          """)
  void routesAndTheWatchFindTheSameAirfields(
      String title, double lat, double lng, String forRoute, @Nullable Integer forWatch) {
    KnownAirfields airfields = STORED.withBases(BASES).airfields();
    Position at = Position.ofDegrees(lat, lng);

    assertThat(
            airfields
                .at(at)
                .map(it -> it.elevationFt() == null ? "unknown" : "" + it.elevationFt())
                .orElse("none"))
        .as(title)
        .isEqualTo(forRoute);
    assertThat(airfields.elevationFtNear(at, 2.5).stream().boxed().findFirst().orElse(null))
        .as(title)
        .isEqualTo(forWatch);
  }

  @Test
  void baseHasItsNameUnlessAPointHasItAndIsNeverStored() {
    PointList list = STORED.withBases(BASES);

    assertThat(list.positionsOf("North Pad")).containsExactly(Position.ofDegrees(7.5, 32.5));
    assertThat(list.positionsOf("Peak")).containsExactly(Position.ofDegrees(7.4, 32));
    assertThat(list.search("")).isEqualTo(STORED.search(""));
    assertThat(STORED.withBases(BASES)).isSameAs(list);
    assertThat(PointList.UNKNOWN.withBases(BASES).airfields().at(Position.ofDegrees(7.5, 32.5)))
        .isPresent();
  }
}
