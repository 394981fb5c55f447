package hotline.cli.features;

import hotline.testkit.GateTest;
import hotline.testkit.Released;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the current build opens a line on which a release has used every feature. */
@GateTest
@Timeout(600)
class ReleasedFeaturesTest {
  @ParameterizedTest
  @EnumSource(from = "V0_3_0")
  void everyKindOfStoredDataOpensWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("folders.zip", folder);
    Duration offset = Duration.between(Instant.now(), release.timeAtWhichStoredDataIsValid());
    Build current = new Build.Current(Clock.offset(Clock.systemUTC(), offset));
    try (LineSite site = new LineSite(current, folder)) {
      // Sessions expire by the system's clock, so they are dated to the present.
      site.edit(
          "south/sessions.json",
          text -> text.replaceAll("(\"(?:opened|acted)\" ?: ?\")[^\"]+", "$1" + Instant.now()));
      EveryFeatureCheck.assertOpensWhole(site, false);
    }
  }
}
