package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.api.view.CallViews.EndReason;
import hotline.line.base.EntityId;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.message.CallText;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.StatementBatch;
import hotline.node.stick.OfflineTransferFile;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.encounter.EncounterStore;
import hotline.record.cbor.CborMap;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.Signer;
import hotline.record.statement.Basis;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.voice.recording.RecordingStore;
import hotline.voice.recording.StoredCall;
import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.OpusPacket;
import hotline.voice.stream.StreamContents;
import hotline.voice.stream.StreamItem;
import hotline.voice.stream.StreamSeal;
import hotline.voice.stream.StreamSigner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Fills North's node with more data than a test could enter through its API. */
final class LargeData {
  private static final long MINUTE_US = 60_000_000;

  private final TwoPartyLine line;
  private final LineId lineId;
  private final Signer south;
  private long incarnation;

  LargeData(TwoPartyLine line) throws IOException {
    this.line = line;
    this.lineId = new LineFolder(line.southData).readGenesis().orElseThrow().lineId();
    this.south =
        PartyKeys.openOrGenerate(line.southData.resolve("keys"), new SecureRandom()).node();
  }

  /** Has South declare notices of the smallest or of the largest size. */
  void declareNotices(HeavyClient north, int count, boolean isLargest) throws Exception {
    long startUs = (System.currentTimeMillis() * 1_000 / MINUTE_US + 60) * MINUTE_US;
    List<Extent> extents = new ArrayList<>();
    for (int i = 0; i < (isLargest ? 8 : 1); i++) {
      var centre = new Position((30 + 3L * i) * 1_000_000_000, 10_000_000_000L);
      extents.add(
          new Extent(
              Cells.covering(new Circle(centre, 150_000_000), 10, isLargest ? 32 : 6),
              new HeightBand(Datum.STANDARD_PRESSURE, 1_000, 2_000),
              new TimeInterval(startUs + i * MINUTE_US, startUs + 600 * MINUTE_US)));
    }
    submit(
        north,
        count,
        Kind.NOTICE,
        i -> {
          var entity = new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(i).array());
          return new NoticeBody.Declare(
                  entity, 1, "transit", extents, Merkle.EMPTY_ROOT, 32, Optional.empty(), List.of())
              .content();
        });
  }

  /**
   * Has South submit statements of the given size, which are recorded although they mean nothing.
   */
  void submitFiller(HeavyClient north, int count, int bytes) throws Exception {
    submit(north, count, Kind.NOTICE, _ -> CborMap.builder().put(0, new byte[bytes]).build());
  }

  private void submit(HeavyClient north, int count, Kind kind, IntFunction<CborMap> contents)
      throws Exception {
    JsonNode record = north.getJson("line").get("record");
    var basis = new Basis(record.get("size").asLong(), hashOf(record.get("root")));
    Hash terms = hashOf(north.getJson("terms").get(0).get("hash"));
    Chain chain = newChain(Lane.ROUTINE);
    List<Statement> waiting = new ArrayList<>();
    Body begin = new ChainBody.Begin(List.of(), Optional.empty());
    Statement last = sign(chain, 0, null, null, null, begin.kind(), begin.content());
    waiting.add(last);
    for (int i = 1; i <= count || !waiting.isEmpty(); i++) {
      if (i <= count) {
        last = sign(chain, i, last.id(), basis, terms, kind, contents.apply(i));
        waiting.add(last);
      }
      List<Statement> batch = StatementBatch.longestBatchPrefix(waiting);
      if (batch.size() < waiting.size() || i >= count) {
        assertThat(north.postToPeerApi("batch", StatementBatch.encode(batch))).isEqualTo(200);
        waiting.subList(0, batch.size()).clear();
      }
    }
  }

  /** Returns a file for offline transfer that South has filled with statements. */
  byte[] packFullTransferFile(HeavyClient north) throws Exception {
    JsonNode record = north.getJson("line").get("record");
    var basis = new Basis(record.get("size").asLong(), hashOf(record.get("root")));
    Hash terms = hashOf(north.getJson("terms").get(0).get("hash"));
    Chain chain = newChain(Lane.ROUTINE);
    Body begin = new ChainBody.Begin(List.of(), Optional.empty());
    List<Statement> all =
        new ArrayList<>(List.of(sign(chain, 0, null, null, null, begin.kind(), begin.content())));
    CborMap filler = CborMap.builder().put(0, new byte[2_000]).build();
    for (int i = 1; i < 600; i++) {
      all.add(sign(chain, i, all.getLast().id(), basis, terms, Kind.NOTICE, filler));
    }
    return OfflineTransferFile.packIntoFiles(lineId, "south", Instant.now(), all)
        .getFirst()
        .bytes();
  }

  private static Hash hashOf(JsonNode hex) {
    return Hash.of(HexFormat.of().parseHex(hex.asString()));
  }

  private Chain newChain(Lane lane) {
    return new Chain("south", "a", new Incarnation(7, ++incarnation), lane);
  }

  private Statement sign(
      Chain chain,
      long sequence,
      @Nullable StatementId previous,
      @Nullable Basis basis,
      @Nullable Hash terms,
      Kind kind,
      CborMap content) {
    long nowUs = System.currentTimeMillis() * 1_000;
    return Statements.sign(
        south,
        new Header(lineId, chain, sequence, previous, basis, terms, Mode.LIVE, kind.code(), nowUs),
        content);
  }

  /** Logs encounters of two aircraft. The node must not be running. */
  void storeEncounters(int count) throws IOException {
    Instant at = Instant.now().minusSeconds(3_600);
    String row =
        """
        {"kind":"ALERT","number":1,"at":"%s","aircraft":[{"track":"4b0001","name":"NOR2","own":true},\
        {"track":"4b0002","name":"SOU7","own":false}],"place":{"latNanodegrees":47000000000,\
        "lngNanodegrees":8000000000},"closestMm":900000,"closestFt":300,"findings":[],"alarms":2,\
        "warningS":60,"advice":[{"aircraft":"NOR2","afterS":0,"manoeuvre":"TURN_RIGHT","target":"060"},\
        {"aircraft":"SOU7","afterS":0,"manoeuvre":"TURN_RIGHT","target":"240"}],"acknowledgedS":9,\
        "nuisance":false}\
        """
            .formatted(at);
    insertRows(
        "alerts.db",
        EncounterStore.SCHEMA,
        count,
        "encounter SELECT 'ALERT', '', i, i, ?2, 1, NULL, NULL, NULL, 2, 0, 60, 9, ?3",
        at.toEpochMilli() * 1_000,
        row);
  }

  /** Stores position reports from South, of the largest size. The node must not be running. */
  void storePositionReports(int count, Instant at) throws IOException {
    insertRows(
        "positions.db",
        List.of(
            "CREATE TABLE IF NOT EXISTS item (source TEXT, at INTEGER, size INTEGER, bytes BLOB)"),
        count,
        "item SELECT 'south', ?2, ?3, zeroblob(?3)",
        at.toEpochMilli(),
        8_192);
  }

  private void insertRows(
      String file, List<String> schema, int count, String tableAndRow, Object first, Object second)
      throws IOException {
    try (var database =
        NodeDatabase.open(line.northData.resolve(file), NodeDatabase.Opener.FILE_OPENER, schema)) {
      database.executeUpdate(
          "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?1) INSERT INTO "
              + tableAndRow
              + " FROM n",
          count,
          first,
          second);
    }
  }

  /**
   * Stores a call in which four people speak on each side, and returns its id. The node must not be
   * running.
   */
  StatementId storeRecording(int bytesPerStream) throws IOException, InvalidStreamException {
    Body body = CallText.ring("north");
    Statement ring = sign(newChain(Lane.URGENT), 0, null, null, null, body.kind(), body.content());
    var store = new RecordingStore(line.northData.resolve("calls"), RecordingStore.Quota.DEFAULT);
    store.create(new RecordingStore.Folder(ring.id(), "south", Instant.now()));
    List<StoredCall.StoredStream> streams = new ArrayList<>();
    for (String party : List.of("north", "south")) {
      var contents = new StreamContents(party);
      byte[] bytes = speech(contents, bytesPerStream);
      store.append(ring.id(), party, bytes);
      Signer key =
          party.equals("south")
              ? south
              : PartyKeys.openOrGenerate(line.northData.resolve("keys"), new SecureRandom()).node();
      streams.add(
          StoredCall.StoredStream.of(
              new StreamSigner(party, "a", key.publicKey().id()),
              new StreamSeal(bytes.length, Merkle.plain(bytes), new byte[64]),
              contents));
    }
    List<String> statements = List.of(Base64.getEncoder().encodeToString(ring.bytes()));
    store.write(
        ring.id(),
        new StoredCall(
            statements, streams, List.of(), List.of(), null, EndReason.HUNG_UP, true, List.of()));
    return ring.id();
  }

  private static byte[] speech(StreamContents contents, int bytesMax)
      throws InvalidStreamException {
    var stream = new ByteArrayOutputStream();
    byte[] packet = Arrays.copyOf(OpusPacket.silence(), 36);
    int tracks = StreamContents.TRACKS_MAX;
    for (int i = 0; stream.size() < bytesMax - StreamItem.BODY_BYTES_MAX; i++) {
      StreamItem item =
          i < tracks
              ? StreamItem.joined(i, 0, "duty", "officer", "Speaker " + i)
              : new StreamItem(
                  StreamItem.AUDIO,
                  i % tracks,
                  (long) (i / tracks) * OpusPacket.DURATION_MS,
                  packet);
      contents.add(item);
      stream.writeBytes(item.encode());
    }
    return stream.toByteArray();
  }
}
