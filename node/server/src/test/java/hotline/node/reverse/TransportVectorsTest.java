package hotline.node.reverse;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.WatchBody;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Nonce;
import hotline.line.disclosure.PartyFile;
import hotline.line.disclosure.PositionBatch;
import hotline.line.disclosure.SignedExchange;
import hotline.line.disclosure.Telemetry;
import hotline.line.evidence.accusation.Accusation;
import hotline.line.evidence.accusation.Violation;
import hotline.line.party.Genesis;
import hotline.node.peer.StatementBatch;
import hotline.node.stick.OfflineTransferFile;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborValue;
import hotline.record.merkle.Merkle;
import hotline.record.note.Checkpoint;
import hotline.record.note.NoteSigner;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks the published examples of the formats that carry statements and documents between the
 * parties. {@code -Dhotline.golden=write} regenerates them.
 */
class TransportVectorsTest {
  private static final Path FOLDER = ProjectRoot.resolve("spec/vectors");
  private static final long TIME_US = 1_800_000_000_000_000L;
  private static final Nonce NONCE = Nonce.of(new byte[Nonce.LENGTH_BYTES]);
  private static final List<String> PARTIES = List.of("north", "south");

  private final Genesis genesis =
      new Genesis(
          RulesVersion.TWO,
          "Example",
          PARTIES.stream()
              .map(each -> new Genesis.Founder(each, key(each + "/root").publicKey()))
              .toList(),
          new byte[Genesis.NONCE_BYTES]);

  private final StringJoiner json = new StringJoiner(",\n", "{\n", "\n}\n");

  @Test
  void encodingsMatchStoredVectors() throws IOException {
    json.add(
        "\"about\": \"Examples of sections 8 to 12 of spec/format.md. Every value is a whole file or"
            + " body in hexadecimal. The seed of a key is its name, such as north/root, north/one,"
            + " north/log or south/cosigner, in ASCII and padded with zero bytes to 32. The"
            + " exchange is that of disclosure-vectors.json.\"");
    addDocuments();
    addFiles();
    addStatementCarriers();

    Path file = FOLDER.resolve("transport-vectors.json");
    if ("write".equals(System.getProperty("hotline.golden"))) {
      Files.writeString(file, json.toString());
    }
    assertThat(Files.readString(file)).isEqualTo(json.toString());
  }

  private void addDocuments() throws IOException {
    var flight = new EntityId(new byte[EntityId.LENGTH_BYTES]);
    var telemetry =
        new Telemetry(
            new NoticeRef(flight, 1),
            TIME_US,
            new Position(47_000_000_000L, 8_000_000_000L),
            Optional.of(31_000),
            Optional.of(90_000),
            Optional.empty());
    add("telemetry", document(DocumentType.TELEMETRY, telemetry.toPayload()));
    var report =
        new PositionBatch.Report(
            flight,
            500,
            4_700_000,
            800_000,
            Optional.of(31_000),
            Optional.empty(),
            Optional.of(900),
            Optional.of(420),
            Optional.of(-500));
    var positions = new PositionBatch(PositionBatch.Status.COMPLETE, List.of(report));
    add("positions", document(DocumentType.POSITIONS, PositionBatch.CODEC.encode(positions)));

    List<byte[]> documents =
        Pattern.compile("\"bytes\": \"(d284\\w+)\"")
            .matcher(Files.readString(FOLDER.resolve("disclosure-vectors.json")))
            .results()
            .map(each -> HexFormat.of().parseHex(each.group(1)))
            .toList();
    add(
        "exchanges",
        SignedExchange.encodeFile(
            List.of(SignedExchange.parse(documents.get(0), documents.get(1)).orElseThrow())));
  }

  private void addFiles() {
    add(
        "line_file",
        CborArray.builder()
            .add("north")
            .add(genesis.encoded())
            .add(CborArray.of(PARTIES, each -> CborValue.of(partyFile(each))))
            .build()
            .encode());
    String origin = genesis.recordLogOrigin();
    var checkpoint = new Checkpoint(origin, 0, Merkle.EMPTY_ROOT);
    NoteSigner cosigner = NoteSigner.cosigner(origin + "/cosigner/south", key("south/cosigner"));
    add(
        "cosigned_checkpoint",
        NoteSigner.log(origin, key("north/log"))
            .sign(checkpoint)
            .with(cosigner.cosign(checkpoint.text(), TIME_US / 1_000_000))
            .bytes());
  }

  private void addStatementCarriers() {
    Statement begin = statement(0, null, new ChainBody.Begin(List.of(), Optional.empty()));
    Statement first = statement(1, begin.id(), new WatchBody.Take("duty", "A"));
    Statement second = statement(1, begin.id(), new WatchBody.Take("duty", "B"));
    List<Statement> both = List.of(begin, first);
    add("batch", StatementBatch.encode(both));
    add(
        "stick_file",
        new OfflineTransferFile(
                genesis.lineId(), "south", Instant.ofEpochSecond(TIME_US / 1_000_000), 1, 1, both)
            .bytes());
    add(
        "accusation",
        new Accusation(
                genesis.lineId(),
                Violation.DOUBLE_USED,
                "south",
                Map.of("first", first.bytes(), "second", second.bytes()))
            .encode());
    add(
        "reverse_call",
        new CarriedCall(
                7,
                "statements",
                Map.of("content-type", "application/cose"),
                Optional.of(begin.bytes()),
                65_536,
                true)
            .encode());
    var reply = new Poll.ReplyPart(7, 503, Map.of(), 0, new byte[0], true);
    add("reverse_poll", new Poll("one", 0, true, Optional.of(reply)).encode());
  }

  private Statement statement(long sequence, @Nullable StatementId previous, Body body) {
    var chain = new Chain("south", "one", new Incarnation(1, 1), Lane.ROUTINE);
    var header =
        new Header(
            genesis.lineId(),
            chain,
            sequence,
            previous,
            null,
            null,
            Mode.LIVE,
            body.kind().code(),
            TIME_US);
    return Statements.sign(key("south/one"), header, body.content());
  }

  private byte[] document(DocumentType type, CborMap payload) {
    var header =
        new Document.Header(genesis.lineId(), "south", "one", "north", type, NONCE, TIME_US);
    return Document.sign(key("south/one"), header, payload).bytes();
  }

  private static byte[] partyFile(String party) {
    return new PartyFile(
            party,
            key(party + "/root").publicKey(),
            List.of(new PartyFile.Node("one", key(party + "/one").publicKey())),
            key(party + "/log").publicKey(),
            key(party + "/outcomes").publicKey(),
            key(party + "/cosigner").publicKey(),
            List.of("duty"),
            List.of("https://" + party + ".example:8501"),
            Optional.empty(),
            Optional.empty())
        .sign(key(party + "/root"), NONCE, TIME_US)
        .bytes();
  }

  private static SigningKey key(String name) {
    return SigningKey.fromSeed(
        Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), SigningKey.SEED_BYTES));
  }

  private void add(String name, byte[] bytes) {
    json.add("\"" + name + "\": \"" + HexFormat.of().formatHex(bytes) + "\"");
  }
}
