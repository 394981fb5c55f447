package hotline.simulator.check;

import hotline.api.query.KeyApi;
import hotline.api.view.EntryVerdict;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.simulator.world.Machine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks that statements signed with a revoked node key have no effect. A node must refuse such
 * urgent statements as soon as it has received the revocation. In the record, they must be refused
 * in all entries after the revocation. Earlier statements remain valid, even if a thief signed
 * them.
 */
final class RevocationCheck {
  private final Consumer<String> violationReporter;
  private final HistoryCheck historyCheck;
  private @Nullable PublicKey revokedKey;

  /**
   * The ids of the key thief's statements that each party has already accepted. A party may
   * acknowledge these statements again after the revocation.
   */
  private final Map<String, Set<StatementId>> acceptedThiefStatementIdsByParty = new HashMap<>();

  private final Set<StatementId> idsRecordedBeforeRevocation = new HashSet<>();

  /** The statements that a thief signed while the key was still valid. */
  private final Set<StatementId> thiefStatementIdsBeforeRevocation = new HashSet<>();

  RevocationCheck(Consumer<String> violationReporter, HistoryCheck historyCheck) {
    this.violationReporter = violationReporter;
    this.historyCheck = historyCheck;
  }

  /** Registers a statement that a thief signed while the key was still valid. */
  void onThiefStatementBeforeRevocation(StatementId id) {
    thiefStatementIdsBeforeRevocation.add(id);
  }

  /**
   * Registers a revoked node key. Statements that are already in the record at this point are not
   * treated as the thief's.
   */
  void onKeyRevoked(PublicKey stolenKey) {
    revokedKey = stolenKey;
    for (int index = 0; index < historyCheck.longestRecordSize(); index++) {
      statementAt(index).map(Statement::id).ifPresent(idsRecordedBeforeRevocation::add);
    }
  }

  private Optional<Statement> statementAt(long index) {
    return historyCheck
        .entryAt(index)
        .flatMap(bytes ->
            Statements.parse(bytes) instanceof Statement each
                ? Optional.of(each)
                : Optional.empty());
  }

  private boolean isSignedByThief(Statement statement) {
    return revokedKey != null
        && !idsRecordedBeforeRevocation.contains(statement.id())
        && statement.signedBy(revokedKey);
  }

  /**
   * Checks that a node does not accept a peer's statement that is signed with a key which the node
   * knows to be revoked.
   */
  void onPeerReply(Machine responder, Call call, byte[] body, PeerReply reply) {
    boolean accepted =
        (call == Call.URGENT && reply.status() == 204)
            || (call == Call.STATEMENTS && reply.status() == 200);
    if (!accepted
        || !responder.isUp()
        || !(Statements.parse(body) instanceof Statement statement)
        || !isSignedByThief(statement)) {
      return;
    }
    boolean knewOfRevocation =
        call == Call.URGENT
            ? hasReceivedRevocation(responder)
            : findRevocationIndex(responder).isPresent();
    boolean alreadyAccepted =
        acceptedThiefStatementIdsByParty
            .getOrDefault(responder.party(), Set.of())
            .contains(statement.id());
    if (knewOfRevocation && !alreadyAccepted && historyCheck.indexOf(statement.id()).isEmpty()) {
      violationReporter.accept(
          responder.party()
              + " accepted a statement signed with a key that it knows to be revoked");
    }
    acceptedThiefStatementIdsByParty
        .computeIfAbsent(responder.party(), _ -> new HashSet<>())
        .add(statement.id());
  }

  private Optional<KeyApi.Key> findRevokedKey(Machine machine) {
    PublicKey stolenKey = revokedKey;
    String keyHex = stolenKey == null ? "" : HexFormat.of().formatHex(stolenKey.encoded());
    return machine.api().partyKeys().keys().stream()
        .filter(each -> each.key().equals(keyHex))
        .findFirst();
  }

  private boolean hasReceivedRevocation(Machine machine) {
    return findRevokedKey(machine).filter(each -> !each.counts()).isPresent();
  }

  private Optional<Long> findRevocationIndex(Machine machine) {
    return findRevokedKey(machine).map(KeyApi.Key::revoked);
  }

  /**
   * Checks that the record refuses the thief's statements after the key's revocation, and accepts
   * those before it. Call this method after all nodes have caught up with the record.
   */
  void runFinalChecks(Machine machine) {
    if (revokedKey == null) {
      return;
    }
    Optional<Long> revocationEntryIndex = findRevocationIndex(machine);
    if (revocationEntryIndex.isEmpty()) {
      violationReporter.accept("the record lacks the revocation of a revoked key");
      return;
    }
    for (long index = revocationEntryIndex.get() + 1;
        index < historyCheck.longestRecordSize();
        index++) {
      if (statementAt(index).filter(this::isSignedByThief).isPresent()
          && isEntryAccepted(machine, index)) {
        violationReporter.accept(
            "entry " + index + " was accepted although a revoked key signed it");
      }
    }
    for (StatementId id : thiefStatementIdsBeforeRevocation) {
      Optional<Integer> index = historyCheck.indexOf(id);
      if (index.isPresent()
          && isEntryAccepted(machine, index.get()) != index.get() < revocationEntryIndex.get()) {
        violationReporter.accept(
            "entry "
                + index.get()
                + " has an outcome that does not match its position relative to its key's"
                + " revocation");
      }
    }
  }

  private static boolean isEntryAccepted(Machine machine, long index) {
    return machine.api().record().entries(index, 1).stream()
        .anyMatch(each -> each.verdict() == EntryVerdict.ACCEPTED);
  }
}
