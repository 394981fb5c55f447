package hotline.line.body;

import static hotline.line.base.Codecs.HASH;
import static hotline.line.base.Codecs.REFERENCED_IDS;
import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.line.base.Codecs.TIME_US;
import static hotline.line.base.Codecs.nonBlankText;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.small;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.key;

import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Hash;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/**
 * The statements of the working group. They are made on behalf of a party's seat in the group, not
 * by a duty post.
 */
public sealed interface WorkingGroupBody extends Body {
  /** The maximum length of a case's title, in characters. */
  int TITLE_LENGTH_MAX = 100;

  /**
   * The maximum length, in characters, of a party's position on an agenda item or of a proposal in
   * the working group.
   */
  int TEXT_LENGTH_MAX = 2000;

  /**
   * Opens a case.
   *
   * @param agenda 1 to {@value #AGENDA_ITEMS_MAX} items
   * @param refers the statements that the case concerns
   * @param seat the signer's seat in the working group
   */
  record Open(String title, List<String> agenda, List<StatementId> refers, String seat)
      implements WorkingGroupBody {
    /** The maximum number of agenda items. */
    public static final int AGENDA_ITEMS_MAX = 32;

    /** The maximum length of an agenda item, in characters. */
    public static final int AGENDA_ITEM_LENGTH_MAX = 200;

    public static final RecordCodec<Open> CODEC =
        RecordCodec.of(
            key(1, "title", nonBlankText(TITLE_LENGTH_MAX), Open::title),
            key(
                2,
                "agenda",
                nonBlankText(AGENDA_ITEM_LENGTH_MAX).list(1, AGENDA_ITEMS_MAX),
                Open::agenda),
            key(3, "refers", REFERENCED_IDS, Open::refers),
            key(4, "seat", NAME, Open::seat),
            Open::new);

    public Open {
      agenda = List.copyOf(agenda);
      refers = List.copyOf(refers);
    }

    @Override
    public String summary(Summary formatter) {
      return "opens a case: “%s”".formatted(title);
    }
  }

  /**
   * States a party's position on an agenda item of the working group. It does not replace the
   * positions of other parties, or earlier positions of the same party.
   *
   * @param item the index of the agenda item, starting at 0
   */
  record Position(StatementId file, int item, String words, String seat)
      implements WorkingGroupBody {
    public static final RecordCodec<Position> CODEC =
        RecordCodec.of(
            key(1, "case", STATEMENT_ID, Position::file),
            key(2, "item", small(0, Open.AGENDA_ITEMS_MAX - 1), Position::item),
            key(3, "words", nonBlankText(TEXT_LENGTH_MAX), Position::words),
            key(4, "seat", NAME, Position::seat),
            Position::new);

    @Override
    public String summary(Summary formatter) {
      return "on item %s of the agenda: “%s”".formatted(item + 1, words);
    }
  }

  /**
   * Proposes a decision in a case of the working group.
   *
   * @param narrows an earlier proposal in the same case, by any party, of which this is a narrower
   *     version; the earlier proposal is not affected
   * @param terms the hash of proposed terms that accompany the decision; they must be signed
   *     separately
   */
  record Proposal(
      StatementId file,
      String words,
      Optional<StatementId> narrows,
      Optional<Hash> terms,
      String seat)
      implements WorkingGroupBody, MotionBody {
    public static final RecordCodec<Proposal> CODEC =
        RecordCodec.of(
            key(1, "case", STATEMENT_ID, Proposal::file),
            key(2, "words", nonBlankText(TEXT_LENGTH_MAX), Proposal::words),
            key(3, "narrows", STATEMENT_ID.nullable(), Proposal::narrows),
            key(4, "terms hash", HASH.nullable(), Proposal::terms),
            key(5, "seat", NAME, Proposal::seat),
            Proposal::new);

    @Override
    public String summary(Summary formatter) {
      return "proposes: “%s”%s".formatted(words, formatter.formatReplacedStatement(narrows));
    }
  }

  /**
   * The minutes of a working group meeting, submitted for the other parties to sign.
   *
   * @param nextUs the time of the group's next meeting
   */
  record Minutes(StatementId file, String words, Optional<Long> nextUs, String seat)
      implements WorkingGroupBody, MotionBody {
    /**
     * The maximum length of a meeting's minutes, in characters. With multi-byte characters, the
     * size limit of a statement may be reached first.
     */
    public static final int MINUTES_LENGTH_MAX = 8000;

    public static final RecordCodec<Minutes> CODEC =
        RecordCodec.of(
            key(1, "case", STATEMENT_ID, Minutes::file),
            key(2, "words", nonBlankText(MINUTES_LENGTH_MAX), Minutes::words),
            key(3, "nextUs", TIME_US.nullable(), Minutes::nextUs),
            key(4, "seat", NAME, Minutes::seat),
            Minutes::new);

    @Override
    public String summary(Summary formatter) {
      return "writes minutes: “%s”".formatted(words);
    }
  }

  /**
   * Refers a message that a duty post sent or received to the working group.
   *
   * @param file the case that the message belongs to, or empty if there is none yet
   */
  record HandOff(StatementId message, Optional<StatementId> file, String words)
      implements WorkingGroupBody {
    /**
     * The maximum length, in characters, of the note with which a message is referred to the
     * working group.
     */
    public static final int NOTE_LENGTH_MAX = 500;

    public static final RecordCodec<HandOff> CODEC =
        RecordCodec.of(
            key(1, "message", STATEMENT_ID, HandOff::message),
            key(2, "case", STATEMENT_ID.nullable(), HandOff::file),
            key(3, "words", text(NOTE_LENGTH_MAX), HandOff::words),
            HandOff::new);

    @Override
    public String summary(Summary formatter) {
      return "hands %s to the working group".formatted(formatter.formatStatementId(message));
    }
  }
}
