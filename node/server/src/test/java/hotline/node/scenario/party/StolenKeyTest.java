package hotline.node.scenario.party;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.KeyApi;
import hotline.api.query.LineApi;
import hotline.api.request.KeyRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.party.Genesis;
import hotline.line.party.Observer;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.node.keys.KeyFiles;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.keys.RootStatement;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.scenario.TwoNodes;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the key procedures of docs/operations/keys.md with real nodes and a simulated thief. */
@GateTest
@RatisInGate
class StolenKeyTest {
  private static final MessageRequest.Send STOP_REQUEST =
      MessageRequest.Send.toAll(MessageKind.STOP, null, null);

  @TempDir Path folder;
  private TwoNodes line;
  private Path offlineRootKeyFile;

  /**
   * Starts the line and moves South's root key to a removable medium. The statements that the root
   * key has already signed remain valid.
   */
  @BeforeEach
  void setUp() throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
    offlineRootKeyFile = folder.resolve("stick");
    line.stop(TwoNodes.SOUTH);
    PublicKey _ = new KeyFiles(southKeysFolder()).moveRootKeyOffline(offlineRootKeyFile);
    line.start(TwoNodes.SOUTH);
  }

  @AfterEach
  void tearDown() throws IOException {
    line.close();
  }

  private Path southKeysFolder() {
    return line.dataFolder(TwoNodes.SOUTH).resolve("keys");
  }

  private Statement signWithSouthRootKey(KeyBody body) throws IOException {
    return RootStatement.sign(
        KeyFiles.readRootKey(offlineRootKeyFile),
        genesis().lineId(),
        TwoNodes.SOUTH,
        Mode.LIVE,
        body,
        line.random,
        line.clock.instant());
  }

  private Genesis genesis() throws IOException {
    return new LineFolder(line.dataFolder(TwoNodes.NORTH)).readGenesis().orElseThrow();
  }

  /** Signs a statement as South's node with a stolen key. */
  private Statement signAsThief(
      SigningKey stolenKey, long sequence, Lane lane, Kind kind, Body body) throws IOException {
    Header header =
        new Header(
            genesis().lineId(),
            new Chain(TwoNodes.SOUTH, "a", new Incarnation(6, 6), lane),
            sequence,
            null,
            null,
            null,
            Mode.LIVE,
            kind.code(),
            line.clock.instant().toEpochMilli() * 1_000);
    return Statements.sign(stolenKey, header, body.content());
  }

  private PeerEndpoints.PeerReply postToNorth(PeerEndpoints.Call call, Statement statement) {
    return line.peerEndpoints(TwoNodes.NORTH).post(call, statement.bytes());
  }

  private static Body emptyMessageBody(Kind kind) {
    return MessageBody.Message.withoutContent(kind);
  }

  private static Reply sendText(LineApi api, String content) {
    return api.submit(MessageRequest.Send.toAll(MessageKind.TEXT, content, "en"));
  }

  private static Optional<KeyApi.Key> findKey(LineApi api, PublicKey key) {
    return api.partyKeys().keys().stream()
        .filter(each -> each.id().equals(key.id().toString()))
        .findFirst();
  }

  private static KeyApi.Key requireKey(LineApi api, PublicKey publicKey) {
    return findKey(api, publicKey).orElseThrow();
  }

  private static boolean hasWarning(LineApi api, String code) {
    return api.line().troubles().stream().map(Views.Trouble::code).anyMatch(code::equals);
  }

  private void restartSouthWithNewKey() throws IOException {
    line.stop(TwoNodes.SOUTH);
    PublicKey _ = new KeyFiles(southKeysFolder()).activateNextNodeKey();
    line.start(TwoNodes.SOUTH);
  }

  @Test
  void revokedKeyIsRejectedImmediatelyAndReplacedByANewOne() throws Exception {
    SigningKey stolenKey = PartyKeys.openOrGenerate(southKeysFolder(), line.random).node();
    Reply before = TwoNodes.assertSucceeded(sendText(line.south(), "said before the theft"));
    Statement first =
        signAsThief(stolenKey, 0, Lane.URGENT, Kind.WARNING, emptyMessageBody(Kind.WARNING));
    assertThat(postToNorth(PeerEndpoints.Call.URGENT, first).status())
        .as("accepted before the revocation")
        .isEqualTo(204);

    Statement revocation =
        signWithSouthRootKey(new KeyBody.Revoke(stolenKey.publicKey(), "stolen with a laptop"));
    TwoNodes.assertSucceeded(line.south().submit(new KeyRequest.Tell(revocation.bytes())));
    assertThat(line.south().submit(STOP_REQUEST).code())
        .as("South's own node no longer signs with the key")
        .isEqualTo("key-revoked");
    line.waitUntil(
        () -> hasWarning(line.north(), "key-revoked-south"), "North shows the revocation");
    PeerEndpoints.PeerReply refused =
        postToNorth(
            PeerEndpoints.Call.URGENT,
            signAsThief(stolenKey, 1, Lane.URGENT, Kind.STOP, emptyMessageBody(Kind.STOP)));
    assertThat(refused.status()).isEqualTo(422);
    assertThat(PeerProblems.code(refused)).isEqualTo("key-revoked");
    line.waitUntil(
        () -> requireKey(line.south(), stolenKey.publicKey()).revoked() != null,
        "the revocation is recorded");
    refused =
        postToNorth(
            PeerEndpoints.Call.STATEMENTS,
            signAsThief(
                stolenKey,
                0,
                Lane.ROUTINE,
                Kind.BEGIN,
                new ChainBody.Begin(List.of(), Optional.empty())));
    assertThat(PeerProblems.code(refused)).isEqualTo("key-revoked");

    PublicKey next = new KeyFiles(southKeysFolder()).prepareNextNodeKey(line.random);
    TwoNodes.assertSucceeded(
        line.south()
            .submit(
                new KeyRequest.Tell(signWithSouthRootKey(new KeyBody.Enrol("a", next)).bytes())));
    line.waitUntil(
        () -> findKey(line.north(), next).filter(each -> each.enrolled() != null).isPresent(),
        "the new key is enrolled");
    restartSouthWithNewKey();
    assertThat(requireKey(line.south(), next).used()).isTrue();
    Reply after = TwoNodes.assertSucceeded(sendText(line.south(), "said with the new key"));
    line.waitUntil(
        () -> line.north().messages().message(Objects.requireNonNull(after.id())).isPresent(),
        "North receives the message signed with the new key");
    assertThat(line.north().messages().message(Objects.requireNonNull(before.id())))
        .as("the earlier message remains valid")
        .isPresent();
    line.waitUntil(
        () -> line.north().line().record().confirmedSize() == line.north().line().record().size(),
        "all entries are confirmed");
  }

  /**
   * A revocation is delivered directly between the nodes, so the stolen key must be rejected even
   * while the sequencer is stopped.
   */
  @Test
  void revocationAppliesToUrgentMessagesBeforeItIsRecorded() throws Exception {
    SigningKey stolenKey = PartyKeys.openOrGenerate(southKeysFolder(), line.random).node();
    PublicKey next = new KeyFiles(southKeysFolder()).prepareNextNodeKey(line.random);
    TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
    // The rules would refuse this revocation of the current root key, so nodes that receive it
    // directly must not honour it either.
    PublicKey root = KeyFiles.readRootKey(offlineRootKeyFile).publicKey();
    TwoNodes.assertSucceeded(
        line.south()
            .submit(
                new KeyRequest.Tell(signWithSouthRootKey(new KeyBody.Revoke(root, "")).bytes())));
    TwoNodes.assertSucceeded(
        line.south()
            .submit(
                new KeyRequest.Tell(
                    signWithSouthRootKey(new KeyBody.Revoke(stolenKey.publicKey(), "")).bytes())));
    TwoNodes.assertSucceeded(
        line.south()
            .submit(
                new KeyRequest.Tell(signWithSouthRootKey(new KeyBody.Enrol("a", next)).bytes())));
    line.waitUntil(
        () -> findKey(line.north(), next).isPresent(),
        "North has received the revocation and the enrolment");
    assertThat(requireKey(line.north(), next).recorded()).isFalse();
    assertThat(
            PeerProblems.code(
                postToNorth(
                    PeerEndpoints.Call.URGENT,
                    signAsThief(
                        stolenKey, 0, Lane.URGENT, Kind.STOP, emptyMessageBody(Kind.STOP)))))
        .isEqualTo("key-revoked");
    restartSouthWithNewKey();
    String stop =
        Objects.requireNonNull(TwoNodes.assertSucceeded(line.south().submit(STOP_REQUEST)).id());
    line.waitUntil(
        () -> line.north().messages().message(stop).isPresent(),
        "North receives a STOP signed with the new key");

    line.stop(TwoNodes.NORTH);
    line.start(TwoNodes.NORTH);
    assertThat(requireKey(line.north(), stolenKey.publicKey()).counts())
        .as("the revocation survives a restart")
        .isFalse();
    TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(true)));
    line.waitUntil(
        () ->
            line.north().messages().message(stop).filter(each -> each.index() != null).isPresent(),
        "the STOP is recorded once the sequencer resumes");
    assertThat(requireKey(line.north(), stolenKey.publicKey()).revoked()).isNotNull();
  }

  @Test
  void keysCanBeRevokedOrEnrolledOnlyWithPartysRootKey() throws Exception {
    PartyKeys own = PartyKeys.openOrGenerate(southKeysFolder(), line.random);
    KeyBody revoke = new KeyBody.Revoke(own.node().publicKey(), "");
    Statement byNode = signAsThief(own.node(), 0, Lane.URGENT, Kind.KEY_REVOKE, revoke);
    assertThat(line.south().submit(new KeyRequest.Tell(byNode.bytes())).code())
        .isEqualTo("keys-by-root");
    SigningKey north =
        PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.NORTH).resolve("keys"), line.random)
            .root()
            .readSigningKey();
    Statement byNorth =
        RootStatement.sign(
            north,
            genesis().lineId(),
            TwoNodes.SOUTH,
            Mode.LIVE,
            revoke,
            line.random,
            line.clock.instant());
    assertThat(line.south().submit(new KeyRequest.Tell(byNorth.bytes())).code())
        .isEqualTo("bad-signature");
    assertThat(line.north().submit(new KeyRequest.Tell(byNorth.bytes())).code())
        .isEqualTo("signature");
    assertThat(line.south().submit(new KeyRequest.Tell(new byte[] {1})).code())
        .isEqualTo("malformed");
    // Post directly to the peer API. A stolen node key must not be able to enrol another key.
    KeyBody enrol =
        new KeyBody.Enrol("a", new KeyFiles(southKeysFolder()).prepareNextNodeKey(line.random));
    Statement another = signAsThief(own.node(), 1, Lane.URGENT, Kind.KEY_ENROL, enrol);
    for (Statement each : List.of(byNode, another)) {
      assertThat(PeerProblems.code(postToNorth(PeerEndpoints.Call.URGENT, each)))
          .isEqualTo("keys-by-root");
    }
    // If the revocation signed with the node key is submitted to the host, it is recorded as a
    // refused entry and has no effect.
    assertThat(postToNorth(PeerEndpoints.Call.STATEMENTS, byNode).status()).isEqualTo(200);
    long size = line.north().line().record().size();
    line.waitUntil(() -> line.south().line().record().size() >= size, "South has the entry");
    assertThat(findKey(line.north(), enrol.key())).isEmpty();
    assertThat(requireKey(line.north(), own.node().publicKey()).counts()).isTrue();
    assertThat(line.south().line().troubles()).isEmpty();
    TwoNodes.assertSucceeded(sendText(line.south(), "still speaking"));
  }

  /** The thief controls South's machine, so the revocation is carried to North's node. */
  @Test
  void revocationCanBeSubmittedThroughAnotherPartysNode() throws Exception {
    SigningKey stolenKey = PartyKeys.openOrGenerate(southKeysFolder(), line.random).node();
    Statement revocation =
        signWithSouthRootKey(new KeyBody.Revoke(stolenKey.publicKey(), "the machine is gone"));
    TwoNodes.assertSucceeded(line.north().submit(new KeyRequest.Tell(revocation.bytes())));
    line.waitUntil(
        () -> requireKey(line.south(), stolenKey.publicKey()).revoked() != null,
        "the revocation is recorded");
    assertThat(sendText(line.south(), "the thief speaks").code()).isEqualTo("key-revoked");
    assertThat(hasWarning(line.south(), "own-key-revoked")).isTrue();
  }

  @Test
  void plannedKeyRotationLosesNoStatement() throws Exception {
    PublicKey before = PartyKeys.openOrGenerate(southKeysFolder(), line.random).node().publicKey();
    PublicKey next = new KeyFiles(southKeysFolder()).prepareNextNodeKey(line.random);
    assertThat(new KeyFiles(southKeysFolder()).prepareNextNodeKey(line.random))
        .as("the next key is generated only once")
        .isEqualTo(next);
    TwoNodes.assertSucceeded(
        line.south()
            .submit(
                new KeyRequest.Tell(signWithSouthRootKey(new KeyBody.Enrol("a", next)).bytes())));
    line.waitUntil(
        () -> findKey(line.south(), next).filter(each -> each.enrolled() != null).isPresent(),
        "the new key is enrolled");
    TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
    Reply queued = sendText(line.south(), "signed with the old key, waiting");
    assertThat(queued.state()).isEqualTo(Reply.State.QUEUED);
    restartSouthWithNewKey();
    TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(true)));
    line.waitUntil(
        () -> line.north().messages().message(Objects.requireNonNull(queued.id())).isPresent(),
        "the old key is valid until it is revoked");
    TwoNodes.assertSucceeded(sendText(line.south(), "the new one speaks"));
    TwoNodes.assertSucceeded(
        line.south()
            .submit(
                new KeyRequest.Tell(
                    signWithSouthRootKey(new KeyBody.Revoke(before, "replaced")).bytes())));
    line.waitUntil(
        () -> requireKey(line.south(), before).revoked() != null, "the old key is revoked");
    TwoNodes.assertSucceeded(sendText(line.south(), "goes on"));
    assertThat(line.south().line().outbox().waiting()).isZero();
    assertThat(line.south().line().troubles()).isEmpty();
  }

  /**
   * The root key is needed only to sign terms that change keys, so the node otherwise works without
   * it.
   */
  @Test
  void nodeRunsWithoutTheRootKeyAndReportsWhenItIsNeeded() throws Exception {
    Terms current = line.defaultTerms();
    List<Observer> observers = List.of(new Observer("un", "Observers", prepareNextSouthKey()));
    byte[] encodedTerms =
        current.draftSuccessor().set(PartyClauses.OBSERVERS, observers).build().encode();
    Reply reply = line.south().submit(new TermsRequest.Propose(encodedTerms));
    assertThat(reply.code()).isEqualTo("root-away");
    assertThat(reply.sentence()).contains("root.key");
    Files.copy(
        offlineRootKeyFile,
        southKeysFolder().resolve("root.key"),
        StandardCopyOption.COPY_ATTRIBUTES);
    TwoNodes.assertSucceeded(line.south().submit(new TermsRequest.Propose(encodedTerms)));
    Files.delete(southKeysFolder().resolve("root.key"));
    TwoNodes.assertSucceeded(sendText(line.south(), "no stick needed"));
  }

  private PublicKey prepareNextSouthKey() throws IOException {
    return new KeyFiles(southKeysFolder()).prepareNextNodeKey(line.random);
  }
}
