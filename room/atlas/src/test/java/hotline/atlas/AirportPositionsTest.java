package hotline.atlas;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.airspace.typed.Landmark;
import hotline.airspace.typed.TypedDistance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks airports about which the sources of the gazetteer disagree. */
class AirportPositionsTest {
  /** The positions are those of OurAirports, which is in the public domain. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # airportsdata has the minutes and seconds of these as decimals.
          EBBR, 50.901, 4.484
          EBFS, 50.243, 4.646
          EBAW, 51.189, 4.460
          EBBE, 50.759, 4.768
          EBBL, 51.168, 5.470
          EBCI, 50.459, 4.454
          EBCV, 50.576, 3.831
          EBFN, 51.090, 2.653
          EBKT, 50.817, 3.205
          EBLG, 50.637, 5.443
          EBOS, 51.200, 2.875
          ELLX, 49.623, 6.204
          # It is miles off for these.
          HSRN, 11.645, 32.810
          HSYE, 4.129, 30.732
          ZPPP, 25.110, 102.937
          # It is right for this new airport, which the copy of OurAirports lacks.
          FLSK, -12.965, 28.516
          """)
  void airportLiesWithinAMileOfItsPosition(String code, double lat, double lng) {
    Position found = WorldGazetteer.INSTANCE.find(code).getFirst().position();

    assertThat(found.distanceMm(Position.ofDegrees(lat, lng)))
        .isLessThan(TypedDistance.NAUTICAL_MILE_MM);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SNJA", "SSCV", "YWHI"})
  void codeThatTheSourcesGiveToDifferentAirfieldsIsUnknown(String code) {
    assertThat(WorldGazetteer.INSTANCE.find(code)).extracting(Landmark::title).isEmpty();
  }
}
