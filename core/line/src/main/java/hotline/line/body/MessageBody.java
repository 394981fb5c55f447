package hotline.line.body;

import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.line.base.Codecs.TIME_US;
import static hotline.line.base.Codecs.byNumericCode;
import static hotline.line.base.GeometryCodecs.BAND;
import static hotline.line.base.GeometryCodecs.POSITION;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.addedKey;
import static hotline.record.cbor.Key.key;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.line.base.Codecs;
import hotline.line.base.NoticeRef;
import hotline.line.base.UtcText;
import hotline.record.cbor.Choice;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Messages between posts, and the replies to them. */
public sealed interface MessageBody extends Body {
  /** The maximum length of the text of a message or an answer, in characters. */
  int TEXT_LENGTH_MAX = 1000;

  /** The maximum length of an officer's name or call sign, in characters. */
  int OFFICER_NAME_LENGTH_MAX = 40;

  /**
   * A message to other parties. Everything except the kind may be empty, as in a plain STOP.
   *
   * @param to the addressees, or empty for every post of every other party
   * @param language the language of the text, as a code of two or three letters
   * @param notices the notices that the message concerns, at most {@value #NOTICES_MAX}
   * @param passedUs if the message was first passed by voice or on paper and entered later, the
   *     time at which it was passed, according to the sender
   * @param again present if the message is a translation or a read-back
   */
  record Message(
      Kind kind,
      List<Address> to,
      Optional<Long> replyByUs,
      Optional<String> text,
      Optional<String> language,
      Optional<Position> position,
      Optional<HeightBand> band,
      List<NoticeRef> notices,
      Optional<Long> passedUs,
      Optional<Again> again)
      implements MessageBody {
    /** The maximum number of notices that a message refers to. */
    public static final int NOTICES_MAX = 16;

    /** The maximum number of addressees. */
    public static final int ADDRESSEES_MAX = 64;

    /** Checks that {@code kind} is one of the message kinds, such as STOP or TEXT. */
    public Message {
      if (!kind.isMessage()) {
        throw new IllegalArgumentException(kind.displayName() + " is not a kind of message");
      }
      to = List.copyOf(to);
      notices = List.copyOf(notices);
    }

    /**
     * Creates an ordinary message, which was not passed earlier by voice or on paper and is not a
     * translation or a read-back.
     */
    public Message(
        Kind kind,
        List<Address> to,
        Optional<Long> replyByUs,
        Optional<String> text,
        Optional<String> language,
        Optional<Position> position,
        Optional<HeightBand> band,
        List<NoticeRef> notices) {
      this(
          kind,
          to,
          replyByUs,
          text,
          language,
          position,
          band,
          notices,
          Optional.empty(),
          Optional.empty());
    }

    /**
     * Returns a message of the given kind that has no other content and is addressed to everyone.
     */
    public static Message withoutContent(Kind kind) {
      return new Message(
          kind,
          List.of(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of());
    }

    /**
     * Returns when the message was first issued, in µs since 1970 UTC. This is the time of signing,
     * unless the sender states that it passed the message earlier by voice or on paper.
     */
    public long firstIssuedAtUs(long signedUs) {
      return passedUs.map(passed -> Math.min(passed, signedUs)).orElse(signedUs);
    }

    /**
     * Returns the notes to display beside the message's text. There is a note if the message was
     * first passed by voice or on paper and entered later.
     */
    public List<Sentence> displayNotes(long signedUs) {
      List<Sentence> displayNotes = new ArrayList<>();
      passedUs.ifPresent(us ->
          displayNotes.add(
              Sentence.of(
                  "message.entered-later", UtcText.toInstant(us), UtcText.toInstant(signedUs))));
      return displayNotes;
    }

    /**
     * Returns true for a CONFLICT message, because the separation minima in the terms define what a
     * conflict is.
     */
    @Override
    public boolean requiresCurrentTerms() {
      return kind == Kind.CONFLICT;
    }

    /** Returns the codec for messages of the given kind. */
    public static RecordCodec<Message> codec(Kind kind) {
      return RecordCodec.of(
          key(1, "to", Address.CODEC.list(0, ADDRESSEES_MAX), Message::to),
          key(2, "replyByUs", TIME_US.nullable(), Message::replyByUs),
          key(3, "text", Codec.text(TEXT_LENGTH_MAX).nullable(), Message::text),
          key(4, "language", Codecs.LANGUAGE.nullable(), Message::language),
          key(5, "position", POSITION.nullable(), Message::position),
          key(6, "band", BAND.nullable(), Message::band),
          key(7, "notices", NoticeRef.CODEC.list(0, NOTICES_MAX), Message::notices),
          addedKey(8, "passedUs", TIME_US, Message::passedUs),
          addedKey(9, "again", Again.CODEC, Message::again),
          (to, replyByUs, text, language, position, band, notices, passedUs, again) ->
              new Message(
                  kind, to, replyByUs, text, language, position, band, notices, passedUs, again));
    }

    @Override
    public String summary(Summary formatter) {
      StringJoiner parts = new StringJoiner(" ").add(kind.displayName());
      if (!to.isEmpty()) {
        parts.add(
            to.stream()
                .map(each -> each.party() + each.post().map(post -> "/" + post).orElse(""))
                .collect(Collectors.joining(", ", "to ", "")));
      }
      position.ifPresent(place -> parts.add("at " + Summary.formatPosition(place)));
      band.ifPresent(heights -> parts.add(Summary.formatBand(heights)));
      notices.forEach(notice -> parts.add("about notice " + Summary.formatNotice(notice.entity())));
      return parts + Summary.quoteIfPresent(" ", text);
    }
  }

  /** Marks a message as a translation of another message, or as a read-back of a notice. */
  sealed interface Again {
    /** An interpreter's translation of another message into the language of this one. */
    record Translation(StatementId of) implements Again {}

    /**
     * A read-back of the referenced notice, with the position and heights as the sender understood
     * them.
     */
    record ReadBack() implements Again {}

    /**
     * Encodes a translation marker as {@code [0, message id]} and a read-back marker as {@code
     * [1]}.
     */
    Codec<Again> CODEC =
        Codec.oneOf(
            List.of(
                new Choice<>(
                    0,
                    Translation.class,
                    RecordCodec.of(
                        key(1, "message", STATEMENT_ID, Translation::of), Translation::new)),
                new Choice<>(1, ReadBack.class, RecordCodec.of(ReadBack::new))));
  }

  /** A receipt or an answer from an addressed party. */
  sealed interface Reply extends MessageBody {
    /** Returns the id of the message that this replies to. */
    StatementId message();
  }

  /** Confirms that a node of the addressed party has stored the message durably. */
  record Delivered(StatementId message) implements Reply {
    public static final RecordCodec<Delivered> CODEC =
        RecordCodec.of(key(1, "message", STATEMENT_ID, Delivered::message), Delivered::new);

    @Override
    public String summary(Summary formatter) {
      return "has %s".formatted(formatter.formatStatementId(message));
    }
  }

  /** Confirms that the message is displayed on a screen at a post. */
  record Displayed(StatementId message, String post) implements Reply {
    public static final RecordCodec<Displayed> CODEC =
        RecordCodec.of(
            key(1, "message", STATEMENT_ID, Displayed::message),
            key(2, "post", NAME, Displayed::post),
            Displayed::new);

    @Override
    public String summary(Summary formatter) {
      return "shows %s at %s".formatted(formatter.formatStatementId(message), post);
    }
  }

  /**
   * Confirms that an officer at a post has acknowledged the message. This does not imply agreement.
   */
  record Accepted(StatementId message, String post, String officer) implements Reply {
    public static final RecordCodec<Accepted> CODEC =
        RecordCodec.of(
            key(1, "message", STATEMENT_ID, Accepted::message),
            key(2, "post", NAME, Accepted::post),
            key(3, "officer", text(OFFICER_NAME_LENGTH_MAX), Accepted::officer),
            Accepted::new);

    @Override
    public String summary(Summary formatter) {
      return "%s (%s) has accepted %s"
          .formatted(officer, post, formatter.formatStatementId(message));
    }
  }

  /**
   * An answer to a message, such as WILCO or UNABLE.
   *
   * @param notice the new version of a notice, if the party complies with the message by changing a
   *     flight
   */
  record Answer(StatementId message, Word word, Optional<String> text, Optional<NoticeRef> notice)
      implements Reply {
    public static final RecordCodec<Answer> CODEC =
        RecordCodec.of(
            key(1, "message", STATEMENT_ID, Answer::message),
            key(2, "word", byNumericCode(Word.values()), Answer::word),
            key(3, "text", Codec.text(TEXT_LENGTH_MAX).nullable(), Answer::text),
            key(4, "notice", NoticeRef.CODEC.nullable(), Answer::notice),
            Answer::new);

    @Override
    public String summary(Summary formatter) {
      return "answers %s: %s%s"
          .formatted(
              formatter.formatStatementId(message), word, Summary.quoteIfPresent(", ", text));
    }
  }
}
