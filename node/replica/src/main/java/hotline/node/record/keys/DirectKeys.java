package hotline.node.record.keys;

import hotline.line.body.KeyBody;
import hotline.line.key.KeyRules;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Holds the key statements (enrolments and revocations) that arrived directly from other nodes.
 * They apply to the urgent lane immediately, before they are in the record. This class is
 * thread-safe.
 */
public final class DirectKeys {
  /**
   * The maximum number of key statements retained for each party. The oldest are dropped, because
   * they are also stored in the record.
   */
  private static final int STATEMENTS_PER_PARTY_MAX = 4 * KeyRules.KEY_STATEMENTS_PER_PARTY_MAX;

  /** Each party's key statements, in order of arrival. Guarded by this object's lock. */
  private final Map<String, SequencedMap<StatementId, ReceivedKeyStatement>> statementsByParty =
      new TreeMap<>();

  /** The keys that each party has revoked in these statements, for fast lookup. Guarded by this. */
  private final Map<String, Set<KeyId>> revokedKeysByParty = new TreeMap<>();

  /** A key statement and its signing time in microseconds since the Unix epoch. */
  public record ReceivedKeyStatement(StatementId id, long signedUs, KeyBody body) {}

  /** Adds a statement if it is a key statement signed with a root key, and ignores it otherwise. */
  synchronized void addKeyStatement(Statement statement) {
    Optional<KeyBody> body = KeyBody.of(statement);
    if (body.isEmpty()) {
      return;
    }
    String party = statement.header().chain().party();
    SequencedMap<StatementId, ReceivedKeyStatement> statements =
        statementsByParty.computeIfAbsent(party, _ -> new LinkedHashMap<>());
    Set<KeyId> revokedKeys = revokedKeysByParty.computeIfAbsent(party, _ -> new HashSet<>());
    statements.putIfAbsent(
        statement.id(),
        new ReceivedKeyStatement(statement.id(), statement.header().timeUs(), body.get()));
    if (body.get() instanceof KeyBody.Revoke) {
      boolean _ = revokedKeys.add(body.get().key().id());
    }
    if (statements.size() > STATEMENTS_PER_PARTY_MAX
        && statements.pollFirstEntry().getValue().body() instanceof KeyBody.Revoke oldest) {
      revokedKeys.remove(oldest.key().id());
    }
  }

  synchronized boolean isRevoked(String party, KeyId keyId) {
    return revokedKeysByParty.getOrDefault(party, Set.of()).contains(keyId);
  }

  synchronized Optional<PublicKey> findEnrolledKey(String party, String node, KeyId keyId) {
    for (ReceivedKeyStatement each : keyStatementsView(party)) {
      if (each.body() instanceof KeyBody.Enrol(String enrolledNode, PublicKey key)
          && enrolledNode.equals(node)
          && key.id().equals(keyId)) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /** Returns a party's key statements, oldest first. */
  public synchronized List<ReceivedKeyStatement> keyStatementsOf(String party) {
    return List.copyOf(keyStatementsView(party));
  }

  private Collection<ReceivedKeyStatement> keyStatementsView(String party) {
    SequencedMap<StatementId, ReceivedKeyStatement> statements = statementsByParty.get(party);
    return statements == null ? List.of() : statements.values();
  }
}
