package hotline.line.body;

import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.line.base.Codecs.TIME_US;
import static hotline.line.base.Codecs.byNumericCode;
import static hotline.line.base.Codecs.nonBlankText;
import static hotline.line.base.GeometryCodecs.BAND;
import static hotline.line.base.GeometryCodecs.POSITION;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.small;
import static hotline.record.cbor.Key.key;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.line.base.Coded;
import hotline.line.base.NoticeRef;
import hotline.record.cbor.Choice;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/** The statements with which parties claim, answer and follow up breaches of the terms. */
public sealed interface BreachBody extends Body {
  /** The maximum length of the text of a breach claim, an answer or a follow-up, in characters. */
  int TEXT_LENGTH_MAX = 1000;

  /** The clause, notice or track that a breach claim concerns. */
  sealed interface Against {
    /** The maximum length of a track's description, in characters. */
    int TRACK_DESCRIPTION_LENGTH_MAX = 200;

    /** The lowest clause number (map key in the encoded terms) that a breach claim can cite. */
    int CLAUSE_KEY_MIN = 4;

    int CLAUSE_KEY_MAX = 27;

    /**
     * The subject of a breach claim that cites a clause of the terms.
     *
     * @param key the clause's key, as listed in spec/format.md §4
     */
    record Clause(int key) implements Against {}

    /** The subject of a breach claim which alleges that a flight deviated from the given notice. */
    record Declared(NoticeRef notice) implements Against {}

    /**
     * The subject of a breach claim about an observed aircraft that has no known notice. The
     * claimant describes the aircraft's track in free text.
     */
    record Track(String words) implements Against {}

    /**
     * Encodes the subject of a breach claim as {@code [0, clause]}, {@code [1, entity, version]} or
     * {@code [2, track]}.
     */
    Codec<Against> CODEC =
        Codec.oneOf(
            List.of(
                new Choice<>(
                    0,
                    Clause.class,
                    RecordCodec.of(
                        key(1, "clause", small(CLAUSE_KEY_MIN, CLAUSE_KEY_MAX), Clause::key),
                        Clause::new)),
                new Choice<>(
                    1,
                    Declared.class,
                    NoticeRef.singleReferenceCodec(Declared::notice, Declared::new)),
                new Choice<>(
                    2,
                    Track.class,
                    RecordCodec.of(
                        key(1, "track", nonBlankText(TRACK_DESCRIPTION_LENGTH_MAX), Track::words),
                        Track::new))));
  }

  /**
   * Claims that another party broke the terms.
   *
   * @param party the accused party
   * @param time when the alleged breach happened
   * @param zone the zone of the terms in which it happened, if any
   */
  record Claim(
      String party,
      Against against,
      EventTime time,
      Optional<Position> position,
      Optional<HeightBand> band,
      Optional<String> zone,
      String words)
      implements BreachBody {
    public static final RecordCodec<Claim> CODEC =
        RecordCodec.of(
            key(1, "party", NAME, Claim::party),
            key(2, "against", Against.CODEC, Claim::against),
            EventTime.codecKey(3, Claim::time),
            key(5, "position", POSITION.nullable(), Claim::position),
            key(6, "band", BAND.nullable(), Claim::band),
            key(7, "zone", NAME.nullable(), Claim::zone),
            key(8, "words", nonBlankText(TEXT_LENGTH_MAX), Claim::words),
            Claim::new);

    @Override
    public String summary(Summary formatter) {
      String subject =
          switch (against) {
            case Against.Clause(int key) -> "clause " + key + ", " + formatter.clauseTitle(key);
            case Against.Declared(NoticeRef notice) ->
                "notice " + Summary.formatNotice(notice.entity()) + " version " + notice.version();
            case Against.Track(String track) -> "track “" + track + "”";
          };
      return "claims a breach by %s of %s: “%s”".formatted(party, subject, words);
    }
  }

  /** The accused party's response to a breach claim. */
  enum Reply implements Coded {
    ACCEPTS(0),
    DISPUTES(1),
    NO_COMMENT(2),
    /** The accused party needs more time, and will answer the claim by a stated deadline. */
    NEEDS_TIME(3);

    private final int code;

    Reply(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  /**
   * The accused party's answer to a breach claim.
   *
   * @param byUs when the party will answer; present if and only if the reply is {@code NEEDS_TIME}
   */
  record Answer(StatementId breach, Reply reply, Optional<Long> byUs, Optional<String> text)
      implements BreachBody {
    public static final RecordCodec<Answer> CODEC =
        RecordCodec.of(
            key(1, "breach", STATEMENT_ID, Answer::breach),
            key(2, "word", byNumericCode(Reply.values()), Answer::reply),
            key(3, "byUs", TIME_US.nullable(), Answer::byUs),
            key(4, "text", Codec.text(TEXT_LENGTH_MAX).nullable(), Answer::text),
            Answer::new);

    /** Checks that a deadline is present if and only if the reply is {@code NEEDS_TIME}. */
    public Answer {
      if (byUs.isPresent() != (reply == Reply.NEEDS_TIME)) {
        throw new IllegalArgumentException(
            "a deadline is required for the reply NEEDS_TIME, and not allowed for any other reply");
      }
    }

    @Override
    public String summary(Summary formatter) {
      return "of %s: %s%s"
          .formatted(
              formatter.formatStatementId(breach),
              Summary.formatEnumName(reply),
              Summary.quoteIfPresent(", ", text));
    }
  }

  /** The kind of follow-up to a breach claim. */
  enum Step implements Coded {
    COMMENT(0),
    /** The claimant has reduced the scope of the breach claim. */
    NARROWED(1),
    /** The claimant has withdrawn the claim. */
    WITHDRAWN(2);

    private final int code;

    Step(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  /** Comments on, narrows or withdraws a breach claim. */
  record FollowUp(StatementId breach, Step step, String words) implements BreachBody {
    public static final RecordCodec<FollowUp> CODEC =
        RecordCodec.of(
            key(1, "breach", STATEMENT_ID, FollowUp::breach),
            key(2, "step", byNumericCode(Step.values()), FollowUp::step),
            key(3, "words", nonBlankText(TEXT_LENGTH_MAX), FollowUp::words),
            FollowUp::new);

    @Override
    public String summary(Summary formatter) {
      return "of %s, %s: “%s”"
          .formatted(formatter.formatStatementId(breach), Summary.formatEnumName(step), words);
    }
  }
}
