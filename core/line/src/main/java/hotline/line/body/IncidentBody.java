package hotline.line.body;

import static hotline.line.base.Codecs.HASH;
import static hotline.line.base.Codecs.REFERENCED_IDS;
import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.line.base.Codecs.byNumericCode;
import static hotline.line.base.Codecs.nonBlankText;
import static hotline.line.base.GeometryCodecs.BAND;
import static hotline.line.base.GeometryCodecs.POSITION;
import static hotline.record.cbor.Codec.integer;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.key;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.line.base.Coded;
import hotline.line.base.UtcText;
import hotline.line.commitment.Opening;
import hotline.record.cbor.Choice;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Hash;
import hotline.record.statement.StatementId;
import hotline.text.BadInput;
import java.util.List;
import java.util.Optional;

/** Statements about an incident. */
public sealed interface IncidentBody extends Body {
  /** The maximum length of a title, in characters. */
  int TITLE_LENGTH_MAX = 100;

  /** The maximum length of a party's account or of a finding, in characters. */
  int ACCOUNT_LENGTH_MAX = 4000;

  /** The maximum length of a claim or of a reason, in characters. */
  int TEXT_LENGTH_MAX = 1000;

  /**
   * A statement that a party contributes to an incident, and that the other parties can accept or
   * dispute: an account, evidence, a disclosure or a claim.
   */
  sealed interface Exhibit extends IncidentBody
      permits Open, Account, Evidence, Disclosure, Claim {}

  /**
   * Opens an incident, with the opening party's account of it.
   *
   * @param time when the event happened
   * @param refers the related statements
   */
  record Open(
      String title,
      EventTime time,
      Optional<Position> position,
      Optional<HeightBand> band,
      String words,
      List<StatementId> refers)
      implements Exhibit {
    /**
     * The maximum length, in characters, of the account that a party gives when it opens an
     * incident.
     */
    public static final int OPENING_ACCOUNT_LENGTH_MAX = 2000;

    public static final RecordCodec<Open> CODEC =
        RecordCodec.of(
            key(1, "title", nonBlankText(TITLE_LENGTH_MAX), Open::title),
            EventTime.codecKey(2, Open::time),
            key(4, "position", POSITION.nullable(), Open::position),
            key(5, "band", BAND.nullable(), Open::band),
            key(6, "words", nonBlankText(OPENING_ACCOUNT_LENGTH_MAX), Open::words),
            key(7, "refers", REFERENCED_IDS, Open::refers),
            Open::new);

    public Open {
      refers = List.copyOf(refers);
    }

    @Override
    public String summary(Summary formatter) {
      return "opens an incident: “%s”".formatted(title);
    }
  }

  /**
   * A party's account of an incident. It replaces neither the other parties' accounts nor its own
   * earlier ones.
   */
  record Account(StatementId incident, String words) implements Exhibit {
    public static final RecordCodec<Account> CODEC =
        RecordCodec.of(
            key(1, "incident", STATEMENT_ID, Account::incident),
            key(2, "words", nonBlankText(ACCOUNT_LENGTH_MAX), Account::words),
            Account::new);

    @Override
    public String summary(Summary formatter) {
      return "gives its account";
    }
  }

  /** The type of a piece of evidence whose hash is recorded. */
  enum Sort implements Coded {
    TRACK(0),
    FILE(1),
    RECORDING(2),
    OTHER(3);

    private final int code;

    Sort(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  /**
   * Seals a piece of evidence by recording its hash. The evidence itself stays outside the record.
   *
   * @param digest the SHA-256 hash of the evidence
   * @param bytes the size of the evidence, at most {@link #BYTES_MAX}
   * @param time the period that the evidence covers
   * @param incident the incident to which the evidence belongs; if empty, it can be attached to one
   *     later
   */
  record Evidence(
      Sort sort,
      String title,
      Hash digest,
      long bytes,
      Optional<EventTime> time,
      Optional<StatementId> incident)
      implements Exhibit {
    /** The maximum size of evidence, 1 PiB, which is far more than is needed in practice. */
    public static final long BYTES_MAX = 1L << 50;

    public static final RecordCodec<Evidence> CODEC =
        RecordCodec.of(
            key(1, "sort", byNumericCode(Sort.values()), Evidence::sort),
            key(2, "title", nonBlankText(TITLE_LENGTH_MAX), Evidence::title),
            key(3, "SHA-256", HASH, Evidence::digest),
            key(4, "bytes", integer(0, BYTES_MAX), Evidence::bytes),
            EventTime.optionalCodecKey(5, Evidence::time),
            key(7, "incident", STATEMENT_ID.nullable(), Evidence::incident),
            Evidence::new);

    @Override
    public String summary(Summary formatter) {
      return "seals %s “%s”, %s bytes, SHA-256 %s"
          .formatted(Summary.formatEnumName(sort), title, bytes, digest.hex());
    }
  }

  /**
   * The item that a party discloses in an incident: either an exact volume of a notice, or a piece
   * of evidence whose hash was recorded earlier.
   */
  sealed interface What {
    /**
     * One exact volume of the signer's notice. Readers verify it against the notice's commitment,
     * and a volume that does not match is evidence against the signer.
     *
     * @param notice the id of the NOTICE statement
     */
    record Volume(StatementId notice, Opening opening) implements What {}

    /**
     * A disclosed piece of evidence whose hash the signer recorded earlier. The evidence itself is
     * given to the other parties outside the record.
     */
    record Sealed(StatementId evidence) implements What {}

    /**
     * Encodes the disclosed item as {@code [0, NOTICE statement, opening]} or {@code [1,
     * evidence]}.
     */
    Codec<What> CODEC =
        Codec.oneOf(
            List.of(
                new Choice<>(
                    0,
                    Volume.class,
                    RecordCodec.of(
                        key(1, "notice", STATEMENT_ID, Volume::notice),
                        key(2, "opening", Opening.CODEC, Volume::opening),
                        Volume::new)),
                new Choice<>(
                    1,
                    Sealed.class,
                    RecordCodec.of(
                        key(1, "evidence", STATEMENT_ID, Sealed::evidence), Sealed::new))));
  }

  /**
   * Adds a disclosure to an incident. It reveals either an exact volume of a notice, or a piece of
   * evidence whose hash was recorded earlier.
   */
  record Disclosure(StatementId incident, What what) implements Exhibit {
    /** Returns the NOTICE statement whose volume is disclosed, if any. */
    @Override
    public List<StatementId> refers() {
      return what instanceof What.Volume(StatementId notice, Opening _)
          ? List.of(notice)
          : List.of();
    }

    public static final RecordCodec<Disclosure> CODEC =
        RecordCodec.of(
            key(1, "incident", STATEMENT_ID, Disclosure::incident),
            key(2, "what", What.CODEC, Disclosure::what),
            Disclosure::new);

    @Override
    public String summary(Summary formatter) {
      return switch (what) {
        case What.Volume(StatementId notice, Opening opening) ->
            "opens volume "
                + opening.volumeIndex()
                + " of notice "
                + formatter.formatStatementId(notice);
        case What.Sealed(StatementId evidence) ->
            "hands over what it sealed in " + formatter.formatStatementId(evidence);
      };
    }
  }

  /**
   * A party's factual claim about a past or expected event, which the other parties can assess.
   *
   * @param incident the incident that the claim belongs to; a claim can also be attached to one
   *     later
   * @param time the time of the event, which may be in the future
   * @param narrows an earlier claim by the same party that this one replaces
   */
  record Claim(
      Optional<StatementId> incident,
      String words,
      EventTime time,
      Optional<Position> position,
      Optional<StatementId> narrows)
      implements Exhibit {
    public static final RecordCodec<Claim> CODEC =
        RecordCodec.of(
            key(1, "incident", STATEMENT_ID.nullable(), Claim::incident),
            key(2, "words", nonBlankText(TEXT_LENGTH_MAX), Claim::words),
            EventTime.codecKey(3, Claim::time),
            key(5, "position", POSITION.nullable(), Claim::position),
            key(6, "narrows", STATEMENT_ID.nullable(), Claim::narrows),
            Claim::new);

    @Override
    public String summary(Summary formatter) {
      return "claims, of %s to %s: “%s”%s"
          .formatted(
              UtcText.format(time.fromUs()),
              UtcText.format(time.toUs()),
              words,
              formatter.formatReplacedStatement(narrows));
    }
  }

  /** Attaches the party's own evidence, claim or breach claim to an incident. */
  record Attach(StatementId incident, StatementId item) implements IncidentBody {
    public static final RecordCodec<Attach> CODEC =
        RecordCodec.of(
            key(1, "incident", STATEMENT_ID, Attach::incident),
            key(2, "evidence", STATEMENT_ID, Attach::item),
            Attach::new);

    @Override
    public String summary(Summary formatter) {
      return "attaches %s".formatted(formatter.formatStatementId(item));
    }
  }

  /**
   * A party's opinion of an account, evidence, disclosure or claim that another party contributed
   * to an incident.
   */
  enum View implements Coded {
    ACCEPTS(0),
    DISPUTES(1),
    CANNOT_VERIFY(2),
    NO_FIRM_INFORMATION(3);

    private final int code;

    View(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  /**
   * Gives the signer's opinion of an account, evidence, disclosure or claim by another party.
   *
   * @param reason the reason for the opinion; must not be blank if the opinion is {@code DISPUTES}
   */
  record Assess(StatementId item, View view, String reason) implements IncidentBody {
    public static final RecordCodec<Assess> CODEC =
        RecordCodec.of(
            key(1, "statement", STATEMENT_ID, Assess::item),
            key(2, "word", byNumericCode(View.values()), Assess::view),
            key(3, "reason", text(TEXT_LENGTH_MAX), Assess::reason),
            Assess::new);

    /** Checks that a reason is given if the opinion is {@code DISPUTES}. */
    public Assess {
      if (view == View.DISPUTES && reason.isBlank()) {
        throw new BadInput("reply.dispute-reason");
      }
    }

    @Override
    public String summary(Summary formatter) {
      return "of %s: %s".formatted(formatter.formatStatementId(item), describeOpinion());
    }

    /**
     * Formats the party's opinion (such as "disputes it") and its reason for the report in an
     * evidence bundle.
     */
    public String describeOpinion() {
      String words =
          switch (view) {
            case ACCEPTS -> "accepts it";
            case DISPUTES -> "disputes it";
            case CANNOT_VERIFY -> "cannot verify it";
            case NO_FIRM_INFORMATION -> "has no firm information";
          };
      return words + Summary.formatNote(reason);
    }
  }

  /**
   * Proposes a conclusion about an incident. The other parties can sign it, with or without a
   * dissenting opinion.
   *
   * @param refers the statements that support the conclusion
   */
  record Finding(StatementId file, String words, List<StatementId> refers)
      implements IncidentBody, MotionBody {
    public static final RecordCodec<Finding> CODEC =
        RecordCodec.of(
            key(1, "incident", STATEMENT_ID, Finding::file),
            key(2, "words", nonBlankText(ACCOUNT_LENGTH_MAX), Finding::words),
            key(3, "refers", REFERENCED_IDS, Finding::refers),
            Finding::new);

    public Finding {
      refers = List.copyOf(refers);
    }

    @Override
    public String summary(Summary formatter) {
      return "finds: “%s”".formatted(words);
    }
  }
}
