package hotline.node.service.sortie;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedRoute;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.Planning;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.TermsDefaults;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorridorAxisTest {
  private static final long MINUTE_US = 60_000_000;
  private static final TimeInterval TIMES = new TimeInterval(100 * MINUTE_US, 160 * MINUTE_US);

  private static TypedRoute route(String text) {
    return TypedRoute.read(List.of(text), InputReader.at(0));
  }

  private static List<ExactVolume> blocks(TypedRoute route, long bufferMm, long segmentMinutes) {
    var result =
        FlightPathConverter.toVolumes(
            route.toFlightPath(TIMES, new TypedHeight.Height(Datum.STANDARD_PRESSURE, 9_000)),
            new SeparationTerms(9_260_000, 1_000, bufferMm, 200, 30_000_000, 1_000),
            new Planning(segmentMinutes * MINUTE_US, 1_000, 4_000, MINUTE_US, 10 * MINUTE_US),
            TermsDefaults.LIMITS);
    return ((FlightPathConverter.Result.Volumes) result)
        .volumes().stream().map(each -> new ExactVolume(each.volume(), null)).toList();
  }

  /** In each route, a 5 in place of the # moves one point by 0.3 NM. */
  @ParameterizedTest
  @CsvSource({
    "47.00#N 8E to 48N 8E",
    "47N 8E to 47.50#N 8.5E to 47N 9E",
    "47N 8E to 47.1N 8.1E to 47.05N 8E to 48N 9E to 47.00#N 8E",
    "78N 178E to 79.50#N 160W"
  })
  void onlyTheDeclaredRouteIsTheAxisUnderAnyTerms(String text) {
    TypedRoute declared = route(text.replace('#', '0'));
    TypedRoute corrected = route(text.replace('#', '5'));

    for (List<ExactVolume> corridor :
        List.of(
            blocks(declared, 4_630_000, 2),
            blocks(declared, 500_000, 1),
            blocks(declared, 18_520_000, 10))) {
      assertThat(CorridorAxis.isCentredOn(declared, TIMES, corridor)).isTrue();
      assertThat(CorridorAxis.isCentredOn(corrected, TIMES, corridor)).isFalse();
    }
  }
}
