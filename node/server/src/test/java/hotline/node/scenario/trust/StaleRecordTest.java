package hotline.node.scenario.trust;

import static hotline.node.scenario.ThreeNodes.EAST;
import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.trust.Interception.describe;
import static hotline.node.scenario.trust.Interception.passesRecordCheck;
import static hotline.node.scenario.trust.Interception.stateOf;
import static hotline.node.scenario.trust.Interception.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.PartyState;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.scenario.ThreeNodes;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the health check of the record fails while a node's copy is out of date. */
@GateTest
class StaleRecordTest {
  private static final Request SUSPEND =
      new StatusRequest.State(PartyState.SUSPENDED, null, null, "after an incident");

  @TempDir private Path folder;

  @Test
  @LongTest
  void followerThatTheHostKeepsOnAnOldCheckpointCatchesUpFromAnotherParty() throws IOException {
    try (ThreeNodes line = new ThreeNodes(folder)) {
      LineApi south = line.api(SOUTH);
      LineApi east = line.api(EAST);
      Request flight =
          TwoNodes.circleNotice(TwoNodes.START.plusSeconds(1_800), "47.0 N 8.0 E", "5 NM", 9_000);
      assertSucceeded(south.submit(flight));
      long size = south.line().record().size();
      line.waitUntil(
          () -> south.line().record().confirmedSize() >= size && passesRecordCheck(south),
          "South is up to date");

      // The host keeps serving its present checkpoints, and pushes new ones only to East.
      Map<Log, PeerReply> frozen = new ConcurrentHashMap<>();
      line.endpointInterceptorsByParty.put(
          NORTH,
          Interception.ofFiles((honest, log, path) ->
              path.equals("checkpoint")
                  ? frozen.computeIfAbsent(log, _ -> honest.serveFile(log, path))
                  : honest.serveFile(log, path)));
      line.endpointInterceptorsByParty.put(
          SOUTH,
          Interception.ofPosts((honest, call, body) ->
              call == Call.ADD_CHECKPOINT ? PeerReply.empty(503) : honest.post(call, body)));
      line.waitUntil(() -> frozen.size() == 2, "both checkpoints are frozen");
      assertSucceeded(east.submit(flight));
      assertSucceeded(east.submit(SUSPEND));
      line.waitUntil(() -> stateOf(EAST, east) == PartyState.SUSPENDED, "East's entries");

      line.waitUntil(
          () -> stateOf(EAST, south) == PartyState.SUSPENDED, "South sees the suspension");
      line.waitUntil(
          () -> !south.conflicts().conflicts(false).isEmpty(), "South sees the conflict");
      line.waitUntil(() -> passesRecordCheck(south), "South is up to date again");
      assertThat(warnings(south)).doesNotContain("two-histories", "forged-entry");

      // Without the entries, the longer checkpoint alone must fail the check.
      line.endpointInterceptorsByParty.put(
          EAST,
          Interception.ofFiles((honest, log, path) ->
              path.equals("checkpoint") ? honest.serveFile(log, path) : PeerReply.empty(503)));
      assertSucceeded(
          east.submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "ready")));
      line.waitUntil(() -> warnings(south).contains("catching-up"), "South knows that it lags");
      assertThat(passesRecordCheck(south)).as(describe(south)).isFalse();
    }
  }

  /** South has entries that it never received from the host, and that the host then loses. */
  @Test
  void honestHostThatIsSlowRestartedOrRestoredIsNotAccused() throws IOException {
    try (ThreeNodes line = new ThreeNodes(folder.resolve("line"))) {
      LineApi south = line.api(SOUTH);
      line.stop(NORTH);
      Path backup = folder.resolve("backup");
      copyFolder(line.dataFolder(NORTH), backup);
      line.start(NORTH);

      line.endpointInterceptorsByParty.put(
          SOUTH,
          Interception.ofPosts((honest, call, body) ->
              call == Call.ADD_CHECKPOINT ? PeerReply.empty(503) : honest.post(call, body)));
      line.endpointInterceptorsByParty.put(
          NORTH,
          Interception.ofFiles((honest, log, path) ->
              path.equals("checkpoint") ? PeerReply.empty(503) : honest.serveFile(log, path)));
      assertSucceeded(line.api(EAST).submit(SUSPEND));
      line.waitUntil(
          () -> stateOf(EAST, south) == PartyState.SUSPENDED, "South catches up from East");

      line.endpointInterceptorsByParty.clear();
      line.stop(NORTH);
      line.start(NORTH);
      assertSucceeded(south.submit(SUSPEND));
      line.waitUntil(
          () -> stateOf(SOUTH, south) == PartyState.SUSPENDED && passesRecordCheck(south),
          "South follows the host again");

      line.stop(NORTH);
      Files.move(line.dataFolder(NORTH), folder.resolve("lost"));
      Files.move(backup, line.dataFolder(NORTH));
      line.start(NORTH);
      line.waitUntil(
          () -> warnings(line.api(NORTH)).contains("record-lost"), "the host notices its loss");
      line.waitUntil(() -> !passesRecordCheck(south), "South has contacted the restored host");
      for (String party : List.of(SOUTH, EAST)) {
        assertThat(line.dataFolder(party).resolve("evidence")).doesNotExist();
        assertThat(warnings(line.api(party)))
            .doesNotContain("two-histories", "forged-entry", "broken-promise", "outcome-root");
      }
    }
  }

  private static void copyFolder(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path each : files.toList()) {
        Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  /** Nobody lies here. The host's disk accepts the sequencer's log, but no further tile. */
  @Test
  void hostThatCannotPublishFailsItsCheckAndItsSuspensionStillArrives() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.awaitAllEntriesConfirmedAtSouth();
      line.waitUntil(() -> passesRecordCheck(line.south()), "South is up to date");
      long size = line.north().line().record().size();
      for (long width = size + 1; width < size + 20; width++) {
        Files.createDirectories(
            line.dataFolder(NORTH).resolve("record/tile/entries/000.p/" + width + "/obstacle"));
      }
      assertSucceeded(line.north().submit(SUSPEND));
      line.waitUntil(() -> warnings(line.north()).contains("record-not-written"), "the warning");

      line.waitUntil(() -> !passesRecordCheck(line.south()), "South's check fails");
      line.waitUntil(
          () -> !line.south().unrecordedStatements().unrecorded().isEmpty(),
          "the suspension arrives directly");
    }
  }
}
