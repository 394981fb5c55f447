package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;

import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.TrafficRequest;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.SharedTraffic;
import hotline.api.view.traffic.PositionViews.SharingState;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.PositionBatch;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Terms;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.traffic.ScriptedFlights.Aircraft;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes that each see only their own aircraft. South sends its positions to North. */
abstract class SharingScenario {
  static final Aircraft OURS = new Aircraft("4b0001", "OURS", 47.0, 8.0, 31_000, 300, 90);
  static final Aircraft DARK = new Aircraft("4b0002", "DARK", 47.0, 8.4, 31_000, 300, 270);
  static final Aircraft DISTANT = new Aircraft("4b0003", "DISTANT", 49.0, 8.0, 31_000, 300, 0);

  @TempDir Path folder;

  final List<Document> batchesAtNorth = new CopyOnWriteArrayList<>();

  static Terms termsWithSharing(TwoNodes line) throws IOException {
    var near = Optional.of(new PositionSharing.Near(27_780_000, 3_000));
    return line.defaultTerms()
        .toDraft()
        .set(
            PositionSharing.CLAUSE,
            List.of(new PositionSharing(SOUTH, NORTH, List.of("transit"), 1_000_000, near, false)))
        .build();
  }

  TwoNodes newLine(Aircraft... seenByNorth) throws IOException {
    return withFeeds(TwoNodes.forRunningTest(folder), seenByNorth);
  }

  TwoNodes withFeeds(TwoNodes line, Aircraft... seenByNorth) throws IOException {
    if (seenByNorth.length > 0) {
      line.northTrafficConfig = ScriptedFlights.feed(folder.resolve("north.csv"), seenByNorth);
    }
    line.southTrafficConfig = ScriptedFlights.feed(folder.resolve("south.csv"), DARK, DISTANT);
    line.interceptNorth(this::withCapturedBatches);
    return line;
  }

  private PeerEndpoints withCapturedBatches(PeerEndpoints honest) {
    return new PeerEndpoints() {
      @Override
      public PeerReply post(Call call, byte[] body) {
        if (call == Call.POSITIONS) {
          batchesAtNorth.add(Document.parse(body).orElseThrow());
        }
        return honest.post(call, body);
      }

      @Override
      public PeerReply serveFile(Log log, String path) {
        return honest.serveFile(log, path);
      }
    };
  }

  static PositionBatch payloadOf(Document document) {
    return PositionBatch.CODEC.decode(document.payload()).orElseThrow();
  }

  static SharedTraffic shared(LineApi api) {
    return api.positions().sharedTraffic();
  }

  static void runFeed(LineApi api) {
    assertSucceeded(api.submit(new TrafficRequest.RunFeed("own", true)));
  }

  static List<TodoItem> items(LineApi api, ItemKind kind) {
    return api.todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(each -> each.kind() == kind)
        .toList();
  }

  static void awaitState(TwoNodes line, LineApi api, SharingState state) {
    line.waitUntil(
        () -> shared(api).links().getFirst().state() == state, "the sharing is " + state);
  }

  static Optional<ReportedAlert> adviceAtNorth(TwoNodes line) {
    return shared(line.north()).alerts().stream().filter(each -> each.advice() != null).findFirst();
  }
}
