package hotline.api.request;

import hotline.api.request.InForm.Quantity;
import hotline.api.request.MessageField.Offered;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests that send, acknowledge, answer or lift messages. Requests about urgent messages work
 * even while the node's record is unavailable.
 */
public sealed interface MessageRequest extends Request {
  /**
   * Sends a message. For a STOP, only {@code kind} is required.
   *
   * @param passed for a message that was first passed by voice or on paper and is being entered
   *     afterwards, the UTC time at which it was passed; null for a new message. A time without a
   *     date means its most recent occurrence.
   * @param translates if this message is an interpreter's translation, the id of the original
   *     message; otherwise null
   * @param readsBack whether this message repeats the position and heights of a notice, so that its
   *     owner can confirm them; {@code notices} must then name only that notice
   */
  @Operation(path = "/messages", summary = "Send a message", right = Right.SPEAK)
  record Send(
      MessageKind kind,
      List<String> to,
      @Nullable String text,
      @Offered(label = "CODE", help = "The language of the text, such as en, ru or ar.", max = 8)
          @Nullable String language,
      @InForm(as = Quantity.PLACE) @Nullable String position,
      @InForm(as = Quantity.FLOOR) @Nullable String floor,
      @Nullable String ceiling,
      List<String> notices,
      @InForm(max = 999_999, code = "reply-malformed") @Nullable Long replyWithinSeconds,
      @Offered(
              label = "TIME",
              help = "For a message entered later, when it was passed by voice or on paper.")
          @InForm(as = Quantity.PAST_TIME)
          @Nullable String passed,
      @Nullable String translates,
      @Nullable Boolean readsBack)
      implements MessageRequest {
    /**
     * Creates the request for an ordinary new message. It is not a translation, a read-back, or a
     * late entry of a message that was passed by voice or on paper.
     */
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

    /**
     * Returns the request for a message that contains only text, and is addressed to all posts of
     * all other parties.
     */
    public static Send toAll(MessageKind kind, @Nullable String text, @Nullable String language) {
      return new Send(kind, List.of(), text, language, null, null, null, List.of(), null);
    }

    /**
     * Returns the request that sends an interpreter's translation of a message into the given
     * language.
     */
    public static Send translation(String messageId, @Nullable String text, String language) {
      return new Send(
          MessageKind.TEXT,
          List.of(),
          text,
          language,
          null,
          null,
          null,
          List.of(),
          null,
          null,
          messageId,
          false);
    }

    /**
     * Returns the request for a read-back. This QUERY message repeats the position and heights of
     * another party's notice, and asks that party to confirm them.
     */
    public static Send readBack(
        String notice,
        @Nullable String position,
        @Nullable String floor,
        @Nullable String ceiling) {
      String question = "We read your notice back as we have it. Is this right?";
      List<String> notices = List.of(notice);
      return new Send(
          MessageKind.QUERY,
          List.of(),
          question,
          "en",
          position,
          floor,
          ceiling,
          notices,
          null,
          null,
          null,
          true);
    }
  }

  /** Sends a STOP immediately. All fields of the request are optional. */
  @Operation(
      path = "/stop",
      summary = "Send a STOP immediately; the body may be empty",
      right = Right.URGENT)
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
    /** Returns the equivalent {@link Send} request. */
    public Send toSendRequest() {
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

  /**
   * Sends the details of this party's STOP or DISTRESS to the same addressees, as another message
   * of that kind. The details never narrow the original, and are lifted together with it.
   */
  @Operation(
      path = "/messages/{message}/details",
      summary = "Add details to one of this party's STOP or DISTRESS messages",
      right = Right.URGENT)
  record AddDetails(
      String message,
      @Nullable String text,
      @InForm(as = Quantity.PLACE) @Nullable String position,
      @InForm(as = Quantity.FLOOR) @Nullable String floor,
      @Nullable String ceiling)
      implements MessageRequest {}

  /**
   * Lifts a STOP or DISTRESS that this party has sent, together with its details or, for a
   * keep-out, with all its versions.
   */
  @Operation(
      path = "/messages/{message}/lift",
      summary = "Lift one of this party's STOP or DISTRESS messages",
      right = Right.RESPOND)
  record Lift(String message) implements MessageRequest {}

  @Operation(
      path = "/messages/{message}/displayed",
      summary = "Report that a message is displayed at a post",
      right = Right.URGENT)
  record Displayed(String message, String post) implements MessageRequest {}

  @Operation(
      path = "/messages/{message}/accept",
      summary =
          "Acknowledge a message; this confirms that an officer has seen it, and does not imply"
              + " agreement",
      right = Right.URGENT)
  record Accept(String message, String post, @Acting String officer) implements MessageRequest {}

  /**
   * Acknowledges a flood, which is a large group of similar messages that is displayed as one row.
   *
   * @param flood the key of the flood
   * @param through the marker of the last message that the displayed row included; messages that
   *     arrived later are not acknowledged
   */
  @Operation(
      path = "/floods/{flood}/accept",
      summary = "Acknowledge the messages counted in a flood's row; this does not imply agreement",
      right = Right.URGENT)
  record AcceptFlood(String flood, long through, String post, @Acting String officer)
      implements MessageRequest {}

  /**
   * Answers a message with a standard CPDLC response, such as WILCO or UNABLE.
   *
   * @param version when answering a CONFLICT, the expected version of this party's notice. The
   *     answer is refused if the notice has a newer version. Null skips this check.
   */
  @Operation(
      path = "/messages/{message}/answer",
      summary = "Answer a message with a CPDLC word",
      right = Right.SPEAK)
  record Answer(String message, AnswerWord word, @Nullable String text, @Nullable Integer version)
      implements MessageRequest {
    /** Creates an answer that does not check the notice's version. */
    public Answer(String message, AnswerWord word, @Nullable String text) {
      this(message, word, text, null);
    }
  }
}
