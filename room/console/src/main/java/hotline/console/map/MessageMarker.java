package hotline.console.map;

import static hotline.console.map.MapData.displayText;

import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.TermsViews;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.console.present.LevelText;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message on the map and on the time bar.
 *
 * @param stop whether it is a STOP or a DISTRESS, which alone are drawn in red
 * @param at when it was signed
 * @param position the latitude and longitude in its position field; empty if it has none
 * @param mentioned the positions in its text
 * @param flights the selection keys of the flights to which it refers
 */
record MessageMarker(
    String key,
    String name,
    String words,
    String levels,
    boolean stop,
    long at,
    List<Long> position,
    List<MentionedPositions.Mention> mentioned,
    List<String> flights,
    String address) {
  private static final String KEY_PREFIX = "message:";
  private static final int MARKERS_MAX = 20;
  private static final int REPLAYED_MESSAGES_MAX = 200;

  /** A replay does not know which messages were open, so it shows those of this period. */
  private static final Duration REPLAYED_PERIOD = Duration.ofMinutes(10);

  /** Returns the newest open alarms and questions about a position, and the selected message. */
  static List<MessageMarker> listFor(PageContext page) {
    Stream<Message> newest =
        openMessages(page)
            .filter(message -> message.kind().raisesAlarm() || message.place() != null)
            .filter(message -> message.understood().lifts() == null)
            .filter(message -> !isSettled(message))
            .filter(message -> message.understood().keepOut() == null)
            .filter(message -> !message.understood().isCallSignal())
            .sorted(
                Comparator.comparing((Message message) -> message.kind().isInEffectUntilLifted())
                    .thenComparing(Message::signed)
                    .reversed())
            .limit(MARKERS_MAX);
    return Stream.concat(selectedMessage(page).stream(), newest)
        .map(message -> of(page, message))
        .distinct()
        .toList();
  }

  /**
   * Returns whether a WARNING or a question has been answered without a refusal. Its sender's list
   * still shows the answer, but its positions are out of date.
   */
  private static boolean isSettled(Message message) {
    return !message.kind().isInEffectUntilLifted()
        && message.delivery().answered() != null
        && message.answers().stream().noneMatch(answer -> answer.word().isNegative());
  }

  private static Stream<Message> openMessages(PageContext page) {
    return page.isReplay()
        ? page.view().messages().messages(REPLAYED_MESSAGES_MAX).stream()
            .filter(message -> message.signed().isAfter(page.now().minus(REPLAYED_PERIOD)))
        : page.api().messages().openMessages().stream();
  }

  private static Optional<Message> selectedMessage(PageContext page) {
    return Optional.of(page.request().queryParameter("select"))
        .filter(key -> key.matches(KEY_PREFIX + "[0-9a-f]{64}"))
        .flatMap(key -> page.view().messages().message(key.substring(KEY_PREFIX.length())));
  }

  static MessageMarker of(PageContext page, Message message) {
    List<FlightViews.Place> references = page.fromCurrentTerms(TermsViews.Terms::points);
    FlightViews.Place place = message.place();
    FlightViews.Band band = message.band();
    // The points of a keep-out are drawn as its area, not as reported aircraft.
    String text = message.understood().keepOut() == null ? message.text() : null;
    Sentence kind =
        message.understood().keepOut() == null
            ? Sentence.displayNameOf("message.kind", message.kind())
            : Sentence.of("keep-out.name");
    return new MessageMarker(
        KEY_PREFIX + message.id(),
        displayText(Sentence.of("message.from", kind, Format.party(message.from()))),
        place == null ? "" : displayText(place.text()),
        band == null ? "" : displayText(LevelText.flyable(page, band, place)),
        message.kind().isInEffectUntilLifted(),
        message.signed().toEpochMilli(),
        MapData.toLatLng(place),
        text == null ? List.of() : MentionedPositions.findIn(text, references),
        message.notices().stream().map(FlightShape::selectionKey).toList(),
        page.messageUrl(message.id()));
  }
}
