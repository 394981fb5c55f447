package hotline.alarms;

import hotline.api.query.TodoItem;
import hotline.api.view.traffic.TrafficViews.ContactLoss;
import hotline.text.Sentence;
import java.time.Instant;

/** Provides what the items of all alerts that ended with a loss of contact have in common. */
final class ContactLossItems {
  private ContactLossItems() {}

  /** Returns the title, which names the lost aircraft and the two subjects of the alert. */
  static Sentence title(ContactLoss loss, Object first, Object second) {
    return Sentence.of("todo.contact-lost", names(loss), first, second);
  }

  static TitleNames.Identifier names(ContactLoss loss) {
    return new TitleNames.Identifier(String.join(", ", loss.aircraft().stream().limit(3).toList()));
  }

  /** Gives an item the outage as its cause. Its start is the time at which it begins to sound. */
  static TodoItem withOutage(TodoItem item, ContactLoss loss) {
    return item.withCause(causeOf(loss.source(), loss.since())).withRaised(null);
  }

  /** Identifies an outage of a feed, or of the positions that a party reports. */
  static String causeOf(String source, Instant since) {
    return "outage-" + source + "-" + since.getEpochSecond();
  }
}
