package hotline.bench.sounds;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Guards both sides of the trade between quiet and warning time, on 40 minutes of real traffic. */
@GateTest
class SoundsAndWarningsTest {
  @ParameterizedTest
  @EnumSource(names = {"DEFAULT", "SMALL_ZONE"})
  void terminalTrafficIsQuietAndNearCollisionsSoundEarly(SoundsAndWarnings.Setup setup)
      throws IOException {
    var reports =
        Recordings.read(Path.of("src/test/resources/hotline/bench/sounds/paris-40min.csv.gz"));
    var cases = NearCollision.find(reports, 40, 1);
    assertThat(cases).hasSizeGreaterThan(20);
    var result = SoundsAndWarnings.measure(reports, cases, setup).getFirst();
    assertThat(result.soundsPerHour()).isLessThanOrEqualTo(6);
    assertThat(result.warnedAhead(30)).isEqualTo(cases.size());
    assertThat(result.warnedAhead(60)).isGreaterThanOrEqualTo(cases.size() - 1);
  }
}
