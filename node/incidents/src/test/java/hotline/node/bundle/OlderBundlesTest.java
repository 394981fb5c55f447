package hotline.node.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.evidence.bundle.BundleCheck;
import hotline.line.party.Genesis;
import java.io.InputStream;
import java.util.Objects;
import java.util.SortedMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies bundles of the versions that are no longer written, as releases 0.10.0 and 0.11.0
 * exported them. Each has a text in which its version differs from the next; that of version 5 is a
 * track that the heading "Lon W84" has mirrored. Never regenerate these files.
 */
class OlderBundlesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1-hidden-characters | report.html | FL\u202e013",
        "1-call | timeline.csv | ,north,WARNING,",
        "2-hidden-characters | report.html | FL⟦U+202E⟧013",
        "2-call | timeline.csv | ,north,CALL,",
        "2-tracks | tracks.geojson | [[47.05,8.3],[47.055,8.307]]",
        "3-hemispheres | tracks.geojson | [[58.300000000,34.050000000]",
        "5-headings | tracks.geojson | [[-8.300000000,47.050000000]"
      })
  void bundleStillVerifies(String name, String derivedFile, String text) throws Exception {
    SortedMap<String, byte[]> files;
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(name + ".zip"))) {
      files = Archive.unpack(in.readAllBytes());
    }
    Genesis genesis =
        Genesis.decode(Objects.requireNonNull(files.get("genesis.cbor")))
            .toOptional()
            .orElseThrow();
    var roots =
        genesis.founders().stream()
            .collect(toMap(Genesis.Founder::party, Genesis.Founder::rootKey));

    assertThat(new BundleCheck(files, roots).run().fault()).isNull();
    assertThat(files.get("BUNDLE")).asString(UTF_8).startsWith("hotline/" + name.charAt(0) + " ");
    assertThat(files.get("derived/" + derivedFile)).asString(UTF_8).contains(text);
  }
}
