package hotline.node.facts;

import hotline.line.body.Address;
import hotline.line.message.Addressees;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Lane;
import java.util.List;
import java.util.Optional;

/**
 * Who belongs to the line, and with which keys. Implementations answer from memory, even while the
 * record hangs or is closed, and are thread-safe.
 */
public interface LineMembers {
  /** Returns the parties of the terms in force, or else those of the genesis. */
  List<String> parties();

  boolean isParty(String name);

  /** Returns whether the given party once belonged to the line and no longer does. */
  boolean hasLeft(String party);

  /** Returns the parties and posts to which a message with the given addresses goes. */
  Addressees resolveAddressees(String sender, List<Address> to, Lane lane);

  /** Returns the key with the given ID, if the node may now sign direct statements with it. */
  Optional<PublicKey> keyForDirectStatement(String party, String node, KeyId keyId);
}
