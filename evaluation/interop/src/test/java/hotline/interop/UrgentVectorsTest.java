package hotline.interop;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.cli.check.StatementExplanation;
import hotline.cli.setup.FirstTerms;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.TermsBody;
import hotline.line.body.Word;
import hotline.line.disclosure.Nonce;
import hotline.line.disclosure.PartyFile;
import hotline.line.disclosure.TlsAuthority;
import hotline.line.message.KeepOutText;
import hotline.line.message.LiftText;
import hotline.line.party.Genesis;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborNull;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.merkle.Merkle;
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
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the profile's vectors and page against the code. {@code -Dhotline.golden=write} rewrites
 * the vectors.
 */
class UrgentVectorsTest {
  static final Path VECTORS = ProjectRoot.resolve("spec/vectors/urgent-vectors.json");

  private static final Path PAGE = ProjectRoot.resolve("spec/urgent-profile.md");
  private static final Instant TIME = Instant.parse("2026-01-01T12:00:00Z");
  private static final long TIME_US = Micros.fromInstant(TIME);
  private static final HexFormat HEX = HexFormat.of();

  private final ObjectNode json = JsonMapper.shared().createObjectNode();
  private final Map<String, Long> sequences = new HashMap<>();
  private final Genesis genesis =
      new Genesis(
          RulesVersion.TWO,
          "north-south",
          List.of(
              new Genesis.Founder("north", key("north root").publicKey()),
              new Genesis.Founder("south", key("south root").publicKey())),
          bytes("nonce", 16));

  @Test
  void vectorsAreThoseThatTheCodeProduces() throws IOException {
    json.put("about", "Vectors for urgent-profile.md. README.md explains the members.");
    json.put("lineId", HEX.formatHex(genesis.lineId().bytes()));
    ObjectNode keys = json.putObject("keys");
    for (String name :
        List.of("north root", "north node", "south root", "south node", "south next")) {
      keys.putObject(name)
          .put("seed", HEX.formatHex(key(name).seed()))
          .put("publicKey", HEX.formatHex(key(name).publicKey().encoded()))
          .put("kid", key(name).publicKey().id().toString());
    }
    addSetup();
    addExchange();
    addInvalid();
    String actual = json.toPrettyString() + "\n";
    if ("write".equals(System.getProperty("hotline.golden"))) {
      Files.writeString(VECTORS, actual);
    }
    assertThat(Files.readString(VECTORS)).isEqualTo(actual);
  }

  @Test
  void explanationAcceptsTheValidStatementsAndNamesTheFieldOfTheOthers() throws IOException {
    JsonNode vectors = JsonMapper.shared().readTree(Files.readString(VECTORS));
    for (JsonNode each : vectors.get("valid")) {
      if (each.has("id")) {
        StatementExplanation explanation = explain(each);
        assertThat(explanation.fault()).as(each.get("name").asString()).isNull();
        assertThat(explanation.fields())
            .contains(new StatementExplanation.NamedValue("id", each.get("id").asString()));
      }
    }
    assertThat(vectors.get("invalid")).hasSizeGreaterThan(10);
    for (JsonNode each : vectors.get("invalid")) {
      assertThat(explain(each).fault())
          .as(each.get("name").asString())
          .contains(each.get("field").asString());
    }
  }

  private static StatementExplanation explain(JsonNode vector) {
    byte[] file = (vector.get("bytes").asString() + "\n").getBytes(StandardCharsets.US_ASCII);
    return StatementExplanation.of(StatementExplanation.decodeIfHexadecimal(file));
  }

  @Test
  void pageStatesEveryDutyInItsSection() throws IOException {
    String page = Files.readString(PAGE);
    for (ProfileDuty duty : ProfileDuty.values()) {
      assertThat(page.split("\n## " + duty.section + "\\. ", -1)[1].split("\n## ", -1)[0])
          .contains("**Duty %d. %s.**".formatted(duty.number(), duty.title));
    }
    assertThat(page.split("\\*\\*Duty ", -1)).hasSize(ProfileDuty.values().length + 1);
  }

  @Test
  void annotatedBytesOfThePageAreTheVectors() throws IOException {
    String annotated =
        String.join(
            "",
            Files.readAllLines(PAGE).stream()
                .filter(line -> line.matches(" {4,}[0-9a-f][0-9a-f ]*(#.*)?"))
                .map(line -> line.replaceAll("#.*| ", ""))
                .toList());
    StringBuilder expected = new StringBuilder();
    for (JsonNode each : JsonMapper.shared().readTree(Files.readString(VECTORS)).get("valid")) {
      if (List.of("shortest STOP", "DELIVERED").contains(each.get("name").asString())) {
        expected.append(each.get("bytes").asString());
      }
    }
    assertThat(annotated).isNotEmpty().isEqualTo(expected.toString());
  }

  private void addSetup() throws IOException {
    PartyFile north = party("north", "https://192.0.2.7:8501");
    PartyFile south = party("south", "https://192.0.2.8:8501");
    byte[] northFile = north.sign(key("north root"), Nonce.of(bytes("north", 16)), TIME_US).bytes();
    byte[] southFile = south.sign(key("south root"), Nonce.of(bytes("south", 16)), TIME_US).bytes();
    addFile("party file of South", "party-file", southFile);
    addFile(
        "line file",
        "line-file",
        CborArray.of(
                CborValue.of("north"),
                genesis.encoded(),
                CborArray.of(CborValue.of(northFile), CborValue.of(southFile)))
            .encode());
    Terms terms =
        FirstTerms.draftWithRvsm(
            "north", List.of(north, south), List.of("patrol"), List.of(), List.of());
    addFile("terms", "terms", terms.encode());
    Body begin = new ChainBody.Begin(List.of(), Optional.empty());
    Statement first = sign("south root", Lane.ROUTINE, null, Kind.BEGIN, begin.content());
    addValid("BEGIN", "begin", "south root", first);
    CborMap signature = new TermsBody.Sign(terms.hash()).content();
    addValid(
        "TERMS-SIGN",
        "terms-sign",
        "south root",
        sign("south root", Lane.ROUTINE, first.id(), Kind.TERMS_SIGN, signature));
  }

  private void addExchange() {
    Statement stop =
        add(
            "shortest STOP",
            "message",
            "north node",
            MessageBody.Message.withoutContent(Kind.STOP));
    add("DELIVERED", "delivered", "south node", new MessageBody.Delivered(stop.id()));
    add("DISPLAYED", "displayed", "south node", new MessageBody.Displayed(stop.id(), "ops"));
    add("ACCEPTED", "accepted", "south node", new MessageBody.Accepted(stop.id(), "ops", "OPS 1"));
    add(
        "ANSWER WILCO",
        "answer",
        "south node",
        new MessageBody.Answer(stop.id(), Word.WILCO, Optional.empty(), Optional.empty()));
    addMessage("lifting", Kind.WARNING, LiftText.format(Kind.STOP, TIME, stop.id()));
    addMessage(
        "keep-out",
        Kind.STOP,
        KeepOutText.PREFIX
            + "20 NM around 47.05N 8.3E, GND to FL250, from "
            + TIME
            + " until lifted.");
    addMessage("longest text", Kind.WARNING, Character.toString(0x1D400).repeat(1000));
    add("LINE-CHECK", "message", "north node", MessageBody.Message.withoutContent(Kind.LINE_CHECK));
    add(
        "DISTRESS with every field",
        "message",
        "north node",
        new MessageBody.Message(
            Kind.DISTRESS,
            List.of(new Address("south", Optional.of("ops"))),
            Optional.of(TIME_US + 60_000_000),
            Optional.of("Engine failure.\nDescending."),
            Optional.of("en"),
            Optional.of(new Position(47_050_000_000L, -8_300_000_000L)),
            Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 8_000, 25_000)),
            List.of(new NoticeRef(new EntityId(bytes("notice", 16)), 1)),
            Optional.of(TIME_US - 60_000_000),
            Optional.empty()));
    add(
        "KEY-ENROL",
        "key-enrol",
        "south root",
        new KeyBody.Enrol("main", key("south next").publicKey()));
    add(
        "KEY-REVOKE",
        "key-revoke",
        "south root",
        new KeyBody.Revoke(key("south node").publicKey(), "replaced"));
    add(
        "OFFICER-ENROL",
        "officer-enrol",
        "north root",
        new KeyBody.EnrolOfficer("OPS 1", key("north officer").publicKey()));
  }

  private void addInvalid() {
    addInvalid("STOP with an empty map", "to", true, signStop(CborMap.empty()));
    addInvalidField("to is null", "to", true, 1, CborNull.NULL);
    addInvalidField("text is a number", "text", true, 3, CborValue.of(1));
    addInvalidField("text with CR LF", "text", false, 3, CborValue.of("a\r\nb"));
    addInvalidField("text of 1,001 letters", "text", false, 3, CborValue.of("a".repeat(1001)));
    addInvalidField("language with a region", "language", true, 4, CborValue.of("en-GB"));
    addInvalidField("latitude of 91 degrees", "position", true, 5, numbers(91_000_000_000L, 0));
    addInvalidField("band with datum 2", "band", true, 6, numbers(2, 0, 1000));
    addInvalidField("ceiling below the floor", "band", false, 6, numbers(1, 2000, 1000));
    addInvalidField("passedUs is null", "passedUs", true, 8, CborNull.NULL);
    addInvalidField("unknown key", "10", true, 10, CborValue.of(0));
    CborMap stop = MessageBody.Message.withoutContent(Kind.STOP).content();
    addInvalid(
        "STOP in lane 1", "lane", true, sign("south node", Lane.ROUTINE, null, Kind.STOP, stop));
    addInvalid(
        "DELIVERED with the content of a STOP",
        "key 1",
        true,
        sign("south node", Lane.URGENT, null, Kind.DELIVERED, stop));
    CborMap enrolment = new KeyBody.Enrol("main", key("south next").publicKey()).content();
    addInvalid(
        "KEY-ENROL by a node",
        "node",
        true,
        sign("south node", Lane.URGENT, null, Kind.KEY_ENROL, enrolment));
  }

  private static CborArray numbers(long... values) {
    return new CborArray(Arrays.stream(values).mapToObj(CborValue::of).toList());
  }

  private void addInvalidField(
      String name, String field, boolean bySchema, int key, CborValue value) {
    CborMap valid = MessageBody.Message.withoutContent(Kind.STOP).content();
    CborMap.Builder content = CborMap.builder();
    for (long each : valid.keys()) {
      content.put(each, each == key ? value : valid.get(each).orElseThrow());
    }
    if (valid.get(key).isEmpty()) {
      content.put(key, value);
    }
    addInvalid(name, field, bySchema, signStop(content.build()));
  }

  private Statement signStop(CborMap content) {
    return sign("south node", Lane.URGENT, null, Kind.STOP, content);
  }

  private void addInvalid(String name, String field, boolean bySchema, Statement statement) {
    array("invalid")
        .addObject()
        .put("name", name)
        .put("field", field)
        .put("rejectedBySchema", bySchema)
        .put("bytes", HEX.formatHex(statement.bytes()));
  }

  private void addMessage(String name, Kind kind, String text) {
    add(name, "message", "north node", PeerSession.message(kind, text));
  }

  private Statement add(String name, String rule, String signer, Body body) {
    Statement statement = sign(signer, Lane.URGENT, null, body.kind(), body.content());
    addValid(name, rule, signer, statement);
    return statement;
  }

  private void addValid(String name, String rule, String signer, Statement statement) {
    ObjectNode vector = array("valid").addObject().put("name", name).put("rule", rule);
    vector.put("signer", signer).put("id", statement.id().toString());
    if (name.equals("shortest STOP")) {
      vector.put("sigStructure", HEX.formatHex(sigStructure(statement)));
    }
    vector.put("bytes", HEX.formatHex(statement.bytes()));
  }

  /** Builds the signed bytes as the page describes them, and checks them against the id. */
  private byte[] sigStructure(Statement statement) {
    byte[] untagged = Arrays.copyOfRange(statement.bytes(), 1, statement.size());
    List<CborValue> parts =
        ((CborArray) CborReader.read(untagged, Statement.BYTES_MAX).orElseThrow()).items();
    String context = HEX.formatHex("hotline/1".getBytes(StandardCharsets.US_ASCII));
    CborBytes aad = CborValue.of(HEX.parseHex(context + HEX.formatHex(genesis.lineId().bytes())));
    byte[] signed =
        CborArray.of(CborValue.of("Signature1"), parts.get(0), aad, parts.get(2)).encode();
    assertThat(Merkle.plain(signed).hex()).isEqualTo(statement.id().toString());
    return signed;
  }

  private void addFile(String name, String rule, byte[] bytes) {
    array("valid")
        .addObject()
        .put("name", name)
        .put("rule", rule)
        .put("sha256", Merkle.plain(bytes).hex())
        .put("bytes", HEX.formatHex(bytes));
  }

  private ArrayNode array(String name) {
    return json.withArrayProperty(name);
  }

  private Statement sign(
      String signer, Lane lane, @Nullable StatementId previous, Kind kind, CborMap content) {
    String[] partyAndKey = signer.split(" ", -1);
    String node = partyAndKey[1].equals("root") ? "root" : "main";
    Chain chain = new Chain(partyAndKey[0], node, Incarnation.of(bytes(signer + lane, 16)), lane);
    long sequence = sequences.merge(signer + lane, 1L, Long::sum) - 1;
    Header header =
        new Header(
            genesis.lineId(),
            chain,
            sequence,
            previous,
            null,
            null,
            Mode.TEST,
            kind.code(),
            TIME_US);
    return Statements.sign(key(signer), header, content);
  }

  private static PartyFile party(String name, String url) throws IOException {
    try (InputStream in = UrgentVectorsTest.class.getResourceAsStream(name + "-authority.der")) {
      return new PartyFile(
          name,
          key(name + " root").publicKey(),
          List.of(new PartyFile.Node("main", key(name + " node").publicKey())),
          key(name + " log").publicKey(),
          key(name + " outcome").publicKey(),
          key(name + " cosigner").publicKey(),
          List.of("ops"),
          List.of(url),
          Optional.of(TlsAuthority.of(Objects.requireNonNull(in).readAllBytes())));
    }
  }

  private static SigningKey key(String name) {
    return SigningKey.fromSeed(bytes(name, SigningKey.SEED_BYTES));
  }

  private static byte[] bytes(String name, int length) {
    return Arrays.copyOf(Merkle.plain(name.getBytes(StandardCharsets.UTF_8)).bytes(), length);
  }
}
