package hotline.line.body;

import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.line.base.Codecs.byNumericCode;
import static hotline.line.base.Codecs.nonBlankText;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.small;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.key;

import hotline.line.base.Coded;
import hotline.line.base.NoticeRef;
import hotline.record.cbor.Choice;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/** Statements about third parties. */
public sealed interface ThirdPartyBody extends Body {
  /**
   * The maximum length, in characters, of the note with which a party explains whether it can reach
   * a third party.
   */
  int TEXT_LENGTH_MAX = 500;

  /** States whether the signing party can reach a third party. */
  record Reach(String thirdParty, boolean can, String words) implements ThirdPartyBody {
    public static final RecordCodec<Reach> CODEC =
        RecordCodec.of(
            key(1, "third party", NAME, Reach::thirdParty),
            key(2, "reach", small(0, 1).as(can -> can == 1, can -> can ? 1 : 0), Reach::can),
            key(3, "words", text(TEXT_LENGTH_MAX), Reach::words),
            Reach::new);
  }

  /** The message or notice that a party relays. */
  sealed interface What {
    /** Identifies a message that is relayed to a third party or unit. */
    record Message(StatementId id) implements What {}

    /** Identifies a notice that is relayed to a third party or unit. */
    record Declared(NoticeRef notice) implements What {}

    /**
     * Encodes the relayed message or notice as {@code [0, message id]} or {@code [1, entity,
     * version]}.
     */
    Codec<What> CODEC =
        Codec.oneOf(
            List.of(
                new Choice<>(
                    0,
                    Message.class,
                    RecordCodec.of(key(1, "message", STATEMENT_ID, Message::id), Message::new)),
                new Choice<>(
                    1,
                    Declared.class,
                    NoticeRef.singleReferenceCodec(Declared::notice, Declared::new))));
  }

  /** The third party or unit to which a message or notice is relayed. */
  sealed interface To {
    /** The maximum length of a unit's name, in characters. */
    int UNIT_NAME_LENGTH_MAX = 64;

    /** A third party that is named in the terms. */
    record ThirdParty(String name) implements To {}

    /**
     * A military or other unit of the signing party itself, identified by a name that the party
     * chooses.
     */
    record Unit(String name) implements To {}

    /** Encodes the recipient as {@code [0, third party]} or {@code [1, unit]}. */
    Codec<To> CODEC =
        Codec.oneOf(
            List.of(
                new Choice<>(
                    0,
                    ThirdParty.class,
                    RecordCodec.of(key(1, "third party", NAME, ThirdParty::name), ThirdParty::new)),
                new Choice<>(
                    1,
                    Unit.class,
                    RecordCodec.of(
                        key(1, "unit", nonBlankText(UNIT_NAME_LENGTH_MAX), Unit::name),
                        Unit::new))));
  }

  /** The result of an attempt to relay a message or notice. */
  enum Step implements Coded {
    HANDED_ON(0),
    /** The recipient has confirmed receipt of the relayed message or notice. */
    CONFIRMED(1),
    COULD_NOT(2);

    private final int code;

    Step(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  /** Records the relaying of a message or a notice to a third party or unit. */
  record Relay(What what, To to, Step step, Optional<String> words) implements ThirdPartyBody {
    /**
     * The maximum length, in characters, of the note that accompanies a relayed message or notice.
     */
    public static final int NOTE_LENGTH_MAX = 200;

    public static final RecordCodec<Relay> CODEC =
        RecordCodec.of(
            key(1, "what", What.CODEC, Relay::what),
            key(2, "to", To.CODEC, Relay::to),
            key(3, "step", byNumericCode(Step.values()), Relay::step),
            key(4, "words", text(NOTE_LENGTH_MAX).nullable(), Relay::words),
            Relay::new);
  }
}
