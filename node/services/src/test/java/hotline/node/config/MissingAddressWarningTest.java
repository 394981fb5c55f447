package hotline.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.base.Warnings;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class MissingAddressWarningTest {
  @Test
  void warningAsksForAReloadAndNotForARestart() {
    Warnings warnings = new Warnings(InstantSource.system(), () -> {});
    NodeConfigFile.forParty("north")
        .toNodeConfig(Path.of("north"))
        .warnOfMissingAddresses(List.of("east", "north"), warnings);
    assertThat(warnings.activeWarnings().getFirst().sentence().toString())
        .contains("reload", "no restart is needed");
  }
}
