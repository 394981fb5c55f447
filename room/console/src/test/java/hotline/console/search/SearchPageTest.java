package hotline.console.search;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

class SearchPageTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void flightLinksToItsPageAndToTheMap() {
    var flight = line.notices().notices(false).getFirst();
    assertThat(screen.fetchHtml("/search?q=" + flight.reference()))
        .contains("id=\"found-flights\"", "href=\"/notices/" + flight.entity() + "\"");
  }

  @Test
  void placeLinksToTheMapAndToANewFlight() {
    screen.assertSelfContained("/search?q=besanc");
    assertThat(screen.fetchHtml("/search?q=besanc"))
        .contains("Besançon, FR", "/?lat=47.2", "where=5+NM+around+Besan%C3%A7on%2C+FR")
        .doesNotContain("found-flights");
    assertThat(screen.fetchHtml("/search?q=46.5 S 7.25 W")).contains("/?lat=-46.5&amp;lng=-7.25");
    assertThat(screen.fetchHtml("/notices/new?where=5 NM around LSZB"))
        .contains("Bern Belp Airport (LSZB), CH");
  }

  @GateTest
  @Test
  void resultsAreBoundedAndTheQueryIsEscaped() {
    assertThat(ConsoleClient.countOccurrences(screen.fetchHtml("/search?q=san"), "/?lat="))
        .isEqualTo(SearchResults.RESULTS_MAX);
    assertThat(screen.fetchHtml("/search?q=<xq>"))
        .contains("Nothing matches")
        .doesNotContain("<xq");
  }

  @Test
  void positionIsDescribedFromANearbyTown() {
    // The first position is 6′ north and 9′ west of Bern, which is 8.6 NM at 314°.
    var places = line.fieldReader().placeReader();
    assertThat(places.describePosition(47_048_000_000L, 7_297_000_000L).toString())
        .isEqualTo("314° true 9 NM from Bern");
    assertThat(places.describePosition(0, -140_000_000_000L).toString()).contains("140°");
  }
}
