package hotline.api.request;

import hotline.api.RefusedException;
import hotline.api.view.AnswerWord;
import hotline.api.view.DisputeGround;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.casefile.AssessmentWord;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Parses the enum values of requests, ignoring case and treating {@code -} as {@code _}. */
public final class RequestEnumParser {
  /**
   * The enum constants that may appear in the results of queries, but are not valid in requests.
   */
  private static final Set<Enum<?>> VIEW_ONLY_CONSTANTS =
      Set.of(
          PartyState.UNKNOWN,
          NoticeStatus.ACCEPTED,
          AnswerWord.ACCEPT,
          AnswerWord.REFUSE,
          AssessmentWord.NONE);

  private static final Map<Class<?>, String> REFUSAL_CODE_BY_TYPE =
      Map.of(
          PartyState.class,
          "unknown-state",
          NoticeStatus.class,
          "unknown-state",
          DisputeGround.class,
          "unknown-ground",
          MessageKind.class,
          "unknown-kind");

  private RequestEnumParser() {}

  /** Returns the constants of an enum that are valid in a request. */
  public static <E> List<E> validConstants(Class<E> type) {
    return Stream.of(type.getEnumConstants())
        .filter(each -> !VIEW_ONLY_CONSTANTS.contains((Enum<?>) each))
        .toList();
  }

  /**
   * Parses an enum value.
   *
   * @throws RefusedException if the text is not a valid value; the message lists the valid ones
   */
  public static <E> E parse(Class<E> type, String typed) {
    String name = typed.strip().replace('-', '_');
    for (E each : validConstants(type)) {
      if (((Enum<?>) each).name().equalsIgnoreCase(name)) {
        return each;
      }
    }
    throw new RefusedException(
        REFUSAL_CODE_BY_TYPE.getOrDefault(type, "unknown-word"),
        Sentence.of(
            "reply.unknown-word",
            typed,
            validConstants(type).stream().map(String::valueOf).toList()));
  }
}
