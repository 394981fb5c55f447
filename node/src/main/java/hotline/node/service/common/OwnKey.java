package hotline.node.service.common;

import hotline.line.rule.Refusals;
import hotline.node.api.Reply;
import hotline.node.keys.PartyKeys;
import hotline.node.record.Keyring;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Statement;
import hotline.text.Sentence;
import java.util.Optional;

/** Refuses statements of a guest, and statements under a revoked key. */
public final class OwnKey {
  private final String party;
  private final String node;
  private final PartyKeys keys;
  private final Keyring keyring;

  public OwnKey(String party, String node, PartyKeys keys, Keyring keyring) {
    this.party = party;
    this.node = node;
    this.keys = keys;
    this.keyring = keyring;
  }

  /** Whether the party of this key has said it, by whichever of its nodes. */
  boolean isOfParty(Statement statement) {
    return statement.header().chain().party().equals(party);
  }

  /** Why it may say nothing at all. */
  Optional<Reply> silenced() {
    if (!keyring.isParty(party)) {
      return Optional.of(notAParty(keyring, party));
    }
    return isRevoked()
        ? Optional.of(Reply.refused(Refusals.KEY_REVOKED.code(), whatToDo()))
        : Optional.empty();
  }

  /** Why it cannot sign with the root key now. */
  Optional<Reply> rootAway() {
    return keys.root().isHere()
        ? Optional.empty()
        : Optional.of(Reply.refused("root-away", keys.root().whereTo()));
  }

  public PublicKey key() {
    return keys.node().publicKey();
  }

  public boolean isRevoked() {
    return keyring.isRevoked(party, key());
  }

  /**
   * Whether the others take this node's signatures; before there are terms, nobody knows better.
   */
  public boolean isKnown() {
    return keyring.epoch() == 0 || keyring.speaking(party, node, key().id()).isPresent();
  }

  /** For a person, when it is revoked. */
  public Sentence whatToDo() {
    return Sentence.of("warning.own-key-revoked", key().id());
  }

  /** For a person, when the others do not know it yet. */
  public Sentence howToEnrol() {
    return Sentence.of("warning.own-key-unknown", key().id());
  }

  /** The refusal for an observer that tries to speak, or for a party that has left. */
  public static Reply notAParty(Keyring keyring, String party) {
    return StatementService.refused(
        keyring.hasLeft(party) ? Refusals.PARTY_LEFT : Refusals.OBSERVER_SILENT, party);
  }
}
