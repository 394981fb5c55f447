package hotline.node.wiring;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.config.NodeConfig;
import hotline.node.ledger.MessageLedger;
import hotline.node.peer.PeerRole;
import hotline.node.peer.PeerTransport;
import hotline.node.peer.Submitter;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.node.service.message.PeerClocks;
import hotline.node.urgent.UrgentLane;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.Chain;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Gives the urgent lane access to the rest of the node, whether or not the record is open. */
final class UrgentWiring implements UrgentLane.LaneContext, Submitter {

  private final PeerClocks peerClocks;
  private final SettledClock settledClock;
  private final ChangeCounter changeCounter;
  private final Warnings warnings;
  private final Threads threads;
  private final MessageLedger ledger;
  private volatile RecordAccess recordAccess;
  private volatile Predicate<String> runsFullNode = _ -> true;
  private volatile Consumer<Statement> statementListener = _ -> {};
  private volatile Consumer<String> promptReceiptListener = _ -> {};

  /**
   * The record and keys that the urgent lane uses.
   *
   * @param recordOpen whether the real record is open, as opposed to a placeholder with the saved
   *     keys
   * @param onKeyStatement is run after each key statement
   */
  record RecordAccess(
      LocalRecord record,
      Keyring keyring,
      Submitter submitter,
      boolean recordOpen,
      Runnable onKeyStatement) {}

  UrgentWiring(
      PeerClocks peerClocks,
      SettledClock settledClock,
      ChangeCounter changeCounter,
      Warnings warnings,
      Threads threads,
      MessageLedger ledger,
      RecordAccess recordAccess) {

    this.peerClocks = peerClocks;
    this.settledClock = settledClock;
    this.changeCounter = changeCounter;
    this.warnings = warnings;
    this.threads = threads;
    this.ledger = ledger;
    this.recordAccess = recordAccess;
  }

  /** Opens the urgent lane that uses this wiring, without starting it. */
  UrgentLane openLane(
      NodeConfig config,
      LineId line,
      Signer nodeKey,
      Environment environment,
      PeerTransport transport)
      throws IOException {
    return UrgentLane.open(
        config.data().resolve("urgent"),
        new UrgentLane.Identity(
            line, config.party(), config.node(), config.mode(), nodeKey, config.peers().keySet()),
        this,
        environment.clock(),
        environment.random(),
        transport,
        this);
  }

  /** Switches the urgent lane to the given record and keys. */
  void setRecordAccess(RecordAccess newRecordAccess) {
    recordAccess = newRecordAccess;
  }

  /** Sets the test of whether a party runs a full node. */
  void setFullNodeTest(Predicate<String> test) {
    runsFullNode = test;
  }

  /** Sets the listener for the statements that the lane sends or admits from now on. */
  void setStatementListener(Consumer<Statement> listener) {
    statementListener = listener;
  }

  /** Sets the listener for the parties whose receipts show that they are reachable. */
  void setPromptReceiptListener(Consumer<String> listener) {
    promptReceiptListener = listener;
  }

  Keyring keyring() {
    return recordAccess.keyring();
  }

  /** Returns the role at the peer port of an organisation whose certificate has been verified. */
  PeerRole roleOf(String name) {
    return recordAccess.keyring().roleOf(name);
  }

  @Override
  public Optional<PublicKey> signingKeyOf(Statement statement) {
    Chain chain = statement.header().chain();
    return recordAccess
        .keyring()
        .keyForDirectStatement(chain.party(), chain.node(), statement.keyId());
  }

  @Override
  public boolean isRevoked(Statement statement) {
    return recordAccess.keyring().isRevoked(statement.header().chain().party(), statement.keyId());
  }

  @Override
  public boolean isParty(String name) {
    return recordAccess.keyring().isParty(name);
  }

  @Override
  public boolean readsRecord(String party) {
    return runsFullNode.test(party);
  }

  @Override
  public boolean areAllKeysKnown() {
    return recordAccess.recordOpen();
  }

  @Override
  public boolean hasTerms() {
    return recordAccess.keyring().epoch() > 0;
  }

  @Override
  public void onPromptReceipt(String party) {
    promptReceiptListener.accept(party);
  }

  @Override
  public void indexAndApplyStatement(Statement statement) {
    ledger.enqueueUrgent(statement);
    statementListener.accept(statement);
    if (Kind.ofCode(statement.header().kind()).filter(Kind::isAboutKeys).isPresent()) {
      recordAccess.keyring().applyKeyStatement(statement);
      recordAccess.onKeyStatement().run();
    }
  }

  @Override
  public boolean isRecorded(StatementId id) {
    return recordAccess.record().indexOf(id).isPresent();
  }

  @Override
  public SubmissionResult submit(byte[] statement) throws IOException {
    return recordAccess.submitter().submit(statement);
  }

  @Override
  public boolean isAddressedTo(String party, String sender, MessageBody.Message message) {
    return recordAccess
        .keyring()
        .resolveAddressees(sender, message.to(), Lane.URGENT)
        .parties()
        .contains(party);
  }

  @Override
  public void onStatementArrived(Statement statement) {
    peerClocks.recordContact(statement.header().chain().party());
    changeCounter.increment();
  }

  @Override
  public Duration clockOffset(String otherParty) {
    return peerClocks.clockOffsetOf(otherParty);
  }

  @Override
  public void onLaneStateChanged() {
    changeCounter.increment();
  }

  @Override
  public Instant settledTime() {
    return settledClock.instant();
  }

  @Override
  public Warnings warnings() {
    return warnings;
  }

  @Override
  public Threads threads() {
    return threads;
  }

  static MessageLedger createLedger(Path data, Environment environment) {
    return new MessageLedger(
        data.resolve("messages.db"),
        environment.databaseOpener(),
        environment.threads()::nanoTime,
        environment.limits());
  }
}
