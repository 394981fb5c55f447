package hotline.bench;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.api.query.LineApi;
import hotline.api.view.Views;
import hotline.line.base.EntityId;
import hotline.line.body.Body;
import hotline.line.body.BreachBody;
import hotline.line.body.ChainBody;
import hotline.line.body.EventTime;
import hotline.line.body.IncidentBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.node.peer.PeerEndpoints;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.Signer;
import hotline.record.statement.Basis;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the heap use and start-up time of a real host after ten parties have submitted as many
 * notices, messages and claims as the rules allow. Run it with the heap size of a production node.
 * It uses only the loopback interface.
 */
public final class FullNode {
  private static final int FOLLOWER_COUNT = 9;
  private static final long MINUTE_US = 60_000_000;
  private static final long START_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);

  /**
   * The number of notices that each party declares. This number and {@code TEXTS_PER_KIND}
   * deliberately exceed a party's quotas, so the last statements are refused or evict earlier ones
   * from the state.
   */
  private static final int NOTICES_PER_PARTY = 9_500;

  private static final int TEXTS_PER_KIND = 4_500;

  /**
   * The longest text that a message may contain. It is in Cyrillic, which needs two bytes per
   * character.
   */
  private static final String MAX_LENGTH_TEXT = "Ж".repeat(MessageBody.TEXT_LENGTH_MAX);

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Cells> wideAreas =
      Stream.generate(() -> new Circle(RandomLocations.randomPosition(random), 150_000_000))
          .limit(100)
          .map(circle -> Cells.covering(circle, 10, 32))
          .toList();
  private final LoopbackLine line;
  private final Basis basis;
  private final Hash termsHash;

  private FullNode(LoopbackLine line) {
    this.line = line;
    LineApi api = line.north().api();
    Views.RecordState record = api.line().record();
    this.basis = new Basis(record.size(), Hash.of(HexFormat.of().parseHex(record.root())));
    this.termsHash = Hash.of(HexFormat.of().parseHex(api.terms().currentTerms().getFirst().hash()));
  }

  /** Runs the benchmark. Start it without arguments, and with the JVM option {@code -Xmx1g}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (args.length > 0) {
      measureRestart(Path.of(args[0]), Long.parseLong(args[1]));
      return;
    }
    Path folder = Files.createTempDirectory("hotline-full");
    long size;
    try (LoopbackLine line = LoopbackLine.open(folder, FOLLOWER_COUNT, false)) {
      for (String party : line.otherParties(LoopbackLine.NORTH)) {
        line.stopNode(party);
      }
      printHeap("an empty line of ten parties");
      new FullNode(line).fillStateToLimits();
      LineApi api = line.north().api();
      size = api.line().record().size();
      printHeap("%,d entries".formatted(size));
      System.out.println(countOutcomeCodes(api, size));
    }
    List<String> restartCommand =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx" + Runtime.getRuntime().maxMemory(),
            "-cp",
            System.getProperty("java.class.path"),
            FullNode.class.getName(),
            folder.toString(),
            Long.toString(size));
    int _ = new ProcessBuilder(restartCommand).inheritIO().start().waitFor();
  }

  private static void measureRestart(Path folder, long size) throws IOException {
    try (LoopbackLine line = LoopbackLine.reopen(folder, FOLLOWER_COUNT)) {
      long startNs = System.nanoTime();
      line.startNode(LoopbackLine.NORTH);
      LoopbackLine.await(() -> line.north().api().line().record().size() >= size, START_TIMEOUT_NS);
      printHeap("after a restart that took %.1f s".formatted((System.nanoTime() - startNs) / 1e9));
    }
  }

  private static void printHeap(String label) {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    System.out.printf(
        "%s: %,d MiB of heap in use, of %,d%n",
        label, (runtime.totalMemory() - runtime.freeMemory()) >> 20, runtime.maxMemory() >> 20);
  }

  /** Returns the number of entries for each outcome code. */
  private static Map<String, Integer> countOutcomeCodes(LineApi api, long size) {
    Map<String, Integer> codes = new TreeMap<>();
    for (long from = 0; from < size; from += 1_000) {
      api.record().entries(from, 1_000).forEach(each -> codes.merge(each.code(), 1, Integer::sum));
    }
    return codes;
  }

  private void fillStateToLimits() throws IOException, InterruptedException {
    List<Thread> writers = new ArrayList<>();
    for (String party : line.parties()) {
      Signer signer = line.keys(party).node();
      SplittableRandom partyRandom = random.split();
      writers.add(
          Thread.ofVirtual().start(() -> submitPartyStatements(party, signer, partyRandom)));
    }
    for (Thread each : writers) {
      each.join();
    }
  }

  private void submitPartyStatements(String party, Signer signer, SplittableRandom partyRandom) {
    Chain chain =
        new Chain(
            party,
            "a",
            new Incarnation(partyRandom.nextLong(), partyRandom.nextLong()),
            Lane.ROUTINE);
    StatementId previous = null;
    for (int i = 0; i <= NOTICES_PER_PARTY + 3 * TEXTS_PER_KIND; i++) {
      Statement next =
          signStatement(signer, chain, i, previous, statementBodyAt(partyRandom, party, i));
      previous = next.id();
      int status = line.north().peers().post(PeerEndpoints.Call.STATEMENTS, next.bytes()).status();
      if (status != 200) {
        throw new IllegalStateException(
            "the host did not record the statement: HTTP status " + status);
      }
    }
  }

  private Body statementBodyAt(SplittableRandom partyRandom, String party, int i) {
    if (i == 0) {
      return new ChainBody.Begin(List.of(), Optional.empty());
    }
    if (i <= NOTICES_PER_PARTY) {
      return largestNotice(partyRandom, 3_000 * line.parties().indexOf(party));
    }
    long nowUs = System.currentTimeMillis() * 1_000;
    EventTime time = new EventTime(nowUs - MINUTE_US, nowUs);
    return switch (i % 3) {
      case 0 ->
          new MessageBody.Message(
              Kind.TEXT,
              List.of(),
              Optional.empty(),
              Optional.of(MAX_LENGTH_TEXT),
              Optional.of("ru"),
              Optional.empty(),
              Optional.empty(),
              List.of());
      case 1 ->
          new IncidentBody.Claim(
              Optional.empty(), MAX_LENGTH_TEXT, time, Optional.empty(), Optional.empty());
      default ->
          new BreachBody.Claim(
              party.equals(LoopbackLine.NORTH) ? LoopbackLine.SOUTH : LoopbackLine.NORTH,
              new BreachBody.Against.Clause(BreachBody.Against.CLAUSE_KEY_MIN),
              time,
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              MAX_LENGTH_TEXT);
    };
  }

  /**
   * Returns a notice of maximum size. Each party uses its own heights, so that no two parties
   * conflict.
   */
  private NoticeBody.Declare largestNotice(SplittableRandom partyRandom, int floorFt) {
    long startUs = (System.currentTimeMillis() * 1_000 / MINUTE_US + 60) * MINUTE_US;
    List<Extent> extents = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      long fromUs = startUs + i * MINUTE_US;
      extents.add(
          new Extent(
              wideAreas.get(partyRandom.nextInt(wideAreas.size())),
              new HeightBand(Datum.STANDARD_PRESSURE, floorFt, floorFt + 1_000),
              new TimeInterval(fromUs, fromUs + 600 * MINUTE_US)));
    }
    EntityId entity =
        new EntityId(
            ByteBuffer.allocate(EntityId.LENGTH_BYTES)
                .putLong(partyRandom.nextLong())
                .putInt(partyRandom.nextInt())
                .array());
    return new NoticeBody.Declare(
        entity, 1, "transit", extents, Merkle.EMPTY_ROOT, 32, Optional.empty(), List.of());
  }

  private Statement signStatement(
      Signer signer, Chain chain, long sequence, @Nullable StatementId previous, Body body) {
    boolean isBegin = body instanceof ChainBody.Begin;
    Header header =
        new Header(
            line.id(),
            chain,
            sequence,
            previous,
            isBegin ? null : basis,
            isBegin ? null : termsHash,
            Mode.LIVE,
            body.kind().code(),
            System.currentTimeMillis() * 1_000);
    return Statements.sign(signer, header, body.content());
  }
}
