package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an ordinary node's pages cannot be shown in a frame. */
class FramingTest {
  @TempDir Path folder;

  @Test
  void ordinaryNodeRefusesFramingWithAndWithoutASession() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      assertRefusesFraming(web.getAsBrowser("/"));
      String _ = web.signInByLink();
      assertRefusesFraming(web.getAsBrowser("/"));
    }
  }

  private static void assertRefusesFraming(HttpResponse<String> page) {
    assertThat(page.headers().allValues("X-Frame-Options")).containsExactly("DENY");
    assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
        .endsWith("frame-ancestors 'none'");
  }
}
