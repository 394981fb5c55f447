package hotline.console;

import hotline.api.query.KeyApi;
import hotline.api.query.KeyApi.Purpose;
import hotline.api.query.UnrecordedStatementApi.Unrecorded;
import hotline.api.view.AnswerWord;
import hotline.api.view.CallViews;
import hotline.api.view.PartyState;
import hotline.api.view.TermsViews;
import hotline.api.view.UnrecordedState;
import hotline.api.view.Views;
import hotline.node.peer.PeerEndpoints;
import hotline.node.web.LineServer;
import hotline.node.web.http.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serves the sample line until the process is killed, so that developers can view the pages. */
public final class SamplePageServer {
  private SamplePageServer() {}

  public static void main(String[] args) throws Exception {
    FakeLine line = new FakeLine();
    setUpScene(line, args.length < 2 ? "" : args[1]);
    Path folder = Files.createTempDirectory("hotline-pages");
    int port = args.length == 0 ? 0 : Integer.parseInt(args[0]);
    LineServer server = startServer(line, folder, port);
    System.out.println(server.issuePageLink());
    Thread.currentThread().join();
  }

  /**
   * Sets up a scene: {@code stop} (a STOP has arrived), {@code ringing} (South calls), {@code busy}
   * (300 conflicts), {@code slow-link}, {@code unrecorded} (South's statements are not recorded),
   * {@code suspended} (South has suspended the line and offers to restore it), or {@code dangers-N}
   * (the mix of dangers that {@code DangerMixBrowserTest} stages for the seed N).
   */
  public static void setUpScene(FakeLine line, String scene) {
    if (scene.equals("stop")) {
      line.addMessage(SampleMessages.incomingStop());
    }
    if (scene.startsWith("dangers-")) {
      int seed = Integer.parseInt(scene.substring("dangers-".length()));
      new SampleDangers(line, SampleDangers.LANGUAGES.get(seed % 4)).stageMix(seed);
    }
    if (scene.equals("ringing")) {
      line.calls.set(false, CallViews.CallState.RINGING, null);
    }
    if (scene.equals("busy")) {
      SampleConflicts.add(line, 0, 300);
    }
    if (scene.equals("slow-link")) {
      line.parties.replaceAll(party -> party.own() ? party : party.withSlowRoundTrip(1_240));
    }
    if (scene.equals("unrecorded")) {
      addUnrecordedStatements(line);
    }
    if (scene.equals("suspended")) {
      line.setPartyStatus("south", "SUSPENDED", null, "до письменного объяснения полёта 21 ноября");
      if (line.offers().isEmpty()) {
        line.addOffer(Samples.offer());
      }
      line.addOffer(SampleChannel.counterOffer("South restores the Alpine zone first."));
      line.channelWords.addAll(
          SampleChannel.zoneSuspensionAndRestoration("до письменного объяснения"));
      line.contradictions.add(SampleChannel.contradiction("No flights at all."));
      line.reconciliation = SampleChannel.reconciliation();
      line.endedTerms.add(SampleChannel.vetoedTerms("Too thin between drones and aircraft."));
      line.keys.addAll(sampleKeys());
    }
  }

  private static void addUnrecordedStatements(FakeLine line) {
    var at = Samples.NOW.minusSeconds(20);
    String id = "a1".repeat(32);
    var suspension =
        new TermsViews.ChannelWord(
            "south",
            false,
            new Views.Scope(null, null),
            PartyState.SUSPENDED,
            at,
            at,
            null,
            "Until the flight of 21 November is explained.",
            id,
            false,
            false,
            List.of());
    line.unrecordedStatements.add(
        new Unrecorded(
            id,
            "south",
            "STATUS",
            at,
            at,
            UnrecordedState.PENDING,
            null,
            true,
            suspension,
            null,
            null,
            null));
    line.unrecordedStatements.add(
        new Unrecorded(
            "b2".repeat(32),
            "south",
            "ANSWER",
            at,
            at,
            UnrecordedState.OVERDUE,
            null,
            true,
            null,
            "It is ours.",
            "c3".repeat(32),
            AnswerWord.AFFIRM));
    line.unrecordedStatements.add(
        new Unrecorded(
            "d4".repeat(32),
            "south",
            "QUERY",
            at,
            at,
            UnrecordedState.WITHDRAWN,
            "withdrawn",
            true,
            null,
            "Is this your aircraft?",
            null,
            null));
    line.warnings.add(new Views.Trouble(at, "direct-suspension-south", "Not yet recorded.", true));
  }

  /** Returns a key named in the terms, an enrolled key, and a revoked officer's key. */
  private static List<KeyApi.Key> sampleKeys() {
    return List.of(
        sampleKey("north", Purpose.ROOT, null, null, null, null),
        sampleKey("north", Purpose.NODE, null, 17L, null, null),
        sampleKey("south", Purpose.OFFICER, "Д. Соколова", 20L, 31L, "утерян телефон"));
  }

  private static KeyApi.Key sampleKey(
      String party,
      Purpose purpose,
      @Nullable String officer,
      @Nullable Long enrolled,
      @Nullable Long revoked,
      @Nullable String reason) {
    return new KeyApi.Key(
        party,
        party.equals("north"),
        purpose,
        purpose == Purpose.NODE ? "a" : null,
        officer,
        "c6fc81a9e12b195a",
        "01c6fc81a9e12b195a",
        reason == null,
        enrolled,
        revoked,
        true,
        enrolled == null ? null : Samples.NOW,
        reason,
        purpose == Purpose.NODE);
  }

  static LineServer startServer(FakeLine line, Path folder, int port) throws java.io.IOException {
    ServerConfig settings =
        new ServerConfig("127.0.0.1", port, folder.resolve("api.token"), "north", "a");
    return LineServer.start(settings, line, new NoPeers(), new Console(line), () -> "");
  }

  /** A peer API that returns 404 for every call. */
  static final class NoPeers implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      return PeerReply.empty(404);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return PeerReply.empty(404);
    }
  }
}
