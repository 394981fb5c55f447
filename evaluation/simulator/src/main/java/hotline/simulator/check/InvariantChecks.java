package hotline.simulator.check;

import hotline.api.Reply;
import hotline.api.request.StatusRequest;
import hotline.api.view.MessagingViews;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.line.party.PartyTerms;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.simulator.duty.DutyRoomCheck;
import hotline.simulator.hostile.DishonestParty;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the invariants of a simulation. Some are checked after every event, and the rest when the
 * simulation ends.
 */
public final class InvariantChecks {
  /** The codes of the warnings by which a follower accuses the host. */
  private static final Set<String> HOST_ACCUSATION_CODES =
      Set.of("forged-entry", "two-histories", "outcome-root", "broken-promise", "evidence-stands");

  /** The codes of the warnings that accuse a named party. */
  private static final Set<String> PARTY_ACCUSATION_CODES = Set.of("false-details", "double-used");

  private static final Duration STATE_CHECK_INTERVAL = Duration.ofMillis(500);

  private final World world;
  private final LineSetup lineSetup;
  private final HistoryCheck historyCheck;
  private final DurabilityCheck durabilityCheck;
  private final UrgentDeliveryCheck urgentDeliveryCheck;
  private final ReachabilityCheck reachabilityCheck;
  private final RevocationCheck revocationCheck;
  private final HeldStatementCheck heldStatementCheck;
  private final DutyRoomCheck dutyRoomCheck;
  private final Map<String, List<PublicKey>> newKeysByParty = new HashMap<>();
  private final Map<String, ChangeMarker> lastChangeMarkerByParty = new HashMap<>();
  private final Map<String, Long> nextStateCheckNsByParty = new HashMap<>();

  /** The simulation's dishonest party, or empty if none has been registered. */
  private Optional<DishonestParty> liar = Optional.empty();

  private record ChangeMarker(int bootCount, long changeCount) {}

  /** Starts observing the given simulation. The {@link LineSetup} supplies every party's keys. */
  public InvariantChecks(World world, LineSetup lineSetup) {
    this.world = world;
    this.lineSetup = lineSetup;
    historyCheck = new HistoryCheck(world::reportViolation, this::isSignedByItsParty);
    durabilityCheck = new DurabilityCheck(world::reportViolation, historyCheck);
    urgentDeliveryCheck = new UrgentDeliveryCheck(world, world::reportViolation);
    reachabilityCheck = new ReachabilityCheck(world);
    revocationCheck = new RevocationCheck(world::reportViolation, historyCheck);
    heldStatementCheck = new HeldStatementCheck(world, historyCheck);
    dutyRoomCheck = new DutyRoomCheck(world);
    world
        .network()
        .addObserver((_, responder, call, body, reply) -> {
          if (!isLiar(responder)) {
            durabilityCheck.onPeerReply(responder, call, body, reply);
            checkNoForgedStatementAccepted(responder, call, body, reply);
            revocationCheck.onPeerReply(responder, call, body, reply);
          }
        });
  }

  /**
   * Registers the dishonest party, and exempts it from the invariant checks. It is the only party
   * that honest nodes may accuse of misbehaviour.
   */
  public void registerLiar(DishonestParty dishonestParty) {
    liar = Optional.of(dishonestParty);
    dutyRoomCheck.excludeDishonestParty(dishonestParty.party());
  }

  /**
   * Returns the check of the officers' to-do lists. Simulated officers submit their requests
   * through it.
   */
  public DutyRoomCheck dutyRoomCheck() {
    return dutyRoomCheck;
  }

  private boolean isLiar(Machine machine) {
    return isLiar(machine.party());
  }

  private boolean isLiar(String party) {
    return liar.filter(dishonestParty -> dishonestParty.party().equals(party)).isPresent();
  }

  private boolean isSignedByItsParty(Statement statement) {
    Chain chain = statement.header().chain();
    if (!world.parties().contains(chain.party())
        || !statement.header().line().equals(lineSetup.lineId())) {
      return false;
    }
    PartyKeys keys = lineSetup.keysOf(chain.party());
    if (chain.node().equals(PartyTerms.ROOT_NODE)) {
      return statement.signedBy(keys.root().publicKey());
    }
    return statement.signedBy(keys.node().publicKey())
        || newKeysByParty.getOrDefault(chain.party(), List.of()).stream()
            .anyMatch(statement::signedBy);
  }

  /** Registers a further key with which the party's node may sign. */
  public void onNewNodeKey(String party, PublicKey key) {
    newKeysByParty.computeIfAbsent(party, _ -> new ArrayList<>()).add(key);
    dutyRoomCheck.onNodeKeyChange(party);
  }

  /**
   * Registers that a node key has been revoked. Any further statement signed with that key is
   * assumed to come from the simulated thief.
   */
  public void onKeyRevoked(PublicKey key) {
    revocationCheck.onKeyRevoked(key);
  }

  /**
   * Registers a statement that the simulated thief signed with a stolen key before that key was
   * revoked.
   */
  public void onThiefStatementBeforeRevocation(StatementId id) {
    revocationCheck.onThiefStatementBeforeRevocation(id);
  }

  /** Reports a violation if an honest node accepted a statement that its party never signed. */
  private void checkNoForgedStatementAccepted(
      Machine responder, Call call, byte[] body, PeerReply reply) {
    boolean accepted =
        (call == Call.URGENT && reply.status() == 204)
            || (call == Call.STATEMENTS && reply.status() == 200);
    if (accepted
        && !(Statements.parse(body) instanceof Statement statement
            && isSignedByItsParty(statement))) {
      world.reportViolation(
          responder.party() + " accepted a statement that its party did not sign");
    }
  }

  /**
   * Registers a node's reply to an officer's request, so that the statement's durability and, if it
   * is urgent, its delivery can be checked.
   */
  public void onReplyToOfficer(Machine machine, Reply reply, boolean urgent) {
    if (isLiar(machine)) {
      return;
    }
    durabilityCheck.onReply(machine, reply);
    heldStatementCheck.onReply(reply);
    if (urgent) {
      urgentDeliveryCheck.onMessageSent(machine, reply);
    }
  }

  /** Submits an officer's status for the whole line, and tracks it if it is a suspension. */
  public Reply submitStatus(Machine machine, PartyState state) {
    Reply reply =
        dutyRoomCheck.submit(machine, new StatusRequest.State(state, null, null, "by the officer"));
    if (!isLiar(machine)) {
      heldStatementCheck.onStatusReply(machine, state, reply);
    }
    return reply;
  }

  /** Checks that every honest node shows each suspension, even if the node signals no change. */
  public void checkSuspensionsAreShown() {
    for (Machine each : world.machinesByParty()) {
      if (each.isUp() && !isLiar(each)) {
        heldStatementCheck.checkNode(each, each.api().line());
      }
    }
  }

  /** Runs the checks that are due after a simulation event on the given machine. */
  public void runChecksAfterEvent(Machine machine) {
    urgentDeliveryCheck.checkDueDeliveries(this::isLiar);
    if (isLiar(machine) || !hasNodeChangedSinceLastCall(machine)) {
      return;
    }
    historyCheck.checkNewEntries(machine);
    durabilityCheck.checkUrgentMessagesAfterRestart(machine);
    if (isStateCheckDue(machine)) {
      checkNodeState(machine, machine.api().line());
    }
  }

  private void checkNodeState(Machine machine, Views.Line line) {
    historyCheck.checkRecordSizesAndRoots(machine, line.record());
    // With n parties, of which one may be dishonest, an entry is confirmed by ⌊(n+1)/2⌋+1
    // signatures, including the host's. The host's and the dishonest party's signatures are not
    // observed here, so they are subtracted.
    long confirmedSize = line.record().confirmedSize();
    int requiredCosignerCount =
        (lineSetup.partyCountAtRecordSize(confirmedSize) + 1) / 2 - (liar.isPresent() ? 1 : 0);
    if (machine.party().equals(world.hostParty())
        && confirmedSize > 0
        && !durabilityCheck.areBothLogsCosignedUpTo(confirmedSize, requiredCosignerCount)) {
      world.reportViolation(confirmedSize + " entries are confirmed without enough cosignatures");
    }
    checkNoDuplicateAnswers(machine);
    heldStatementCheck.checkNode(machine, line);
    reachabilityCheck.checkUnreachablePartyWarnings(machine, line.troubles(), this::isLiar);
    for (Views.Trouble each : line.troubles()) {
      boolean accusesHonestParty =
          HOST_ACCUSATION_CODES.contains(each.code())
              ? !isLiar(world.hostParty())
              : PARTY_ACCUSATION_CODES.contains(each.code())
                  ? liar.filter(dishonestParty ->
                          each.sentence().toString().contains(dishonestParty.party()))
                      .isEmpty()
                  : each.code().equals("record-lost");
      if (accusesHonestParty) {
        world.reportViolation(machine.party() + " accuses an honest party: " + each.sentence());
      }
    }
  }

  /** Checks that the node does not list the same answer twice for any of its recent messages. */
  private void checkNoDuplicateAnswers(Machine machine) {
    for (MessagingViews.Message message : machine.api().messages().messages(30)) {
      List<MessagingViews.PartyAnswer> answers = message.answers();
      if (Set.copyOf(answers).size() < answers.size()) {
        world.reportViolation(machine.party() + " shows one answer twice");
      }
    }
  }

  /**
   * Returns whether the node's full state is due to be checked. That is expensive, so it is done
   * only periodically.
   */
  private boolean isStateCheckDue(Machine machine) {
    long nowNs = world.eventQueue().nowNs();
    boolean due = nextStateCheckNsByParty.getOrDefault(machine.party(), 0L) <= nowNs;
    if (due) {
      nextStateCheckNsByParty.put(machine.party(), nowNs + STATE_CHECK_INTERVAL.toNanos());
    }
    return due;
  }

  /** Returns whether the node has signalled a change or restarted since the last call. */
  private boolean hasNodeChangedSinceLastCall(Machine machine) {
    try {
      ChangeMarker currentMarker =
          new ChangeMarker(machine.bootCount(), machine.api().awaitChange(0, 0));
      return !currentMarker.equals(lastChangeMarkerByParty.put(machine.party(), currentMarker));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns whether the line has settled: all copies of the record are equal and confirmed, and all
   * outboxes are empty. Confirmation is not required if there is a dishonest party, which may
   * withhold its cosignature. If the host is dishonest, the line may never settle.
   */
  public boolean isLineSettled() {
    boolean allPartiesHonest = liar.isEmpty();
    for (Machine each : world.machinesByParty()) {
      if (!each.isUp()) {
        return false;
      }
      if (isLiar(each)) {
        continue;
      }
      Views.Line line = each.api().line();
      checkNodeState(each, line);
      if (line.record().size() != historyCheck.longestRecordSize()
          || (allPartiesHonest && line.record().confirmedSize() != historyCheck.longestRecordSize())
          || (allPartiesHonest && line.record().outcomesSize() != historyCheck.longestRecordSize())
          || line.outbox().waiting() != 0) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the host is dishonest, in which case statements may never be recorded. */
  public boolean isHostDishonest() {
    return isLiar(world.hostParty());
  }

  /** Describes each node's state, to explain why the line has not settled. */
  public String describeNodeStates() {
    StringBuilder description = new StringBuilder("history of " + historyCheck.longestRecordSize());
    for (Machine each : world.machinesByParty()) {
      description.append("; ").append(each.party()).append(' ');
      if (each.isUp()) {
        Views.Line line = each.api().line();
        description.append(line.record()).append(line.outbox()).append(line.troubles());
      } else {
        description.append("down");
      }
    }
    return description.toString();
  }

  /**
   * Runs the checks that are due at the end of a simulation. Call this method immediately after
   * {@link #isLineSettled} has returned true, unless the host is dishonest.
   */
  public void runFinalChecks() {
    if (historyCheck.maxConfirmedEntryCount() > historyCheck.longestRecordSize()) {
      world.reportViolation("more entries were confirmed than the record contains");
    }
    if (!isHostDishonest()) {
      durabilityCheck.runFinalChecks();
      revocationCheck.runFinalChecks(world.machine(world.hostParty()));
      OfficerSignatureCheck officerSignatureCheck =
          new OfficerSignatureCheck(world::reportViolation, historyCheck);
      world.machinesByParty().stream()
          .filter(each -> each.isUp() && !isLiar(each))
          .forEach(officerSignatureCheck::checkOfficerAttributions);
    }
    try {
      checkStoredEvidence();
    } catch (IOException e) {
      world.reportViolation("evidence cannot be read: " + e);
    }
  }

  private void checkStoredEvidence() throws IOException {
    EvidenceVerifier verifier =
        new EvidenceVerifier(lineSetup.logVerifierKeysOf(world.hostParty()));
    for (Machine each : world.machinesByParty()) {
      if (isLiar(each) || !each.isUp()) {
        continue;
      }
      List<EvidenceVerifier.EvidenceFolder> evidenceFolders = verifier.verifyEvidenceStoredOn(each);
      for (EvidenceVerifier.EvidenceFolder folder : evidenceFolders) {
        boolean accusesParty =
            PARTY_ACCUSATION_CODES.stream().anyMatch(code -> folder.name().startsWith(code + "-"));
        if (accusesParty ? liar.isEmpty() || isHostDishonest() : !isHostDishonest()) {
          world.reportViolation(
              each.party() + " keeps evidence against an honest party: " + folder.name());
        }
        folder.fault().ifPresent(fault -> world.reportViolation(each.party() + ": " + fault));
      }
      boolean mustHaveEvidence =
          liar.filter(dishonestParty ->
                  dishonestParty.partiesThatMustHaveEvidence().contains(each.party()))
              .isPresent();
      // A follower stops copying the record once it has evidence against the host, so it need not
      // have evidence of later lies. The exception is evidence of a broken promise, which does not
      // stop it.
      if (mustHaveEvidence
          && evidenceFolders.stream()
              .allMatch(folder -> folder.name().startsWith("broken-promise-"))) {
        world.reportViolation(
            each.party() + " was shown a false checkpoint and has no evidence of it");
      }
    }
  }

  /** Returns the number of entries in the record. */
  public int recordSize() {
    return historyCheck.longestRecordSize();
  }
}
