package hotline.bench;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.api.query.LineApi;
import hotline.api.view.Views;
import hotline.line.base.EntityId;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Signs statements of North to build a long record. Of every four entries, one declares a half-hour
 * notice, one activates it, one ends it, and one is a message.
 */
final class LineFiller {
  private static final int CHAIN_COUNT = 64;
  private static final int AREA_COUNT = 2_000;
  private static final long MINUTE_US = 60_000_000;

  private final LoopbackLine line;
  private final Signer signer;
  private final Basis basis;
  private final Hash termsHash;
  private final List<Cells> areas;

  /** Creates a filler for a line whose host is running. */
  static LineFiller of(LoopbackLine line) throws IOException {
    LineApi api = line.north().api();
    Views.RecordState record = api.line().record();
    return new LineFiller(
        line,
        new Basis(record.size(), Hash.of(HexFormat.of().parseHex(record.root()))),
        Hash.of(HexFormat.of().parseHex(api.terms().currentTerms().getFirst().hash())));
  }

  LineFiller(LoopbackLine line, Basis basis, Hash termsHash) throws IOException {
    this.line = line;
    this.signer = line.northKeys().node();
    this.basis = basis;
    this.termsHash = termsHash;
    this.areas = RandomLocations.randomAreas(new SplittableRandom(1), AREA_COUNT);
  }

  /**
   * Submits the given number of entries from {@value #CHAIN_COUNT} writers, and returns when all
   * are recorded.
   */
  void submitEntries(int entries) throws InterruptedException {
    List<Thread> writers = new ArrayList<>();
    for (int i = 0; i < CHAIN_COUNT; i++) {
      int chainNumber = i;
      writers.add(
          Thread.ofVirtual()
              .start(() -> signChain(chainNumber, entries / CHAIN_COUNT, this::submit)));
    }
    for (Thread each : writers) {
      each.join();
    }
  }

  /**
   * Signs {@code length} statements as one chain, and passes each to {@code target}. Each chain
   * number may be used only once.
   */
  void signChain(int chainNumber, int length, Consumer<Statement> target) {
    SplittableRandom random = new SplittableRandom(chainNumber);
    Chain chain =
        new Chain(
            "north", "a", new Incarnation(random.nextLong(), random.nextLong()), Lane.ROUTINE);
    StatementId previous = null;
    for (int i = 0; i < length; i++) {
      Statement next = signStatement(chain, i, previous, statementBodyAt(random, chainNumber, i));
      previous = next.id();
      target.accept(next);
    }
  }

  private void submit(Statement next) {
    int status = line.north().peers().post(PeerEndpoints.Call.STATEMENTS, next.bytes()).status();
    if (status != 200) {
      throw new IllegalStateException(
          "the host did not record the statement: HTTP status " + status);
    }
  }

  private Body statementBodyAt(SplittableRandom random, int chainNumber, int i) {
    EntityId entity =
        new EntityId(
            ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(chainNumber).putInt(i / 4).array());
    return switch (i % 4) {
      case 1 -> randomNotice(random, entity);
      case 2 -> new NoticeBody.ChangeState(entity, 1, NoticeState.ACTIVATED);
      case 3 -> new NoticeBody.End(entity, 1);
      default ->
          i == 0
              ? new ChainBody.Begin(List.of(), Optional.empty())
              : MessageBody.Message.withoutContent(Kind.TEXT);
    };
  }

  private NoticeBody.Declare randomNotice(SplittableRandom random, EntityId entity) {
    long floorFt = random.nextLong(0, 40) * 1_000;
    long startUs =
        (System.currentTimeMillis() * 1_000 / MINUTE_US + 15 + random.nextLong(600)) * MINUTE_US;
    Extent extent =
        new Extent(
            areas.get(random.nextInt(AREA_COUNT)),
            new HeightBand(Datum.STANDARD_PRESSURE, floorFt, floorFt + 1_000),
            new TimeInterval(startUs, startUs + 30 * MINUTE_US));
    return new NoticeBody.Declare(
        entity, 1, "transit", List.of(extent), Merkle.EMPTY_ROOT, 32, Optional.empty(), List.of());
  }

  private Statement signStatement(
      Chain chain, long sequence, @Nullable StatementId previous, Body body) {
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
