package hotline.node.api;

import hotline.node.api.InForm.Quantity;
import hotline.node.api.MessageField.Offered;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests on messages. For urgent ones they work also while the node is without its record. */
public sealed interface MessageRequest extends Request {
  /**
   * A message; STOP needs nothing but its kind.
   *
   * @param passed when it was really said, by voice or on paper, if it is entered later: a time in
   *     UTC as typed, the clock alone the last such; null: it is said now
   * @param translates the message whose words it says in its own language, as an interpreter stands
   *     by them; null: none
   * @param readsBack whether it reads back the one notice that it names, at its position and
   *     heights: "is that right?"
   */
  @Operation(path = "/messages", does = "Send a message", right = Right.SPEAK)
  record Send(
      MessageKind kind,
      List<String> to,
      @Nullable String text,
      @Offered(label = "CODE", help = "Of the text: en, ru, ar …", max = 8)
          @Nullable String language,
      @InForm(as = Quantity.PLACE) @Nullable String position,
      @InForm(as = Quantity.FLOOR) @Nullable String floor,
      @Nullable String ceiling,
      List<String> notices,
      @InForm(max = 999_999, code = "reply-malformed") @Nullable Long replyWithinSeconds,
      @Offered(label = "TIME", help = "Entered later: when it was said, by voice or on paper.")
          @InForm(as = Quantity.PAST_TIME)
          @Nullable String passed,
      @Nullable String translates,
      boolean readsBack)
      implements MessageRequest {
    /** Something new, said now. */
    public Send(
        MessageKind kind,
        List<String> to,
        @Nullable String text,
        @Nullable String language,
        @Nullable String position,
        @Nullable String floor,
        @Nullable String ceiling,
        List<String> notices,
        @Nullable Long replyWithinSeconds) {
      this(
          kind,
          to,
          text,
          language,
          position,
          floor,
          ceiling,
          notices,
          replyWithinSeconds,
          null,
          null,
          false);
    }

    /** To every post of every other party, with nothing but a text. */
    public static Send toAll(MessageKind kind, @Nullable String text, @Nullable String language) {
      return new Send(kind, List.of(), text, language, null, null, null, List.of(), null);
    }

    /** The words of another message in this language, as an interpreter stands by them. */
    public static Send translation(String of, @Nullable String words, String language) {
      return new Send(
          MessageKind.TEXT,
          List.of(),
          words,
          language,
          null,
          null,
          null,
          List.of(),
          null,
          null,
          of,
          false);
    }

    /** "Is that right?": another party's notice at the place and heights at which we have it. */
    public static Send readBack(
        String notice,
        @Nullable String position,
        @Nullable String floor,
        @Nullable String ceiling) {
      String asks = "We read your notice back as we have it. Is this right?";
      List<String> named = List.of(notice);
      return new Send(
          MessageKind.QUERY,
          List.of(),
          asks,
          "en",
          position,
          floor,
          ceiling,
          named,
          null,
          null,
          null,
          true);
    }
  }

  /** STOP, now; nothing has to be given. */
  @Operation(path = "/stop", does = "STOP, now; the body may be empty", right = Right.URGENT)
  record Stop(
      @Nullable List<String> to,
      @Nullable String text,
      @Nullable String language,
      @Nullable String position,
      @Nullable String floor,
      @Nullable String ceiling,
      @Nullable List<String> notices,
      @Nullable Long replyWithinSeconds)
      implements MessageRequest {
    /** The same as any message. */
    public Send message() {
      return new Send(
          MessageKind.STOP,
          to == null ? List.of() : to,
          text,
          language,
          position,
          floor,
          ceiling,
          notices == null ? List.of() : notices,
          replyWithinSeconds);
    }
  }

  /** Lifts a STOP or DISTRESS of this party; it stands until then. */
  @Operation(
      path = "/messages/{message}/lift",
      does = "Lift a STOP or DISTRESS of this party",
      right = Right.SPEAK)
  record Lift(String message) implements MessageRequest {}

  @Operation(
      path = "/messages/{message}/displayed",
      does = "Say that a message stands on the screen of a post",
      right = Right.URGENT)
  record Displayed(String message, String post) implements MessageRequest {}

  @Operation(
      path = "/messages/{message}/accept",
      does = "A person on watch accepts a message: heard, not agreed",
      right = Right.URGENT)
  record Accept(String message, String post, @Acting String officer) implements MessageRequest {}

  /**
   * Acknowledges the messages of a flood.
   *
   * @param through the value of the row that the officer saw; later messages are not acknowledged
   */
  @Operation(
      path = "/floods/{flood}/accept",
      does = "Acknowledge the messages that a flood's row counted: heard, not agreed",
      right = Right.URGENT)
  record AcceptFlood(String flood, long through, String post, @Acting String officer)
      implements MessageRequest {}

  /**
   * An answer with one of the CPDLC words.
   *
   * @param version of this party's notice in a CONFLICT; refused if there is a newer one. Null: any
   */
  @Operation(
      path = "/messages/{message}/answer",
      does = "Answer a message with a CPDLC word",
      right = Right.SPEAK)
  record Answer(String message, AnswerWord word, @Nullable String text, @Nullable Integer version)
      implements MessageRequest {
    /** Without a check of the notice's version. */
    public Answer(String message, AnswerWord word, @Nullable String text) {
      this(message, word, text, null);
    }
  }
}
