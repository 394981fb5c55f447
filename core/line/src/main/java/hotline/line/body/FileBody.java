package hotline.line.body;

import static hotline.line.base.Codecs.REFERENCED_IDS;
import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.line.base.Codecs.TIME_US;
import static hotline.line.base.Codecs.nonBlankText;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.key;

import hotline.line.base.UtcText;
import hotline.record.cbor.RecordCodec;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/**
 * The statements that can be made both in an incident and in a case of the working group. In this
 * module, "file" is the common term for an incident or a case.
 */
public sealed interface FileBody extends Body {
  /** The maximum length of a fact or of the reason for a veto, in characters. */
  int TEXT_LENGTH_MAX = 1000;

  /**
   * The maximum length, in characters, of two texts: the description of a task, and the scope of a
   * veto (the part of the motion that is objected to).
   */
  int TASK_OR_VETO_SCOPE_LENGTH_MAX = 200;

  /** The maximum length of a note or short reason, in characters. */
  int NOTE_LENGTH_MAX = 500;

  /** The maximum length of a dissenting opinion that accompanies a signature, in characters. */
  int DISSENT_LENGTH_MAX = 2000;

  /**
   * Proposes a statement of fact for all parties to sign.
   *
   * @param file the incident or case
   * @param refers the supporting statements
   */
  record Fact(StatementId file, String words, List<StatementId> refers)
      implements FileBody, MotionBody {
    public static final RecordCodec<Fact> CODEC =
        RecordCodec.of(
            key(1, "file", STATEMENT_ID, Fact::file),
            key(2, "words", nonBlankText(TEXT_LENGTH_MAX), Fact::words),
            key(3, "refers", REFERENCED_IDS, Fact::refers),
            Fact::new);

    public Fact {
      refers = List.copyOf(refers);
    }

    @Override
    public String summary(Summary formatter) {
      return "puts as a fact: “%s”".formatted(words);
    }
  }

  /**
   * Assigns a task with a deadline to a party.
   *
   * @param file the incident or case
   * @param party the party responsible for the task
   */
  record Due(StatementId file, String party, String words, long dueUs) implements FileBody {
    public static final RecordCodec<Due> CODEC =
        RecordCodec.of(
            key(1, "file", STATEMENT_ID, Due::file),
            key(2, "party", NAME, Due::party),
            key(3, "words", nonBlankText(TASK_OR_VETO_SCOPE_LENGTH_MAX), Due::words),
            key(4, "dueUs", TIME_US, Due::dueUs),
            Due::new);

    @Override
    public String summary(Summary formatter) {
      return "due of %s by %s: “%s”".formatted(party, UtcText.format(dueUs), words);
    }
  }

  /** Reports that the responsible party has completed a task. */
  record DueDone(StatementId due, String words) implements FileBody {
    public static final RecordCodec<DueDone> CODEC =
        RecordCodec.of(
            key(1, "due", STATEMENT_ID, DueDone::due),
            key(2, "words", text(NOTE_LENGTH_MAX), DueDone::words),
            DueDone::new);

    @Override
    public String summary(Summary formatter) {
      return "has done %s: “%s”".formatted(formatter.formatStatementId(due), words);
    }
  }

  /**
   * Signs another party's motion.
   *
   * @param dissent the signer's dissenting opinion; allowed only for findings and minutes
   * @param seat the signer's seat in the working group; required if the motion belongs to a working
   *     group case rather than an incident
   */
  record Agree(StatementId item, Optional<String> dissent, Optional<String> seat)
      implements FileBody {
    public static final RecordCodec<Agree> CODEC =
        RecordCodec.of(
            key(1, "statement", STATEMENT_ID, Agree::item),
            key(2, "dissent", nonBlankText(DISSENT_LENGTH_MAX).nullable(), Agree::dissent),
            key(3, "seat", NAME.nullable(), Agree::seat),
            Agree::new);

    @Override
    public String summary(Summary formatter) {
      return "signs %s%s"
          .formatted(
              formatter.formatStatementId(item),
              Summary.quoteIfPresent(", with dissent: ", dissent));
    }
  }

  /**
   * Vetoes another party's motion.
   *
   * @param scope free text that names the part of the motion to which the party objects
   */
  record Veto(StatementId item, String scope, String reason, Optional<String> seat)
      implements FileBody {
    public static final RecordCodec<Veto> CODEC =
        RecordCodec.of(
            key(1, "statement", STATEMENT_ID, Veto::item),
            key(2, "scope", nonBlankText(TASK_OR_VETO_SCOPE_LENGTH_MAX), Veto::scope),
            key(3, "reason", nonBlankText(TEXT_LENGTH_MAX), Veto::reason),
            key(4, "seat", NAME.nullable(), Veto::seat),
            Veto::new);

    @Override
    public String summary(Summary formatter) {
      return "vetoes %s, %s: “%s”".formatted(formatter.formatStatementId(item), scope, reason);
    }
  }

  /**
   * Retracts a claim or a motion that the same party made earlier. The retracted statement remains
   * in the record.
   */
  record Retract(StatementId item, String reason) implements FileBody {
    public static final RecordCodec<Retract> CODEC =
        RecordCodec.of(
            key(1, "own statement", STATEMENT_ID, Retract::item),
            key(2, "reason", nonBlankText(NOTE_LENGTH_MAX), Retract::reason),
            Retract::new);

    @Override
    public String summary(Summary formatter) {
      return "takes back %s: “%s”".formatted(formatter.formatStatementId(item), reason);
    }
  }

  /**
   * Declares that the party has nothing more to add to an incident or a case. When all parties have
   * done so, the incident or case is closed.
   *
   * @param file the id of the incident or case
   * @param words a note, which may be empty
   * @param seat the signer's seat in the working group; required when closing a working group case
   */
  record Close(StatementId file, String words, Optional<String> seat) implements FileBody {
    public static final RecordCodec<Close> CODEC =
        RecordCodec.of(
            key(1, "file", STATEMENT_ID, Close::file),
            key(2, "words", text(NOTE_LENGTH_MAX), Close::words),
            key(3, "seat", NAME.nullable(), Close::seat),
            Close::new);

    @Override
    public String summary(Summary formatter) {
      return "has nothing left to say in %s%s"
          .formatted(formatter.formatStatementId(file), Summary.formatNote(words));
    }
  }

  /**
   * Reopens an incident or a case that the party had closed.
   *
   * @param file the id of the incident or case
   * @param seat the signer's seat in the working group; required when reopening a working group
   *     case
   */
  record Reopen(StatementId file, String reason, Optional<String> seat) implements FileBody {
    public static final RecordCodec<Reopen> CODEC =
        RecordCodec.of(
            key(1, "file", STATEMENT_ID, Reopen::file),
            key(2, "reason", nonBlankText(NOTE_LENGTH_MAX), Reopen::reason),
            key(3, "seat", NAME.nullable(), Reopen::seat),
            Reopen::new);

    @Override
    public String summary(Summary formatter) {
      return "reopens %s: “%s”".formatted(formatter.formatStatementId(file), reason);
    }
  }
}
