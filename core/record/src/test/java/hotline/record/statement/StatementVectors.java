package hotline.record.statement;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBool;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborNull;
import hotline.record.cbor.CborValue;
import hotline.record.merkle.Hash;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.signature.SigningKey;
import hotline.testkit.Chance;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates {@code spec/vectors/statement-vectors.json} from fixed seeds: valid and invalid
 * statements, with the verdict that every implementation must give.
 */
final class StatementVectors {
  private static final HexFormat HEX_FORMAT = HexFormat.of();
  private static final Signer ES256_SIGNER = new Es256Key(Chance.of(10).bytes(32));
  private static final byte[] ADDITIONAL_AUTHENTICATED_DATA =
      Statement.additionalAuthenticatedData(SampleStatements.LINE_ID);
  private static final long STATEMENT_HEADER_LABEL = -70001;

  /** Payloads that are not canonical CBOR. */
  private static final SortedMap<String, String> NON_CANONICAL_PAYLOADS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("a break and no length", "82bf0100fff6"),
              Map.entry("a byte after the payload", "82a0f600"),
              Map.entry("a float", "82a101f90000f6"),
              Map.entry("a key that is a text", "82a1616100f6"),
              Map.entry("a key twice", "82a201000100f6"),
              Map.entry("a number beyond 64 bits", "82a1011b8000000000000000f6"),
              Map.entry("a number in a longer form", "82a1011817f6"),
              Map.entry("a tag", "82a101c000f6"),
              Map.entry("half a surrogate pair", "82a10163eda080f6"),
              Map.entry("keys out of order", "82a202000100f6"),
              Map.entry("nine arrays or maps inside one another", "82a10181818181818180f6"),
              Map.entry("something undefined", "82a101f7f6")));

  private final ObjectNode rootNode = JsonMapper.shared().createObjectNode();

  private StatementVectors() {}

  /** Returns the expected content of the file. */
  static String generateJson() {
    StatementVectors vectors = new StatementVectors();
    vectors.rootNode.put(
        "about",
        "Statements of a line, version 1, as spec/format.md sets down in section 3. Bytes"
            + " are in hexadecimal. These are envelopes only: their contents are arbitrary maps, which"
            + " the rules would refuse. line-vectors.json has valid contents. statements: read, and signed by the key named. unsigned: read,"
            + " not signed by the key named. refused: no statements, with the code. chains: the"
            + " verdict on each step, given those admitted before it.");
    vectors.rootNode.put("line", HEX_FORMAT.formatHex(SampleStatements.LINE_ID.bytes()));
    vectors.addKeys();
    vectors.addValidStatements();
    vectors.addBadSignatureVectors();
    vectors.addMalformedVectors();
    ChainVectors.addAllVectors(vectors.rootNode.putArray("chains"));
    return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(vectors.rootNode)
        + "\n";
  }

  private void addKeys() {
    ObjectNode keys = rootNode.putObject("keys");
    writeKey(keys.putObject("node"), SampleStatements.NODE_KEY);
    writeKey(keys.putObject("other"), SampleStatements.OTHER_NODE_KEY);
    writeKey(keys.putObject("officer"), SampleStatements.OFFICER_KEY);
    writeKey(keys.putObject("module"), ES256_SIGNER);
  }

  private static void writeKey(ObjectNode node, Signer signer) {
    if (signer instanceof SigningKey inMemory) {
      node.put("seed", HEX_FORMAT.formatHex(inMemory.seed()));
    }
    PublicKey key = signer.publicKey();
    node.put("public_key", HEX_FORMAT.formatHex(key.encoded())).put("key_id", key.id().toString());
  }

  private void addValidStatements() {
    ArrayNode list = rootNode.putArray("statements");
    addValidStatement(
        list,
        "the first of a chain",
        "node",
        Statements.sign(
            SampleStatements.NODE_KEY, SampleStatements.beginHeader(), CborMap.empty()));
    addValidStatement(list, "everything in the header", "node", SampleStatements.signedStatement());
    addValidStatement(
        list,
        "an officer's signature inside",
        "node",
        SampleStatements.statementWithOfficerSignature());
    addValidStatement(
        list,
        "urgent, as short as can be",
        "node",
        Statements.sign(
            SampleStatements.NODE_KEY,
            SampleStatements.header(SampleStatements.URGENT_CHAIN, 3, null, 40),
            CborMap.empty()));
    addValidStatement(
        list,
        "signed by a hardware module (ES256, RFC 6979, low S)",
        "module",
        Statements.sign(
            ES256_SIGNER,
            SampleStatements.headerWithAllFields(),
            SampleStatements.sampleContent()));
    addValidStatement(
        list,
        "values of every kind",
        "node",
        Statements.sign(
            SampleStatements.NODE_KEY,
            SampleStatements.headerWithAllFields(),
            contentWithEveryCborType()));
    addValidStatement(
        list,
        "the largest",
        "node",
        Statements.sign(
            SampleStatements.NODE_KEY,
            SampleStatements.headerWithAllFields(),
            contentForStatementSize(Statement.BYTES_MAX)));
  }

  private static CborMap contentWithEveryCborType() {
    return CborMap.builder()
        .put(0, Long.MAX_VALUE)
        .put(24, Long.MIN_VALUE)
        .put(-1, "Поверните назад ✈ \u202e\n")
        .put(-25, new byte[0])
        .put(256, CborArray.of(CborBool.TRUE, CborBool.FALSE, CborNull.NULL))
        .put(Long.MIN_VALUE, CborMap.builder().put(Long.MAX_VALUE, CborArray.of()).build())
        .build();
  }

  /** Returns content that makes a statement exactly the given number of bytes long. */
  private static CborMap contentForStatementSize(int bytes) {
    CborMap half = CborMap.builder().put(1, new byte[bytes / 2]).build();
    int overhead =
        Statements.sign(SampleStatements.NODE_KEY, SampleStatements.headerWithAllFields(), half)
                .size()
            - bytes / 2;
    return CborMap.builder().put(1, new byte[bytes - overhead]).build();
  }

  private static void addValidStatement(
      ArrayNode list, String name, String key, Statement statement) {
    ObjectNode node = list.addObject();
    node.put("name", name);
    node.put("bytes", HEX_FORMAT.formatHex(statement.bytes()));
    node.put("signed_by", key);
    node.put("id", statement.id().toString());
    node.put("content", HEX_FORMAT.formatHex(statement.content().encode()));
    writeHeader(node.putObject("header"), statement.header());
    statement
        .officer()
        .ifPresent(officer ->
            node.putObject("officer")
                .put("signed_by", "officer")
                .put("nonce", HEX_FORMAT.formatHex(officer.nonce()))
                .put("time_us", officer.timeUs()));
  }

  private static void writeHeader(ObjectNode node, Header header) {
    node.put("party", header.chain().party());
    node.put("node", header.chain().node());
    node.put("incarnation", header.chain().incarnation().toString());
    node.put("lane", header.chain().lane().code());
    node.put("sequence", header.sequence());
    StatementId previous = header.previous();
    node.put("previous", previous == null ? null : previous.toString());
    Basis basis = header.basis();
    if (basis == null) {
      node.putNull("basis");
    } else {
      node.putObject("basis").put("size", basis.size()).put("root", basis.root().hex());
    }
    Hash terms = header.terms();
    node.put("terms", terms == null ? null : terms.hex());
    node.put("mode", header.mode().code());
    node.put("kind", header.kind());
    node.put("time_us", header.timeUs());
  }

  private void addBadSignatureVectors() {
    ArrayNode list = rootNode.putArray("unsigned");
    Statement good = SampleStatements.signedStatement();
    addBadSignatureVector(list, "another key of the party", "other", good.bytes());
    byte[] bytes = good.bytes();
    bytes[bytes.length - 1] ^= 1;
    addBadSignatureVector(list, "one bit of the signature", "node", bytes);
    addBadSignatureVector(
        list,
        "signed for another line",
        "node",
        CoseSign1.sign(
                SampleStatements.NODE_KEY,
                STATEMENT_HEADER_LABEL,
                SampleStatements.headerWithAllFields().toCbor(),
                Statement.additionalAuthenticatedData(LineId.of(new byte[32])),
                encodePayload(SampleStatements.sampleContent()))
            .bytes());
    byte[] high =
        Statements.sign(
                ES256_SIGNER,
                SampleStatements.headerWithAllFields(),
                SampleStatements.sampleContent())
            .bytes();
    addBadSignatureVector(list, "high S", "module", withHighS(high));
  }

  private static byte[] withHighS(byte[] statement) {
    BigInteger order =
        new BigInteger("ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551", 16);
    byte[] twin = statement.clone();
    byte[] high =
        order.subtract(new BigInteger(1, statement, statement.length - 32, 32)).toByteArray();
    System.arraycopy(high, high.length - 32, twin, twin.length - 32, 32);
    return twin;
  }

  private static void addBadSignatureVector(ArrayNode list, String name, String key, byte[] bytes) {
    list.addObject()
        .put("name", name)
        .put("bytes", HEX_FORMAT.formatHex(bytes))
        .put("not_signed_by", key);
  }

  private void addMalformedVectors() {
    ArrayNode list = rootNode.putArray("refused");
    byte[] good = SampleStatements.signedStatement().bytes();
    addMalformedVector(list, "nothing", new byte[0]);
    addMalformedVector(list, "without its tag", Arrays.copyOfRange(good, 1, good.length));
    addMalformedVector(list, "cut short", Arrays.copyOf(good, good.length - 1));
    addMalformedVector(list, "a byte after it", Arrays.copyOf(good, good.length + 1));
    byte[] wide = new byte[good.length + 1];
    wide[0] = (byte) 0xd8;
    wide[1] = 18;
    System.arraycopy(good, 1, wide, 2, good.length - 1);
    addMalformedVector(list, "its tag in a longer form", wide);
    addMalformedVector(list, "one byte too large", new byte[Statement.BYTES_MAX + 1]);
    addMalformedVector(
        list,
        "something in the unprotected header",
        encodeWithUnprotectedHeader(SampleStatements.signedStatement()));
    for (List<?> invalidHeader : invalidHeaderCases()) {
      addMalformedVector(
          list,
          (String) invalidHeader.getFirst(),
          signEnvelope(
              STATEMENT_HEADER_LABEL,
              (CborValue) invalidHeader.getLast(),
              encodePayload(SampleStatements.sampleContent())));
    }
    CborValue header = SampleStatements.headerWithAllFields().toCbor();
    addMalformedVector(
        list,
        "another label",
        signEnvelope(-70003, header, encodePayload(SampleStatements.sampleContent())));
    addMalformedVector(
        list,
        "an officer's signature alone",
        SampleStatements.statementWithOfficerSignature().officer().orElseThrow().bytes());
    addMalformedVector(
        list,
        "the payload left out",
        CoseSign1.signDetached(
                SampleStatements.NODE_KEY,
                STATEMENT_HEADER_LABEL,
                header,
                ADDITIONAL_AUTHENTICATED_DATA,
                encodePayload(SampleStatements.sampleContent()))
            .bytes());
    addMalformedVector(
        list,
        "content that is no map",
        signEnvelope(
            STATEMENT_HEADER_LABEL, header, CborArray.of(CborArray.of(), CborNull.NULL).encode()));
    addMalformedVector(
        list,
        "no place for an officer",
        signEnvelope(
            STATEMENT_HEADER_LABEL,
            header,
            CborArray.of(SampleStatements.sampleContent()).encode()));
    addMalformedVector(
        list,
        "an officer that is none",
        signEnvelope(
            STATEMENT_HEADER_LABEL,
            header,
            CborArray.of(SampleStatements.sampleContent(), CborValue.of(new byte[3])).encode()));
    Officer forOtherLine =
        Officer.sign(
            SampleStatements.OFFICER_KEY,
            LineId.of(new byte[32]),
            new byte[16],
            SampleStatements.SIGNING_TIME_US,
            SampleStatements.officerAct());
    addMalformedVector(
        list,
        "an officer of another line",
        signEnvelope(
            STATEMENT_HEADER_LABEL,
            header,
            CborArray.of(SampleStatements.sampleContent(), CborValue.of(forOtherLine.bytes()))
                .encode()));
    NON_CANONICAL_PAYLOADS.forEach((name, hex) ->
        addMalformedVector(
            list, name, signEnvelope(STATEMENT_HEADER_LABEL, header, HEX_FORMAT.parseHex(hex))));
  }

  private static List<List<?>> invalidHeaderCases() {
    return List.of(
        List.of("a newer format", headerWithField(0, CborValue.of(2))),
        List.of("a line id of 31 bytes", headerWithField(1, CborValue.of(new byte[31]))),
        List.of("a party's name with a capital", headerWithField(2, CborValue.of("North"))),
        List.of("a node's name of 32 characters", headerWithField(3, CborValue.of("a".repeat(32)))),
        List.of("an incarnation of 15 bytes", headerWithField(4, CborValue.of(new byte[15]))),
        List.of("a lane that is none", headerWithField(5, CborValue.of(2))),
        List.of("an urgent statement with a basis", headerWithField(5, CborValue.of(0))),
        List.of("a sequence below 0", headerWithField(6, CborValue.of(-1))),
        List.of("a sequence of 2^53", headerWithField(6, CborValue.of(1L << 53))),
        List.of("a previous that is no id", headerWithField(7, CborValue.of("none"))),
        List.of("a basis without a root", headerWithField(8, CborArray.of(CborValue.of(1)))),
        List.of("terms that are no hash", headerWithField(9, CborValue.of(1))),
        List.of("a mode that is none", headerWithField(10, CborValue.of(3))),
        List.of("a kind below 0", headerWithField(11, CborValue.of(-1))),
        List.of("a time before 1970", headerWithField(12, CborValue.of(-1))),
        List.of("a time after 9999", headerWithField(12, CborValue.of(Header.TIME_US_MAX + 1))),
        List.of(
            "a field too few",
            new CborArray(SampleStatements.headerWithAllFields().toCbor().items().subList(0, 12))),
        List.of("a header that is no array", CborNull.NULL));
  }

  private static CborArray headerWithField(int index, CborValue value) {
    CborArray.Builder fields = CborArray.builder();
    List<CborValue> good = SampleStatements.headerWithAllFields().toCbor().items();
    for (int i = 0; i < good.size(); i++) {
      fields.add(i == index ? value : good.get(i));
    }
    return fields.build();
  }

  private static byte[] encodeWithUnprotectedHeader(Statement statement) {
    String hex = HEX_FORMAT.formatHex(statement.bytes());
    String empty =
        "a0"
            + HEX_FORMAT.formatHex(
                CborValue.of(encodePayload(SampleStatements.sampleContent())).encode());
    return HEX_FORMAT.parseHex(hex.replace(empty, "a10101" + empty.substring(2)));
  }

  private static byte[] encodePayload(CborMap content) {
    return CborArray.of(content, CborNull.NULL).encode();
  }

  private static byte[] signEnvelope(long label, CborValue header, byte[] payload) {
    return CoseSign1.sign(
            SampleStatements.NODE_KEY, label, header, ADDITIONAL_AUTHENTICATED_DATA, payload)
        .bytes();
  }

  private static void addMalformedVector(ArrayNode list, String name, byte[] bytes) {
    if (!(Statements.parse(bytes) instanceof Malformed(String code, String sentence))) {
      throw new AssertionError("accepted: " + name);
    }
    list.addObject()
        .put("name", name)
        .put("bytes", HEX_FORMAT.formatHex(bytes))
        .put("code", code)
        .put("sentence_of_this_program", sentence);
  }
}
