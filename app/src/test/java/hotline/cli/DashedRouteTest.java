package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedRoute;
import hotline.atlas.WorldGazetteer;
import hotline.text.BadInput;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests routes whose points are joined by dashes against the names of real places. */
class DashedRouteTest {
  /** The gazetteer lacks the town of Pibor, so it is a named point. */
  private static final InputReader INPUT =
      new InputReader(0, List.of(Map.entry("Pibor", Position.ofDegrees(6.8, 33.13))), 0)
          .withGazetteer(WorldGazetteer.INSTANCE);

  private static List<Position> read(String text) {
    return TypedRoute.read(List.of(text), INPUT).points();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          JUBA-BOR-PIBOR-JUBA | Juba to Bor to Pibor to Juba
          Lyon-Clermont-Ferrand-Toulouse | Lyon to Clermont-Ferrand to Toulouse
          Zurich-Baden-Baden-Stuttgart, DE | Zurich to Baden-Baden to Stuttgart, DE
          Berlin - Dessau-Rosslau | Berlin to Dessau-Rosslau
          LSZH-LSGG | LSZH to LSGG
          Nairobi--4.0, 39.6 | Nairobi to 4.0S 39.6E
          Nairobi - -4.0, 39.6 | Nairobi to 4.0S 39.6E
          -4.0, 39.6-Nairobi | 4.0S 39.6E to Nairobi
          Dublin, IE - 52.5 -7.5 - Cork | Dublin, IE to 52.5N 7.5W to Cork
          Juba-06-12N 031-33E-Pibor | Juba to 6.2N 31.55E to Pibor
          """)
  void dashesJoinPointsUnlessTheyBelongToOne(String dashed, String plain) {
    assertThat(TypedRoute.looksLikeRoute(List.of(dashed), INPUT)).isTrue();
    assertThat(read(dashed)).isEqualTo(read(plain));
  }

  @Test
  void unknownHyphenatedCornerDoesNotTurnAnAreaIntoARoute() {
    assertThat(TypedRoute.looksLikeRoute(List.of("Lyon", "Paris-Orly", "Toulouse"), INPUT))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Baden-Baden",
        "Clermont-Ferrand",
        "Clermont-Ferand",
        "Dessau-Rosslau",
        "-4.0 -39.6",
        "34-30N 033-00E",
        "46.24N - 6.11E",
        "5 XX around Saint-Jean-de-Luz"
      })
  void onePlaceIsNoRoute(String text) {
    assertThat(TypedRoute.looksLikeRoute(List.of(text), INPUT)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Berlin-Dessau-Rosslau | “Berlin to Dessau to Rosslau” or “Berlin to Dessau-Rosslau”
          Nairobi-4.0, 39.6 | with “to”
          Nairobi -4.0, 39.6 | with “to”
          47N 8E - 47N 9E - 46N 8E - 47N 8E | each corner
          JUBA-PIBOR-XQZW-JUBA | Point 3 of the route (“XQZW”)
          Lyon to Paris-Orly | Point 2 of the route (“Paris-Orly”)
          Juba-Pibor-Pibor | the same place
          """)
  void refusalSaysWhatToType(String text, String message) {
    assertThat(TypedRoute.looksLikeRoute(List.of(text), INPUT)).isTrue();
    assertThatThrownBy(() -> read(text)).isInstanceOf(BadInput.class).hasMessageContaining(message);
  }
}
