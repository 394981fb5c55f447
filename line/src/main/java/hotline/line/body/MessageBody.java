package hotline.line.body;

import static hotline.line.base.Codecs.STATEMENT;
import static hotline.line.base.Codecs.TIME_US;
import static hotline.line.base.Codecs.coded;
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
  /** The most characters of a text. */
  int TEXT_MAX = 1000;

  /** The most characters of an officer's name or sign. */
  int OFFICER_MAX = 40;

  /**
   * A message. A STOP needs nothing but its kind.
   *
   * @param to empty: every post of every other party
   * @param language of the text, as two or three letters
   * @param notices that it is about, at most {@value #NOTICES_MAX}
   * @param passedUs when it was really said, by voice or on paper, if it is entered later; the
   *     sender claims it, and nothing proves it
   * @param again present if the message repeats earlier information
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
    /** The most notices that one message names. */
    public static final int NOTICES_MAX = 16;

    /** The most addressees. */
    public static final int TO_MAX = 64;

    /** Refuses a kind that is no message. */
    public Message {
      if (!kind.isMessage()) {
        throw new IllegalArgumentException(kind.word() + " is no message");
      }
      to = List.copyOf(to);
      notices = List.copyOf(notices);
    }

    /** A message that is said now. */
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

    /** A message of this kind that says nothing else, to everyone. */
    public static Message bare(Kind kind) {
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

    /** When it was said, in µs: when it was passed, if that was before {@code signedUs}. */
    public long saidUs(long signedUs) {
      return passedUs.map(passed -> Math.min(passed, signedUs)).orElse(signedUs);
    }

    /** The fields that every page and list shows as a sentence beside the text. */
    public List<Sentence> notes(long signedUs) {
      List<Sentence> notes = new ArrayList<>();
      passedUs.ifPresent(us ->
          notes.add(
              Sentence.of(
                  "message.entered-later", UtcText.instant(us), UtcText.instant(signedUs))));
      return notes;
    }

    /** A conflict is about notices as the terms have them. */
    @Override
    public boolean needsTerms() {
      return kind == Kind.CONFLICT;
    }

    /** The content of a message of this kind. */
    public static RecordCodec<Message> codec(Kind kind) {
      return RecordCodec.of(
          key(1, "to", Address.CODEC.list(0, TO_MAX), Message::to),
          key(2, "replyByUs", TIME_US.nullable(), Message::replyByUs),
          key(3, "text", Codec.text(TEXT_MAX).nullable(), Message::text),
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
    public String summary(Summary names) {
      StringJoiner parts = new StringJoiner(" ").add(kind.word());
      if (!to.isEmpty()) {
        parts.add(
            to.stream()
                .map(each -> each.party() + each.post().map(post -> "/" + post).orElse(""))
                .collect(Collectors.joining(", ", "to ", "")));
      }
      position.ifPresent(place -> parts.add("at " + Summary.place(place)));
      band.ifPresent(heights -> parts.add(Summary.band(heights)));
      notices.forEach(notice -> parts.add("about notice " + Summary.notice(notice.entity())));
      return parts + Summary.quote(" ", text);
    }
  }

  /** Marks a message that repeats earlier information. */
  sealed interface Again {
    /** The words of another message, in the language of this one: an interpreter stands by them. */
    record Translation(StatementId of) implements Again {}

    /** The notice that it names, at the position and heights at which the speaker has it. */
    record ReadBack() implements Again {}

    /** {@code [0, message id]} or {@code [1]}. */
    Codec<Again> CODEC =
        Codec.oneOf(
            List.of(
                new Choice<>(
                    0,
                    Translation.class,
                    RecordCodec.of(
                        key(1, "message", STATEMENT, Translation::of), Translation::new)),
                new Choice<>(1, ReadBack.class, RecordCodec.of(ReadBack::new))));
  }

  /** A receipt or an answer from an addressed party. */
  sealed interface Reply extends MessageBody {
    /** The message. */
    StatementId message();
  }

  /** The message is safe on a node of the addressed party. */
  record Delivered(StatementId message) implements Reply {
    public static final RecordCodec<Delivered> CODEC =
        RecordCodec.of(key(1, "message", STATEMENT, Delivered::message), Delivered::new);

    @Override
    public String summary(Summary names) {
      return "has %s".formatted(names.id(message));
    }
  }

  /** The message is on a screen at a post. */
  record Displayed(StatementId message, String post) implements Reply {
    public static final RecordCodec<Displayed> CODEC =
        RecordCodec.of(
            key(1, "message", STATEMENT, Displayed::message),
            key(2, "post", NAME, Displayed::post),
            Displayed::new);

    @Override
    public String summary(Summary names) {
      return "shows %s at %s".formatted(names.id(message), post);
    }
  }

  /** A person at a post has it: heard, not agreed. */
  record Accepted(StatementId message, String post, String officer) implements Reply {
    public static final RecordCodec<Accepted> CODEC =
        RecordCodec.of(
            key(1, "message", STATEMENT, Accepted::message),
            key(2, "post", NAME, Accepted::post),
            key(3, "officer", text(OFFICER_MAX), Accepted::officer),
            Accepted::new);

    @Override
    public String summary(Summary names) {
      return "%s (%s) has accepted %s".formatted(officer, post, names.id(message));
    }
  }

  /**
   * An answer.
   *
   * @param notice the amended notice by which the party complies
   */
  record Answer(StatementId message, Word word, Optional<String> text, Optional<NoticeRef> notice)
      implements Reply {
    public static final RecordCodec<Answer> CODEC =
        RecordCodec.of(
            key(1, "message", STATEMENT, Answer::message),
            key(2, "word", coded(Word.values()), Answer::word),
            key(3, "text", Codec.text(TEXT_MAX).nullable(), Answer::text),
            key(4, "notice", NoticeRef.CODEC.nullable(), Answer::notice),
            Answer::new);

    @Override
    public String summary(Summary names) {
      return "answers %s: %s%s".formatted(names.id(message), word, Summary.quote(", ", text));
    }
  }
}
