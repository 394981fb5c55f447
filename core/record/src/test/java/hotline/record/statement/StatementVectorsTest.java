package hotline.record.statement;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.signature.PublicKey;
import hotline.record.statement.ChainVerdict.Admitted;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the published test vectors as another implementation would. {@code -Dhotline.golden=write}
 * regenerates the file; use it only for a deliberate change of the format.
 */
class StatementVectorsTest {
  private static final Path VECTORS_FILE =
      ProjectRoot.resolve("spec/vectors/statement-vectors.json");
  private static final HexFormat HEX_FORMAT = HexFormat.of();

  @Test
  void publishedFileMatchesGenerator() throws IOException {
    if ("write".equals(System.getProperty("hotline.golden"))) {
      Files.createDirectories(VECTORS_FILE.getParent());
      Files.writeString(VECTORS_FILE, StatementVectors.generateJson());
    }
    assertThat(Files.readString(VECTORS_FILE)).isEqualTo(StatementVectors.generateJson());
  }

  @Test
  void validVectorsParseAndVerify() throws IOException {
    JsonNode file = readVectorsFile();
    assertThat(file.get("statements")).hasSizeGreaterThan(5);
    for (JsonNode vector : file.get("statements")) {
      String name = vector.get("name").asString();
      Statement statement = parseValidStatement(vector);
      assertThat(statement.signedBy(publicKeyNamed(file, vector.get("signed_by").asString())))
          .as(name)
          .isTrue();
      assertThat(statement.id()).as(name).hasToString(vector.get("id").asString());
      CborValue content = decodeCborHex(vector.get("content").asString()).orElseThrow();
      assertThat(statement.content()).as(name).isEqualTo(content);
      assertThat(statement.header().line()).hasToString(file.get("line").asString());
      assertHeaderMatches(vector.get("header"), statement.header());
      assertThat(statement.officer().isPresent()).isEqualTo(vector.has("officer"));
      statement
          .officer()
          .ifPresent(officer ->
              assertThat(officer.signedBy(publicKeyNamed(file, "officer"), statement.act()))
                  .isTrue());
    }
  }

  private static void assertHeaderMatches(JsonNode expected, Header header) {
    assertThat(header.chain().party()).isEqualTo(expected.get("party").asString());
    assertThat(header.chain().node()).isEqualTo(expected.get("node").asString());
    assertThat(header.chain().incarnation()).hasToString(expected.get("incarnation").asString());
    assertThat(header.chain().lane().code()).isEqualTo(expected.get("lane").asInt());
    assertThat(header.sequence()).isEqualTo(expected.get("sequence").asLong());
    assertThat(header.previous() == null).isEqualTo(expected.get("previous").isNull());
    assertThat(header.basis() == null).isEqualTo(expected.get("basis").isNull());
    assertThat(header.terms() == null).isEqualTo(expected.get("terms").isNull());
    assertThat(header.mode().code()).isEqualTo(expected.get("mode").asInt());
    assertThat(header.kind()).isEqualTo(expected.get("kind").asInt());
    assertThat(header.timeUs()).isEqualTo(expected.get("time_us").asLong());
  }

  @Test
  void unsignedVectorsParseButFailVerification() throws IOException {
    JsonNode file = readVectorsFile();
    for (JsonNode vector : file.get("unsigned")) {
      assertThat(
              parseValidStatement(vector)
                  .signedBy(publicKeyNamed(file, vector.get("not_signed_by").asString())))
          .as(vector.get("name").asString())
          .isFalse();
    }
  }

  @Test
  void refusedVectorsYieldExpectedCodes() throws IOException {
    Set<String> codes = new HashSet<>();
    for (JsonNode vector : readVectorsFile().get("refused")) {
      String code = vector.get("code").asString();
      codes.add(code);
      assertThat(Statements.parse(statementBytesOf(vector)))
          .as(vector.get("name").asString())
          .isInstanceOfSatisfying(
              Malformed.class, malformed -> assertThat(malformed.code()).isEqualTo(code));
    }
    assertThat(codes)
        .containsExactlyInAnyOrder(
            Malformed.MALFORMED, Malformed.TOO_LARGE, Malformed.FORMAT_UNKNOWN);
  }

  @Test
  void chainVectorsYieldExpectedVerdicts() throws IOException {
    for (JsonNode chain : readVectorsFile().get("chains")) {
      ChainHeads heads = new ChainHeads();
      for (JsonNode step : chain.get("steps")) {
        Claim claim = parseValidStatement(step).claim();
        ChainVerdict verdict = ChainRules.check(heads, claim);
        assertThat(verdict.code())
            .as(chain.get("name").asString())
            .isEqualTo(step.get("verdict").asString());
        if (verdict instanceof Admitted) {
          heads.admit(claim);
        }
      }
    }
  }

  private static JsonNode readVectorsFile() throws IOException {
    return JsonMapper.shared().readTree(Files.readString(VECTORS_FILE));
  }

  private static byte[] statementBytesOf(JsonNode vector) {
    return HEX_FORMAT.parseHex(vector.get("bytes").asString());
  }

  private static Decoded<CborValue> decodeCborHex(String hex) {
    return CborReader.read(HEX_FORMAT.parseHex(hex), Statement.BYTES_MAX);
  }

  private static Statement parseValidStatement(JsonNode vector) {
    return switch (Statements.parse(statementBytesOf(vector))) {
      case Statement statement -> statement;
      case Malformed malformed -> throw new AssertionError(vector.get("name") + ": " + malformed);
    };
  }

  private static PublicKey publicKeyNamed(JsonNode file, String name) {
    String encoded = file.get("keys").get(name).get("public_key").asString();
    return PublicKey.decode(HEX_FORMAT.parseHex(encoded)).orElseThrow();
  }
}
