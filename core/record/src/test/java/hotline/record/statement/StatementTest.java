package hotline.record.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborNull;
import hotline.record.cbor.CborValue;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class StatementTest {
  /** The order of the Ed25519 base point (RFC 8032 §5.1). */
  private static final BigInteger ED25519_GROUP_ORDER =
      BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

  private static final List<PublicKey> ALL_PUBLIC_KEYS =
      List.of(
          SampleStatements.NODE_KEY.publicKey(),
          SampleStatements.OTHER_NODE_KEY.publicKey(),
          SampleStatements.OFFICER_KEY.publicKey());

  @Test
  void signedStatementRoundTrips() {
    for (Statement signed :
        List.of(
            SampleStatements.signedStatement(), SampleStatements.statementWithOfficerSignature())) {
      Statement read = parseValidStatement(signed.bytes());
      assertThat(read).isEqualTo(signed).hasSameHashCodeAs(signed);
      assertThat(read.id()).isEqualTo(signed.id());
      assertThat(read.header()).isEqualTo(SampleStatements.headerWithAllFields());
      assertThat(read.content()).isEqualTo(SampleStatements.sampleContent());
      assertThat(read.signedBy(SampleStatements.NODE_KEY.publicKey())).isTrue();
      assertThat(read.signedBy(SampleStatements.OTHER_NODE_KEY.publicKey())).isFalse();
    }
  }

  /** Assembles the expected bytes by hand from spec/format.md, independently of the encoder. */
  @Test
  void encodingMatchesFormatSpecification() {
    Statement statement =
        Statements.sign(SampleStatements.NODE_KEY, SampleStatements.beginHeader(), CborMap.empty());
    byte[] header =
        concat(
            decodeHex("8d01"),
            decodeHex("5820"),
            SampleStatements.LINE_ID.bytes(),
            decodeHex("65"),
            "north".getBytes(StandardCharsets.US_ASCII),
            decodeHex("62"),
            "n1".getBytes(StandardCharsets.US_ASCII),
            decodeHex("50"),
            SampleStatements.INCARNATION.bytes(),
            decodeHex("0100f6f6f60001"),
            decodeHex("1b"),
            ByteBuffer.allocate(8).putLong(SampleStatements.SIGNING_TIME_US).array());
    byte[] protectedBytes =
        concat(
            decodeHex("a3012704"),
            decodeHex("48"),
            SampleStatements.NODE_KEY.publicKey().id().bytes(),
            decodeHex("3a00011170"),
            header);
    byte[] payload = decodeHex("82a0f6");
    byte[] signed =
        concat(
            decodeHex("846a"),
            "Signature1".getBytes(StandardCharsets.US_ASCII),
            decodeHex("58"),
            new byte[] {(byte) protectedBytes.length},
            protectedBytes,
            decodeHex("5829"),
            "hotline/1".getBytes(StandardCharsets.US_ASCII),
            SampleStatements.LINE_ID.bytes(),
            decodeHex("43"),
            payload);
    byte[] bytes =
        concat(
            decodeHex("d28458"),
            new byte[] {(byte) protectedBytes.length},
            protectedBytes,
            decodeHex("a043"),
            payload,
            decodeHex("5840"),
            SampleStatements.NODE_KEY.sign(signed));
    assertThat(statement.bytes()).isEqualTo(bytes);
    assertThat(statement.id().hash()).isEqualTo(Merkle.plain(signed));
  }

  /** Flipping any bit makes a statement either unparsable or not validly signed. */
  @GateTest
  @Test
  void flippingAnyBitInvalidatesStatement() {
    for (Statement statement :
        List.of(
            SampleStatements.signedStatement(), SampleStatements.statementWithOfficerSignature())) {
      byte[] bytes = statement.bytes();
      for (int bit = 0; bit < 8 * bytes.length; bit++) {
        byte[] changed = bytes.clone();
        changed[bit / 8] ^= (byte) (1 << (bit % 8));
        if (Statements.parse(changed) instanceof Statement read) {
          assertThat(read.bytes()).isEqualTo(changed);
          assertThat(ALL_PUBLIC_KEYS).as("bit %d", bit).noneMatch(read::signedBy);
        }
      }
    }
  }

  /**
   * S + L satisfies the same equation as S and gives the same statement ID, so only one of them may
   * be accepted.
   */
  @Test
  void malleatedSignatureIsRejected() {
    Statement statement = SampleStatements.signedStatement();
    byte[] bytes = statement.bytes();
    byte[] s = Arrays.copyOfRange(bytes, bytes.length - 32, bytes.length);
    byte[] sum =
        reverseBytes(new BigInteger(1, reverseBytes(s)).add(ED25519_GROUP_ORDER).toByteArray());
    System.arraycopy(sum, 0, bytes, bytes.length - 32, 32);
    Statement twin = parseValidStatement(bytes);
    assertThat(twin.id()).isEqualTo(statement.id());
    assertThat(twin).isNotEqualTo(statement);
    assertThat(twin.signedBy(SampleStatements.NODE_KEY.publicKey())).isFalse();
  }

  private static byte[] reverseBytes(byte[] bytes) {
    byte[] reversed = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      reversed[i] = bytes[bytes.length - 1 - i];
    }
    return reversed;
  }

  @Test
  void truncatedOrExtendedStatementIsRejected() {
    byte[] bytes = SampleStatements.statementWithOfficerSignature().bytes();
    for (int length = 0; length < bytes.length; length++) {
      assertThat(Statements.parse(Arrays.copyOf(bytes, length))).isInstanceOf(Malformed.class);
    }
    assertThat(Statements.parse(Arrays.copyOf(bytes, bytes.length + 1)))
        .isInstanceOf(Malformed.class);
  }

  @Test
  void officerSignatureIsBoundToActLineAndKey() {
    Officer officer =
        parseValidStatement(SampleStatements.statementWithOfficerSignature().bytes())
            .officer()
            .orElseThrow();
    Officer.Act act = SampleStatements.officerAct();
    assertThat(officer.signedBy(SampleStatements.OFFICER_KEY.publicKey(), act)).isTrue();
    assertThat(officer.signedBy(SampleStatements.NODE_KEY.publicKey(), act)).isFalse();
    for (Officer.Act other :
        List.of(
            new Officer.Act(act.kind(), act.mode(), CborMap.empty()),
            new Officer.Act(act.kind() + 1, act.mode(), act.content()),
            new Officer.Act(act.kind(), Mode.LIVE, act.content()),
            new Officer.Act(act.kind(), Mode.TEST, act.content()))) {
      assertThat(officer.signedBy(SampleStatements.OFFICER_KEY.publicKey(), other)).isFalse();
    }
    assertThat(officer.timeUs()).isEqualTo(SampleStatements.SIGNING_TIME_US);
    assertThat(officer.nonce()).isEqualTo(Chance.of(9).bytes(16));
    assertThat(officer.line()).isEqualTo(SampleStatements.LINE_ID);
    Officer forOtherLine =
        Officer.sign(
            SampleStatements.OFFICER_KEY,
            LineId.of(new byte[32]),
            new byte[16],
            SampleStatements.SIGNING_TIME_US,
            SampleStatements.officerAct());
    assertThatThrownBy(() ->
            Statements.sign(
                SampleStatements.NODE_KEY,
                SampleStatements.headerWithAllFields(),
                SampleStatements.sampleContent(),
                forOtherLine))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /** An officer's or a document's envelope is not a statement, regardless of who signed it. */
  @Test
  void envelopeWithOtherLabelIsRejected() {
    Statement statement = SampleStatements.statementWithOfficerSignature();
    assertThat(Statements.parse(statement.officer().orElseThrow().bytes()))
        .isInstanceOf(Malformed.class);
    CoseSign1 document =
        CoseSign1.sign(
            SampleStatements.NODE_KEY,
            -70003,
            statement.header().toCbor(),
            Statement.additionalAuthenticatedData(SampleStatements.LINE_ID),
            CborArray.of(SampleStatements.sampleContent(), CborNull.NULL).encode());
    assertThat(Statements.parse(document.bytes())).isInstanceOf(Malformed.class);
    assertThat(CoseSign1.parse(document.bytes(), -70003, 1000).toOptional()).isPresent();
    assertThat(CoseSign1.parse(document.bytes(), -70003, 10).fault()).isPresent();
  }

  @Test
  void newerFormatAndOversizedInputHaveDistinctCodes() {
    assertThat(Statements.parse(new byte[Statement.BYTES_MAX + 1]))
        .isInstanceOfSatisfying(
            Malformed.class,
            malformed -> assertThat(malformed.code()).isEqualTo(Malformed.TOO_LARGE));
    CoseSign1 newer =
        CoseSign1.sign(
            SampleStatements.NODE_KEY,
            -70001,
            CborArray.of(CborValue.of(2)),
            Statement.additionalAuthenticatedData(SampleStatements.LINE_ID),
            new byte[0]);
    assertThat(Statements.parse(newer.bytes()))
        .isInstanceOfSatisfying(
            Malformed.class,
            malformed -> assertThat(malformed.code()).isEqualTo(Malformed.FORMAT_UNKNOWN));
    assertThat(Statements.parse(decodeHex("00")))
        .isEqualTo(
            new Malformed(Malformed.MALFORMED, "envelope: it does not begin with CBOR tag 18"));
  }

  @Test
  void maximumSizeIsAcceptedAndLargerIsRejected() {
    int overhead =
        statementWithContentBytes(Statement.BYTES_MAX / 2).size() - Statement.BYTES_MAX / 2;
    int maxContentBytes = Statement.BYTES_MAX - overhead;
    Statement largest = statementWithContentBytes(maxContentBytes);
    assertThat(largest.size()).isEqualTo(Statement.BYTES_MAX);
    assertThatThrownBy(() -> statementWithContentBytes(maxContentBytes + 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("larger than");
    assertThat(parseValidStatement(largest.bytes())).isEqualTo(largest);
  }

  @Test
  void invalidHeaderValuesAreRejected() {
    Header full = SampleStatements.headerWithAllFields();
    List<Supplier<Header>> invalidHeaders =
        List.of(
            () -> copyHeaderWith(full, -1, 46, 1),
            () -> copyHeaderWith(full, Header.SEQUENCE_MAX + 1, 46, 1),
            () -> copyHeaderWith(full, 1, -1, 1),
            () -> copyHeaderWith(full, 1, 46, -1),
            () -> copyHeaderWith(full, 1, 46, Header.TIME_US_MAX + 1),
            () ->
                new Header(
                    SampleStatements.LINE_ID,
                    SampleStatements.URGENT_CHAIN,
                    0,
                    null,
                    new Basis(0, Hash.of(new byte[32])),
                    null,
                    Mode.LIVE,
                    40,
                    0));
    for (Supplier<Header> header : invalidHeaders) {
      assertThatThrownBy(header::get).isInstanceOf(IllegalArgumentException.class);
    }
    assertThatThrownBy(() -> new Chain("North", "n", SampleStatements.INCARNATION, Lane.ROUTINE))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Basis(-1, Hash.of(new byte[32])))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Incarnation.of(new byte[15]))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> LineId.of(new byte[31])).isInstanceOf(IllegalArgumentException.class);
  }

  private static Statement statementWithContentBytes(int bytes) {
    return Statements.sign(
        SampleStatements.NODE_KEY,
        SampleStatements.headerWithAllFields(),
        CborMap.builder().put(1, new byte[bytes]).build());
  }

  private static Header copyHeaderWith(Header full, long sequence, int kind, long timeUs) {
    return new Header(
        full.line(), full.chain(), sequence, null, null, null, full.mode(), kind, timeUs);
  }

  private static Statement parseValidStatement(byte[] bytes) {
    return switch (Statements.parse(bytes)) {
      case Statement statement -> statement;
      case Malformed malformed -> throw new AssertionError(malformed);
    };
  }

  private static byte[] decodeHex(String digits) {
    return HexFormat.of().parseHex(digits);
  }

  private static byte[] concat(byte[]... parts) {
    var out = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      out.writeBytes(part);
    }
    return out.toByteArray();
  }
}
