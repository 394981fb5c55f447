package hotline.node.scenario.record;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which calls a follower waits for before it sees a new entry. */
@GateTest
class RoundTripsTest {
  @TempDir Path folder;

  private record Observed(PeerEndpoints honest, BiFunction<String, PeerReply, PeerReply> onFile)
      implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      return honest.post(call, body);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return onFile.apply(path, honest.serveFile(log, path));
    }
  }

  @Test
  void ownFlightIsVerifiedWithoutADownload() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.awaitAllEntriesConfirmedAtSouth();
      line.unreachableTargets.put(TwoNodes.NORTH + " FILES", true);

      var _ = assertSucceeded(line.south().submit(line.circleNotice("46N 8E", "3 NM", 9_000, 60)));

      line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "the flight is recorded");
      assertThat(line.south().line().record().root())
          .isEqualTo(line.north().line().record().root());
    }
  }

  @Test
  void entriesOfTheHostNeedNoHashTilesButMustMatchTheRoot() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.awaitAllEntriesConfirmedAtSouth();
      long size = line.south().line().record().size();
      List<String> alteredPaths = new CopyOnWriteArrayList<>();
      serveFromNorth(
          line,
          (path, reply) -> {
            if (!path.startsWith("tile/entries/") || reply.status() != 200) {
              return reply;
            }
            byte[] bundle = reply.body().clone();
            bundle[bundle.length - 1] ^= 1;
            alteredPaths.add(path);
            return new PeerEndpoints.PeerReply(200, reply.mediaType(), bundle);
          });
      String id = sendTextFromNorth(line);
      line.waitUntil(() -> alteredPaths.size() > 2, "South has tried more than once");
      assertThat(line.south().line().record().size()).isEqualTo(size);

      serveFromNorth(
          line,
          (path, reply) -> path.startsWith("tile/0/") ? PeerEndpoints.PeerReply.empty(503) : reply);
      line.waitUntil(() -> line.south().messages().message(id).isPresent(), "South has the text");
    }
  }

  private static void serveFromNorth(
      TwoNodes line, BiFunction<String, PeerEndpoints.PeerReply, PeerEndpoints.PeerReply> onFile) {
    line.interceptNorth(north -> new Observed(north, onFile));
  }

  private static String sendTextFromNorth(TwoNodes line) {
    var text = MessageRequest.Send.toAll(MessageKind.TEXT, "Hello.", "en");
    return Objects.requireNonNull(assertSucceeded(line.north().submit(text)).id());
  }
}
