package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hotline.record.cbor.CborMap;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.testkit.Chance;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests that signed documents, such as promises and party files, are unchanged after encoding and
 * parsing, and that altered documents are rejected.
 */
class DocumentTest {
  private static final Chance RANDOM_SOURCE = Chance.of(1);
  private static final SigningKey ROOT_KEY = signingKey(1);
  private static final SigningKey NODE_KEY = signingKey(2);
  private static final LineId LINE_ID = LineId.of(RANDOM_SOURCE.bytes(LineId.BYTES));
  private static final Document.Header PROMISE_HEADER =
      new Document.Header(
          LINE_ID,
          "north",
          "node-1",
          "south",
          DocumentType.PROMISE,
          Nonce.of(RANDOM_SOURCE.bytes(Nonce.LENGTH_BYTES)),
          RandomVolumes.START_OF_2026_US);
  private static final InclusionPromise SAMPLE_PROMISE =
      new InclusionPromise(1, 41, Merkle.plain(new byte[0]), RandomVolumes.START_OF_2026_US);
  private static final PartyFile NORTH_PARTY_FILE =
      new PartyFile(
          "north",
          ROOT_KEY.publicKey(),
          List.of(new PartyFile.Node("node-1", NODE_KEY.publicKey())),
          signingKey(3).publicKey(),
          signingKey(4).publicKey(),
          signingKey(5).publicKey(),
          List.of("duty", "watch"),
          List.of("http://127.0.0.1:8080", "https://[::1]:9/peer"),
          Optional.of(TlsAuthority.of(new byte[] {0x30, 1, 2})));

  @Test
  void signedDocumentSurvivesRoundTrip() {
    Document signed = Document.sign(NODE_KEY, PROMISE_HEADER, SAMPLE_PROMISE.toPayload());
    Document read = Document.parse(signed.bytes()).orElseThrow();
    assertThat(read).isEqualTo(signed);
    assertThat(read.header()).isEqualTo(PROMISE_HEADER);
    assertThat(read.keyId()).isEqualTo(NODE_KEY.publicKey().id());
    assertThat(read.isSignedBy(NODE_KEY.publicKey())).isTrue();
    assertThat(read.isSignedBy(ROOT_KEY.publicKey())).isFalse();
    assertThat(read.digest()).isEqualTo(Merkle.plain(signed.bytes()));
    assertThat(InclusionPromise.decode(read.payload()).orElseThrow()).isEqualTo(SAMPLE_PROMISE);
  }

  /**
   * Checks that a document with any one bit flipped either fails to parse or has an invalid
   * signature, and that a truncated or extended document fails to parse.
   */
  @Test
  void alteredOrTruncatedDocumentIsRejected() {
    byte[] bytes = Document.sign(NODE_KEY, PROMISE_HEADER, SAMPLE_PROMISE.toPayload()).bytes();
    for (int bit = 0; bit < 8 * bytes.length; bit++) {
      byte[] changed = bytes.clone();
      changed[bit / 8] ^= (byte) (1 << (bit % 8));
      Document.parse(changed)
          .toOptional()
          .ifPresent(read -> assertThat(read.isSignedBy(NODE_KEY.publicKey())).isFalse());
    }
    for (int length = 0; length < bytes.length; length++) {
      assertThat(Document.parse(Arrays.copyOf(bytes, length)).fault()).isPresent();
    }
    assertThat(Document.parse(Arrays.copyOf(bytes, bytes.length + 1)).fault()).isPresent();
    assertThat(Document.parse(new byte[Document.BYTES_MAX + 1]).fault()).isPresent();
  }

  @Test
  void oversizedDocumentCannotBeSigned() {
    CborMap huge = CborMap.builder().put(1, new byte[Document.BYTES_MAX]).build();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Document.sign(NODE_KEY, PROMISE_HEADER, huge));
  }

  @Test
  void partyFileIsVerifiedWithItsOwnRootKey() {
    Document signed =
        NORTH_PARTY_FILE.sign(ROOT_KEY, PROMISE_HEADER.nonce(), RandomVolumes.START_OF_2026_US);
    assertThat(PartyFile.parseAndVerify(signed.bytes()).orElseThrow()).isEqualTo(NORTH_PARTY_FILE);
    byte[] bytes = signed.bytes();
    for (int bit = 0; bit < 8 * bytes.length; bit += 31) {
      byte[] changed = bytes.clone();
      changed[bit / 8] ^= (byte) (1 << (bit % 8));
      assertThat(PartyFile.parseAndVerify(changed).fault()).isPresent();
    }
  }

  @Test
  void partyFileWithWrongTypeSignerOrLineIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            NORTH_PARTY_FILE.sign(
                NODE_KEY, PROMISE_HEADER.nonce(), RandomVolumes.START_OF_2026_US));
    LineId zeroLineId = LineId.of(new byte[LineId.BYTES]);
    assertThat(
            signAndVerifyPartyFile(NODE_KEY, zeroLineId, "north", "root", DocumentType.PARTY_FILE))
        .isEmpty();
    assertThat(signAndVerifyPartyFile(ROOT_KEY, LINE_ID, "north", "root", DocumentType.PARTY_FILE))
        .isEmpty();
    assertThat(
            signAndVerifyPartyFile(ROOT_KEY, zeroLineId, "south", "root", DocumentType.PARTY_FILE))
        .isEmpty();
    assertThat(
            signAndVerifyPartyFile(
                ROOT_KEY, zeroLineId, "north", "node-1", DocumentType.PARTY_FILE))
        .isEmpty();
    assertThat(signAndVerifyPartyFile(ROOT_KEY, zeroLineId, "north", "root", DocumentType.PROMISE))
        .isEmpty();
    assertThat(
            signAndVerifyPartyFile(ROOT_KEY, zeroLineId, "north", "root", DocumentType.PARTY_FILE))
        .contains(NORTH_PARTY_FILE);
  }

  @Test
  void partyFileWithInvalidNameNodesOrUrlIsRejected() {
    List<PartyFile.Node> nodes = NORTH_PARTY_FILE.nodes();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> partyFileWith("North", nodes, "http://a"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> partyFileWith("north", List.of(), "http://a"));
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> partyFileWith("north", List.of(nodes.getFirst(), nodes.getFirst()), "http://a"));
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            partyFileWith(
                "north", List.of(new PartyFile.Node("root", NODE_KEY.publicKey())), "http://a"));
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            partyFileWith(
                "north", List.of(new PartyFile.Node("one", ROOT_KEY.publicKey())), "http://a"));
    for (String url :
        List.of(
            "",
            "a",
            "ftp://a",
            "javascript:alert(1)",
            "http://u:p@a",
            "http://a/?q",
            "http://a b")) {
      assertThatIllegalArgumentException().isThrownBy(() -> partyFileWith("north", nodes, url));
    }
  }

  @Test
  void partyFileMayHaveNullTlsAuthorityButMustContainTheField() {
    PartyFile without = partyFileWith("north", NORTH_PARTY_FILE.nodes(), "http://a");
    assertThat(PartyFile.decode(without.toPayload()).orElseThrow()).isEqualTo(without);
    var old = CborMap.builder();
    for (long key : NORTH_PARTY_FILE.toPayload().keys()) {
      if (key != 9) {
        old.put(key, NORTH_PARTY_FILE.toPayload().get(key).orElseThrow());
      }
    }
    assertThat(PartyFile.decode(old.build()).fault().orElseThrow()).contains("older version");
    byte[] tooLong = new byte[TlsAuthority.CERTIFICATE_BYTES_MAX + 1];
    assertThatIllegalArgumentException().isThrownBy(() -> TlsAuthority.of(tooLong));
    assertThatIllegalArgumentException().isThrownBy(() -> TlsAuthority.of(new byte[0]));
  }

  private static Optional<PartyFile> signAndVerifyPartyFile(
      SigningKey signer, LineId line, String senderParty, String node, DocumentType type) {
    Document.Header header =
        new Document.Header(
            line,
            senderParty,
            node,
            senderParty,
            type,
            PROMISE_HEADER.nonce(),
            RandomVolumes.START_OF_2026_US);
    Decoded<PartyFile> opened =
        PartyFile.parseAndVerify(
            Document.sign(signer, header, NORTH_PARTY_FILE.toPayload()).bytes());
    return opened.toOptional();
  }

  private static PartyFile partyFileWith(String party, List<PartyFile.Node> nodes, String url) {
    return new PartyFile(
        party,
        NORTH_PARTY_FILE.root(),
        nodes,
        NORTH_PARTY_FILE.log(),
        NORTH_PARTY_FILE.outcome(),
        NORTH_PARTY_FILE.cosigner(),
        NORTH_PARTY_FILE.posts(),
        List.of(url));
  }

  private static SigningKey signingKey(int keyNumber) {
    byte[] seed = new byte[SigningKey.SEED_BYTES];
    seed[0] = (byte) keyNumber;
    return SigningKey.fromSeed(seed);
  }
}
