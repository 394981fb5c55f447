package hotline.line.body;

import static hotline.line.base.Codecs.HASH;
import static hotline.line.base.Codecs.TIME_US;
import static hotline.line.base.Codecs.embeddedBytes;
import static hotline.record.cbor.Codec.small;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.key;

import hotline.record.cbor.CborBytes;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Hash;
import java.util.Optional;

/**
 * Statements that propose, sign, veto or withdraw terms. Proposed terms contain the hash of the
 * terms that they succeed, so the headers of these statements need not refer to the terms in force.
 */
public sealed interface TermsBody extends Body {
  /** The maximum size of encoded terms, chosen so that they fit into one statement. */
  int TERMS_BYTES_MAX = 15_000;

  /** The maximum length of the reason for vetoing or withdrawing proposed terms, in characters. */
  int REASON_LENGTH_MAX = 500;

  /** The maximum length of the text that names the vetoed part of proposed terms, in characters. */
  int SCOPE_LENGTH_MAX = 200;

  /**
   * Proposes terms, which also counts as signing them.
   *
   * @param terms the encoded terms, not yet validated
   * @param lapsesUs the deadline for signatures, or empty if there is none
   */
  record Propose(CborBytes terms, Optional<Long> lapsesUs) implements TermsBody {
    public static final RecordCodec<Propose> CODEC =
        RecordCodec.of(
            key(1, "terms bytes", embeddedBytes(TERMS_BYTES_MAX), Propose::terms),
            key(2, "lapsesUs", TIME_US.nullable(), Propose::lapsesUs),
            Propose::new);

    /** Creates a proposal without a deadline. */
    public Propose(CborBytes terms) {
      this(terms, Optional.empty());
    }

    @Override
    public String summary(Summary formatter) {
      return "proposes terms";
    }
  }

  /** A party's signature on proposed terms, which are identified by their hash. */
  record Sign(Hash terms) implements TermsBody {
    public static final RecordCodec<Sign> CODEC =
        RecordCodec.of(key(1, "hash", HASH, Sign::terms), Sign::new);

    @Override
    public String summary(Summary formatter) {
      return "signs terms %s".formatted(Summary.abbreviateHex(terms.hex()));
    }
  }

  /**
   * Vetoes proposed terms, which are identified by their hash. A veto ends the proposal.
   *
   * @param scope the part of the terms that the party objects to
   */
  record Refuse(Hash terms, String reason, String scope) implements TermsBody {
    public static final RecordCodec<Refuse> CODEC =
        RecordCodec.of(
            key(1, "hash", HASH, Refuse::terms),
            key(2, "reason", text(REASON_LENGTH_MAX), Refuse::reason),
            key(3, "scope", text(SCOPE_LENGTH_MAX), Refuse::scope),
            Refuse::new);

    public Refuse(Hash terms, String reason) {
      this(terms, reason, "");
    }

    @Override
    public String summary(Summary formatter) {
      return "refuses terms %s: “%s”".formatted(Summary.abbreviateHex(terms.hex()), reason);
    }
  }

  /**
   * States that the effective time of fully signed terms has been reached by the signer's clock.
   * The terms come into force when enough parties have stated this.
   */
  record Begin(Hash terms) implements TermsBody {
    public static final RecordCodec<Begin> CODEC =
        RecordCodec.of(key(1, "hash", HASH, Begin::terms), Begin::new);
  }

  /** Withdraws the party's own proposal of terms, which are identified by their hash. */
  record Withdraw(Hash terms, String reason) implements TermsBody {
    public static final RecordCodec<Withdraw> CODEC =
        RecordCodec.of(
            key(1, "hash", HASH, Withdraw::terms),
            key(2, "reason", text(REASON_LENGTH_MAX), Withdraw::reason),
            Withdraw::new);
  }

  /**
   * Submits the signature of a party that is joining the line. That party cannot add statements to
   * the record itself until the terms are in force.
   *
   * @param signature a complete TERMS-SIGN statement, signed by the newcomer's root key
   */
  record Join(CborBytes signature) implements TermsBody {
    /** The maximum size, in bytes, of the joining party's TERMS-SIGN statement. */
    public static final int SIGNATURE_BYTES_MAX = 1_024;

    public static final RecordCodec<Join> CODEC =
        RecordCodec.of(
            key(1, "bytes", embeddedBytes(SIGNATURE_BYTES_MAX), Join::signature), Join::new);
  }

  /**
   * Announces that the party's program supports all rules versions up to the given one. The terms
   * can specify a rules version only after every party has announced support for it.
   *
   * @param version the announced version, which may be newer than any that this program supports
   */
  record KnowRules(int version) implements TermsBody {
    private static final int RULES_VERSION_MAX = 1_000_000;

    public static final RecordCodec<KnowRules> CODEC =
        RecordCodec.of(
            key(1, "version", small(1, RULES_VERSION_MAX), KnowRules::version), KnowRules::new);
  }
}
