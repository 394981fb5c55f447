package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import hotline.node.peer.Claimed;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.testkit.GateTest;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Confines the unsigned answers of other nodes to the classes that are known to use them safely.
 * Before you add a class to a list, check that such an answer causes only a retry or a warning
 * there, and update the table in docs/reference/trust.md.
 */
@GateTest
class PeerCallsTest {
  private static final JavaClasses NODE_CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("hotline.node");

  @Test
  void onlyTheListedClassesCallOtherNodes() {
    assertThat(callersOf(PeerTransport.class, "post", "readFile"))
        .containsExactlyInAnyOrder(
            "CosignatureRequester",
            "DetailClient",
            "DetailExchange",
            "DirectSender",
            "EvidenceSender",
            "Follower",
            "NodeCallHost",
            "PeerLog",
            "PeerMonitor",
            "PositionSender",
            "RemoteSubmitter",
            "StateConfirmation",
            "UrgentSender");
  }

  @Test
  void onlyTheListedClassesReadAClaim() {
    assertThat(callersOf(Claimed.class, "unverified"))
        .containsExactlyInAnyOrder(
            "JoinService", "MessageViewBuilder", "RecordService", "TelemetrySender");
  }

  @Test
  void manualStatesWhatIsBelievedFromEveryCall() {
    String table =
        DocsTest.readPage("docs/reference/trust.md")
            .split("## What a node believes from each call", 2)[1]
            .split("\n## ", 2)[0];
    String firstColumn =
        table
            .lines()
            .filter(row -> row.startsWith("| "))
            .map(row -> row.split(" \\| ", 2)[0])
            .collect(Collectors.joining());
    for (PeerEndpoints.Call each : PeerEndpoints.Call.values()) {
      assertThat(firstColumn).contains("`" + each.path() + "`");
    }
  }

  /** Returns the simple names of the top-level classes that call or refer to one of the methods. */
  private static Set<String> callersOf(Class<?> type, String... methods) {
    return NODE_CLASSES.stream()
        .flatMap(each ->
            Stream.<JavaAccess<?>>concat(
                each.getMethodCallsFromSelf().stream(),
                each.getMethodReferencesFromSelf().stream()))
        .filter(call ->
            call.getTargetOwner().isAssignableTo(type) && Set.of(methods).contains(call.getName()))
        .map(JavaAccess::getOriginOwner)
        .filter(caller -> !caller.isAssignableTo(type))
        .map(caller -> caller.getName().replaceAll(".*\\.|\\$.*", ""))
        .collect(Collectors.toSet());
  }
}
