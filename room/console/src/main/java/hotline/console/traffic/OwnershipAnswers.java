package hotline.console.traffic;

import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.MessagingViews.PartyAnswer;
import hotline.api.view.OwnershipQuestion;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState.AskedAircraft;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Connects this party's questions "Is this yours?", and their answers, with the aircraft. */
public final class OwnershipAnswers {
  private static final int CROSSINGS_SEARCHED = 100;

  /** An answer applies only to about the time of its question, because track IDs are reused. */
  private static final Duration VALIDITY = Duration.ofMinutes(30);

  private OwnershipAnswers() {}

  /** Remembers the aircraft of a drafted question. {@code about} is the key that the API takes. */
  public static void onDrafted(PageContext page, String about, String text) {
    Stream.concat(
            page.api().boundaries().crossings(CROSSINGS_SEARCHED).stream()
                .filter(each -> about.equals("crossing:" + each.number()))
                .map(each -> new AskedAircraft(each.track(), each.name())),
            TrafficText.tracksById(page).values().stream()
                .filter(each -> about.equals("track:" + each.id()))
                .map(each -> new AskedAircraft(each.id(), TrafficText.displayName(each))))
        .forEach(aircraft -> page.screenState().registerQuestion(text, aircraft));
  }

  /** Returns the aircraft about which a message of this party asks, if that is known. */
  public static Optional<AskedAircraft> aircraftOf(PageContext page, Message message) {
    return message.own() ? page.screenState().aircraftAskedAbout(message) : Optional.empty();
  }

  /** Returns the questions about a track, near the given time, that have their final answer. */
  public static List<Message> about(PageContext page, String track, Instant time) {
    return page.screenState().answeredMessages().stream()
        .filter(each -> each.delivery().answered() != null)
        .filter(
            each -> aircraftOf(page, each).filter(asked -> asked.track().equals(track)).isPresent())
        .filter(each ->
            OwnershipQuestion.timeOf(each)
                .filter(at -> Duration.between(at, time).abs().compareTo(VALIDITY) <= 0)
                .isPresent())
        .toList();
  }

  /** Returns whether a party has claimed the aircraft, or nobody is left to ask. */
  public static boolean isSettled(PageContext page, List<Message> questions) {
    List<PartyAnswer> answers =
        questions.stream().flatMap(each -> each.answers().stream()).toList();
    return answers.stream()
            .anyMatch(each -> each.word() == AnswerWord.AFFIRM || each.word() == AnswerWord.WILCO)
        || answers.stream().map(PartyAnswer::party).distinct().count()
            >= page.otherParties().size();
  }
}
