package hotline.node.alert;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.store.NodeDatabase;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerKind;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a dump of a running node's {@code alerts.db}, so that renaming a stored field cannot go
 * unnoticed.
 */
class StoredDangersTest {
  private static final long STORED_US = 1_798_739_800_000_000L;

  @Test
  void dangersDoubtsAndCrossingsAreRestored(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("alerts.db");
    List<String> dump =
        Files.readAllLines(
            ProjectRoot.resolve("node/src/test/resources/hotline/node/alert/alerts-0.6.0.sql"));
    NodeDatabase.open(file, NodeDatabase.Opener.FILE_OPENER, dump).close();
    SafetyNet net = new SafetyNet(() -> {});
    try (var store = new DangerStore(file, NodeDatabase.Opener.FILE_OPENER)) {
      store.restore(net, STORED_US);
    }
    assertThat(net.dangers().stream())
        .hasSize(3)
        .noneMatch(Danger::hasEnded)
        .allMatch(each -> each.place() != null);
    Danger alert = net.alerts().find(2).orElseThrow();
    assertThat(alert.aircraft("a10002").name()).isEqualTo("NORDO2");
    assertThat(alert.latest(DangerEvent.Type.ADVISED).orElseThrow().detail())
        .startsWith("TURN_RIGHT");
    assertThat(net.dangers().of(DangerKind.AREA, "").list().getFirst().title().line())
        .isEqualTo("The River");
    assertThat(net.carried().doubts())
        .singleElement()
        .matches(each -> each.address().equals("a10007") && each.hasLostIntegrity());
    assertThat(net.crossings().list(STORED_US))
        .singleElement()
        .matches(each -> "CROSS".equals(each.callsign()) && each.toOurSide());
  }
}
