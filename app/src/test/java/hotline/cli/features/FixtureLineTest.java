package hotline.cli.features;

import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that the current build can write each line of the fixtures, and opens it whole after a
 * restart. The fixtures can therefore be recorded when this build is released.
 */
@LongTest
@Timeout(600)
@RealTime
class FixtureLineTest {
  @ParameterizedTest
  @EnumSource
  void currentBuildOpensWhatItHasWritten(FixtureLine line, @TempDir Path folder) throws Exception {
    Build current = new Build.Current(InstantSource.system());
    try (LineSite site = new LineSite(current, folder)) {
      line.write(site);
    }
    try (LineSite site = new LineSite(current, folder)) {
      line.assertOpensWhole(site);
    }
  }
}
