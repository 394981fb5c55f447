package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import org.junit.jupiter.api.Test;

class LayerPageTest {
  private final ConsoleClient screen = new ConsoleClient(new FakeLine());

  @Test
  void secretAppearsOnlyInTheResponseToTheForm() {
    Pages.Response created = screen.postForm("/act/layers", "name=qgis&exact=no");
    assertThat(created.location()).as("a redirect to a stored result").isNull();
    assertThat(screen.bodyText(created))
        .contains("/layers/false-secret/link.kml", "/layers/false-secret/notices.geojson");
    assertThat(screen.fetchHtml("/layers")).contains("command-post").doesNotContain("-secret");
    screen.assertSelfContained("/layers");
  }
}
