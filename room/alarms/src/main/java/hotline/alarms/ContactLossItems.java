package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.TrafficViews.ContactLoss;
import hotline.text.Sentence;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Provides what the items of all dangers have in common, above all after a loss of contact. */
final class ContactLossItems {
  private ContactLossItems() {}

  /** Returns the title, which names the lost aircraft and the two subjects of the alert. */
  static Sentence title(ContactLoss loss, Object first, Object second) {
    return Sentence.of("todo.contact-lost", names(loss), first, second);
  }

  static TitleNames.Identifier names(ContactLoss loss) {
    return new TitleNames.Identifier(
        String.join(", ", loss.aircraft().stream().limit(3).map(TitleNames::flightCode).toList()));
  }

  /**
   * Gives a danger's item the key of its revision, and the outage or flood whose sound it shares. A
   * flood ranks below every other alert.
   */
  static TodoItem complete(
      TodoItem item, @Nullable DangerOccurrence occurrence, @Nullable ContactLoss loss) {
    TodoItem next = occurrence == null ? item : item.withKey(occurrence.key());
    if (loss != null) {
      next = next.withCause(causeOf(loss.source(), loss.since())).withRaised(null);
    }
    return occurrence == null || occurrence.flood() == null || !next.sounds()
        ? next
        : next.withCause(occurrence.flood())
            .withRank(TodoItem.Rank.DUE)
            .withSeverity(Severity.MAJOR);
  }

  /** Identifies an outage of a feed, or of the positions that a party reports. */
  static String causeOf(String source, Instant since) {
    return "outage-" + source + "-" + since.getEpochSecond();
  }
}
