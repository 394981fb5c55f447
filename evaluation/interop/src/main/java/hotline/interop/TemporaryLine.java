package hotline.interop;

import hotline.cli.setup.FirstTerms;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.TermsBody;
import hotline.line.disclosure.Nonce;
import hotline.line.disclosure.PartyFile;
import hotline.line.disclosure.TlsAuthority;
import hotline.line.party.Genesis;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborValue;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A line in test mode between the peer and a host that exists only for one test. */
final class TemporaryLine {
  static final String NODE = "main";
  static final SecureRandom RANDOM = new SecureRandom();
  private static final int SIGNATURE_BYTES = 64;

  final SigningKey rootKey = SigningKey.generate(RANDOM);
  final SigningKey nodeKey = SigningKey.generate(RANDOM);
  final SigningKey logKey = SigningKey.generate(RANDOM);
  final PartyFile host;
  final PartyFile peer;
  final Genesis genesis;
  final Terms terms;

  private final byte[] peerFile;
  private final Incarnation incarnation = Incarnation.of(randomBytes(Incarnation.BYTES));
  private long nextSequence;

  TemporaryLine(String hostName, String url, TlsAuthority authority, byte[] peerFile) {
    this.peerFile = peerFile.clone();
    this.peer = PartyFile.parseAndVerify(peerFile).orElseThrow();
    this.host =
        new PartyFile(
            hostName,
            rootKey.publicKey(),
            List.of(new PartyFile.Node(NODE, nodeKey.publicKey())),
            logKey.publicKey(),
            randomKey(),
            randomKey(),
            List.of("ops"),
            List.of(url),
            Optional.of(authority));
    this.genesis = foundWith(peer);
    this.terms = termsWith(peer);
  }

  LineId id() {
    return genesis.lineId();
  }

  private Genesis foundWith(PartyFile other) {
    List<Genesis.Founder> founders =
        Stream.of(host, other)
            .sorted(Comparator.comparing(PartyFile::party))
            .map(each -> new Genesis.Founder(each.party(), each.root()))
            .toList();
    return new Genesis(
        RulesVersion.NEWEST, "Conformance test", founders, randomBytes(Genesis.NONCE_BYTES));
  }

  private Terms termsWith(PartyFile... others) {
    return FirstTerms.draftWithRvsm(
        host.party(),
        Stream.concat(Stream.of(host), Stream.of(others)).toList(),
        List.of("test"),
        List.of(),
        List.of());
  }

  byte[] lineFile() {
    return lineFile(genesis, sign(host, rootKey), peerFile);
  }

  byte[] lineFileWithWrongHostSignature() {
    return lineFile(genesis, damageSignature(sign(host, rootKey)), peerFile);
  }

  /**
   * Returns a line file with genuine party files, whose genesis gives the peer another root key.
   */
  byte[] lineFileWithForgedGenesis() {
    return lineFile(
        foundWith(forgePeer(Optional.of(SigningKey.generate(RANDOM)))),
        sign(host, rootKey),
        peerFile);
  }

  /** Returns a copy of a statement or document in which one bit of the signature is wrong. */
  static byte[] damageSignature(byte[] signed) {
    byte[] damaged = signed.clone();
    damaged[damaged.length - SIGNATURE_BYTES] ^= 1;
    return damaged;
  }

  private byte[] lineFile(Genesis ofLine, byte[] ownFile, byte[] otherFile) {
    CborValue own = CborValue.of(ownFile);
    CborValue other = CborValue.of(otherFile);
    return CborArray.builder()
        .add(host.party())
        .add(ofLine.encoded())
        .add(
            host.party().compareTo(peer.party()) < 0
                ? CborArray.of(own, other)
                : CborArray.of(other, own))
        .build()
        .encode();
  }

  /** Returns a consistent line file in which the host has replaced the peer's keys with its own. */
  byte[] lineFileWithForgedPeer() {
    SigningKey forgedRoot = SigningKey.generate(RANDOM);
    PartyFile forged = forgePeer(Optional.of(forgedRoot));
    return lineFile(foundWith(forged), sign(host, rootKey), sign(forged, forgedRoot));
  }

  /** Returns terms that would let the host sign as the peer's node. */
  Terms termsWithForgedPeer() {
    return termsWith(forgePeer(Optional.empty()));
  }

  Terms termsWithForgedRoot() {
    return termsWith(
        new PartyFile(
            peer.party(),
            randomKey(),
            peer.nodes(),
            peer.log(),
            peer.outcome(),
            peer.cosigner(),
            peer.posts(),
            peer.urls()));
  }

  Terms termsWithThirdParty() {
    return termsWith(
        peer,
        new PartyFile(
            host.party() + "-other",
            randomKey(),
            List.of(new PartyFile.Node(NODE, randomKey())),
            randomKey(),
            randomKey(),
            randomKey(),
            host.posts(),
            List.of()));
  }

  private static PublicKey randomKey() {
    return SigningKey.generate(RANDOM).publicKey();
  }

  private PartyFile forgePeer(Optional<SigningKey> root) {
    return new PartyFile(
        peer.party(),
        root.map(SigningKey::publicKey).orElse(peer.root()),
        peer.nodes().stream().map(node -> new PartyFile.Node(node.name(), randomKey())).toList(),
        peer.log(),
        peer.outcome(),
        peer.cosigner(),
        peer.posts(),
        peer.urls(),
        peer.authority());
  }

  private static byte[] sign(PartyFile file, SigningKey root) {
    return file.sign(root, Nonce.of(randomBytes(Nonce.LENGTH_BYTES)), nowUs()).bytes();
  }

  /** Returns the first entries of the record, which found the line and propose its terms. */
  List<Statement> firstEntries() {
    Statement begin = signRoutine(0, null, new ChainBody.Begin(List.of(), Optional.of(genesis)));
    Body proposal = new TermsBody.Propose(new CborBytes(terms.encode()));
    return List.of(begin, signRoutine(1, begin.id(), proposal));
  }

  private Statement signRoutine(long sequence, @Nullable StatementId previous, Body body) {
    Chain chain = new Chain(host.party(), PartyFile.ROOT_NODE, incarnation, Lane.ROUTINE);
    Header header =
        new Header(
            id(), chain, sequence, previous, null, null, Mode.TEST, body.kind().code(), nowUs());
    return Statements.sign(rootKey, header, body.content());
  }

  /** Returns the header of the host's next urgent statement. */
  Header nextHeader(LineId line, String node, Mode mode, int kind, long timeUs) {
    Chain chain = new Chain(host.party(), node, incarnation, Lane.URGENT);
    return new Header(line, chain, nextSequence++, null, null, null, mode, kind, timeUs);
  }

  /** Signs an urgent statement of the host with any key. */
  Statement signUrgent(SigningKey key, Body body) {
    return signUrgent(key, Mode.TEST, body);
  }

  Statement signUrgent(SigningKey key, Mode mode, Body body) {
    String node = key.publicKey().equals(host.root()) ? PartyFile.ROOT_NODE : NODE;
    return Statements.sign(
        key, nextHeader(id(), node, mode, body.kind().code(), nowUs()), body.content());
  }

  /** Signs the first statement of a new chain, which need not be one that the key may sign. */
  Statement signAs(SigningKey key, String party, String node, Lane lane, Body body) {
    Chain chain = new Chain(party, node, Incarnation.of(randomBytes(Incarnation.BYTES)), lane);
    Header header =
        new Header(id(), chain, 0, null, null, null, Mode.TEST, body.kind().code(), nowUs());
    return Statements.sign(key, header, body.content());
  }

  static long nowUs() {
    return Micros.fromInstant(Instant.now());
  }

  static byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
