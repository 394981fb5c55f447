package hotline.line.body;

import static hotline.line.base.Codecs.PUBLIC_KEY;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.text;

import hotline.line.party.PartyTerms;
import hotline.record.cbor.Key;
import hotline.record.cbor.RecordCodec;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Statement;
import java.util.Optional;

/**
 * Statements that enrol or revoke a party's keys, and are signed with its root key. They use the
 * urgent lane, so they reach every other node even while the host is down.
 */
public sealed interface KeyBody extends Body {
  /** The maximum length of the reason for revoking a key, in characters. */
  int REASON_LENGTH_MAX = 500;

  /** Returns the key that is enrolled or revoked. */
  PublicKey key();

  /**
   * Returns the statement's body if it is a well-formed enrolment or revocation that claims to be
   * signed by a root key. Does not verify the signature.
   */
  static Optional<KeyBody> of(Statement statement) {
    boolean byRoot = statement.header().chain().node().equals(PartyTerms.ROOT_NODE);
    return Kind.ofCode(statement.header().kind())
        .filter(kind -> byRoot && kind.isAboutKeys())
        .flatMap(_ -> Body.of(statement))
        .map(KeyBody.class::cast);
  }

  /**
   * Returns the statement's body if it enrols a node key and was signed with the given party's root
   * key.
   */
  static Optional<Enrol> verifiedNodeEnrolment(Statement statement, PartyTerms party) {
    return bodyIfSignedByRootKey(statement, party, Enrol.class);
  }

  /**
   * Returns the statement's body if it enrols an officer's key and was signed with the given
   * party's root key.
   */
  static Optional<EnrolOfficer> verifiedOfficerEnrolment(Statement statement, PartyTerms party) {
    return bodyIfSignedByRootKey(statement, party, EnrolOfficer.class);
  }

  private static <B> Optional<B> bodyIfSignedByRootKey(
      Statement statement, PartyTerms party, Class<B> type) {
    boolean isFromParty = statement.header().chain().party().equals(party.party());
    return of(statement)
        .filter(body -> isFromParty && type.isInstance(body) && statement.signedBy(party.rootKey()))
        .map(type::cast);
  }

  /**
   * Enrols an additional key for one of the party's nodes.
   *
   * @param node the node's name in the terms in force
   */
  record Enrol(String node, PublicKey key) implements KeyBody {
    public static final RecordCodec<Enrol> CODEC =
        RecordCodec.of(
            Key.key(1, "node", NAME, Enrol::node),
            Key.key(2, "key", PUBLIC_KEY, Enrol::key),
            Enrol::new);

    public Enrol {
      if (node.equals(PartyTerms.ROOT_NODE)) {
        throw new IllegalArgumentException("the root key can be changed only by new terms");
      }
    }

    @Override
    public String summary(Summary formatter) {
      return "gives its node %s the key %s".formatted(node, key.id());
    }
  }

  /**
   * Enrols an officer's personal key. Signatures made with it are embedded in the statements of the
   * party's nodes.
   *
   * @param officer the officer's name on this line, 1 to 40 characters; one name may have several
   *     keys, for different browsers
   */
  record EnrolOfficer(String officer, PublicKey key) implements KeyBody {
    public static final RecordCodec<EnrolOfficer> CODEC =
        RecordCodec.of(
            Key.key(1, "officer", text(WatchBody.OFFICER_NAME_LENGTH_MAX), EnrolOfficer::officer),
            Key.key(2, "key", PUBLIC_KEY, EnrolOfficer::key),
            EnrolOfficer::new);

    public EnrolOfficer {
      if (officer.isBlank()) {
        throw new IllegalArgumentException("the officer's name must not be blank");
      }
    }

    @Override
    public String summary(Summary formatter) {
      return "gives its officer %s the key %s".formatted(officer, key.id());
    }
  }

  /**
   * Revokes a key permanently. The key stays invalid even if later terms list it.
   *
   * @param reason an explanation for the other parties' staff; may be empty
   */
  record Revoke(PublicKey key, String reason) implements KeyBody {
    public static final RecordCodec<Revoke> CODEC =
        RecordCodec.of(
            Key.key(1, "key", PUBLIC_KEY, Revoke::key),
            Key.key(2, "reason", text(REASON_LENGTH_MAX), Revoke::reason),
            Revoke::new);

    @Override
    public String summary(Summary formatter) {
      return "revokes its key %s: “%s”".formatted(key.id(), reason);
    }
  }
}
