package hotline.node.service.common;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.line.rule.Refusals;
import hotline.node.keys.PartyKeys;
import hotline.node.record.keys.Keyring;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Statement;
import hotline.text.Sentence;
import java.util.Optional;

/**
 * Checks whether this node may sign statements. It may not if it does not belong to a current party
 * (an observer, for example), or if its key has been revoked.
 */
public final class SigningKeyCheck {
  private final String party;
  private final String node;
  private final PartyKeys keys;
  private final Keyring keyring;

  public SigningKeyCheck(String party, String node, PartyKeys keys, Keyring keyring) {
    this.party = party;
    this.node = node;
    this.keys = keys;
    this.keyring = keyring;
  }

  /** Returns whether the statement comes from any node of this party. */
  boolean isFromOwnParty(Statement statement) {
    return statement.header().chain().party().equals(party);
  }

  /**
   * Returns the reply that refuses a request because this node may not sign statements, or empty if
   * it may sign.
   */
  Optional<Reply> signingRefusal() {
    if (!keyring.isParty(party)) {
      return Optional.of(notAPartyRefusal(keyring, party));
    }
    return isNodeKeyRevoked()
        ? Optional.of(Reply.refused(Refusals.KEY_REVOKED.code(), revokedKeyAdvice()))
        : Optional.empty();
  }

  /**
   * Returns the reply that refuses a request because the party's root key is not available on this
   * node, or empty if the key is available.
   */
  Optional<Reply> rootKeyRefusal() {
    return keys.root().isPrivateKeyPresent()
        ? Optional.empty()
        : Optional.of(Reply.refused(RefusalCodes.ROOT_AWAY, keys.root().missingKeyMessage()));
  }

  /**
   * Returns the reply that refuses a request because the node key is not valid yet, or empty if it
   * is. A statement with such a key would wait in the outbox, and take effect at an unknown time.
   */
  Optional<Reply> invalidKeyRefusal() {
    if (keyring.epoch() == 0) {
      return Optional.of(StatementService.refused(Refusals.NO_TERMS));
    }
    return isNodeKeyAcceptedByPeers()
        ? Optional.empty()
        : Optional.of(Reply.refused(Refusals.UNKNOWN_KEY.code(), enrolmentAdvice()));
  }

  public PublicKey nodePublicKey() {
    return keys.node().publicKey();
  }

  public boolean isNodeKeyRevoked() {
    return keyring.isRevoked(party, nodePublicKey());
  }

  /**
   * Returns whether the other parties accept this node's key. Until the first terms are in force,
   * the key is assumed to be accepted.
   */
  public boolean isNodeKeyAcceptedByPeers() {
    return keyring.epoch() == 0
        || keyring.keyForDirectStatement(party, node, nodePublicKey().id()).isPresent();
  }

  /** Returns instructions for the user when this node's key has been revoked. */
  public Sentence revokedKeyAdvice() {
    return Sentence.of("warning.own-key-revoked", nodePublicKey().id());
  }

  /** Returns instructions for the user when this node's key is not enrolled yet. */
  public Sentence enrolmentAdvice() {
    return Sentence.of("warning.own-key-unknown", nodePublicKey().id());
  }

  /** Returns the refusal for a statement from an observer, or from a party that has left. */
  public static Reply notAPartyRefusal(Keyring keyring, String party) {
    return StatementService.refused(
        keyring.hasLeft(party) ? Refusals.PARTY_LEFT : Refusals.OBSERVER_SILENT, party);
  }
}
