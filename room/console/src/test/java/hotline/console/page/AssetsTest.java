package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AssetsTest {
  @GateTest
  @ParameterizedTest
  @ValueSource(strings = {"help/watch.png", "help/stop.png", "icon.svg", "ol.js"})
  void minorFileIsShippedButNotRequired(String name) {
    Assets whole = new Assets();
    assertThat(whole.findResponse(whole.versionedPath(name))).isPresent();

    Assets assets = assetsWithout(name);
    assertThat(assets.findResponse(assets.versionedPath(name))).isEmpty();
    assertThat(assets.findResponse(assets.versionedPath("urgent.js"))).isPresent();
  }

  @Test
  void missingScriptOfTheAlarmsIsReportedWithItsRemedy() {
    assertThatThrownBy(() -> assetsWithout("urgent.js"))
        .hasMessageContainingAll("urgent.js", "Install Hotline again");
  }

  private static Assets assetsWithout(String missing) {
    return new Assets(
        null, name -> Assets.readResource(name.equals(missing) ? "absent/" + name : name));
  }
}
