package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.TrafficViews.ContactLoss;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Provides what the items of all dangers have in common, above all after a loss of contact. */
final class ContactLossItems {
  private static final int NAMES_MAX = 8;

  private ContactLossItems() {}

  /** Returns the title, which names the lost aircraft and the two subjects of the alert. */
  static Sentence title(ContactLoss loss, Object first, Object second) {
    return Sentence.of("todo.contact-lost", names(loss), first, second);
  }

  static TitleNames.Identifier names(ContactLoss loss) {
    return new TitleNames.Identifier(
        String.join(", ", loss.aircraft().stream().limit(3).map(TitleNames::flightCode).toList()));
  }

  static TitleNames.Identifier names(List<String> all) {
    return new TitleNames.Identifier(
        String.join(", ", all.stream().limit(NAMES_MAX).toList())
            + (all.size() > NAMES_MAX ? ", …" : ""));
  }

  /**
   * Gives a danger's item the key of its revision, and the loss, outage or flood whose sound it
   * shares. A flood ranks below every other alert.
   */
  static TodoItem complete(
      TodoItem item, @Nullable DangerOccurrence occurrence, @Nullable ContactLoss loss) {
    TodoItem next = occurrence == null ? item : item.withKey(occurrence.key());
    if (occurrence != null && !occurrence.sounds()) {
      return next.withState(TodoItem.State.QUIET)
          .withRank(TodoItem.Rank.STANDING)
          .withSeverity(Severity.MINOR);
    }
    if (loss != null) {
      String ofAircraft = occurrence == null ? null : occurrence.lossCause();
      next =
          next.withCause(
                  Objects.requireNonNullElse(ofAircraft, causeOf(loss.source(), loss.since())))
              .withRaised(null);
    }
    if (occurrence != null && occurrence.delayed() != null) {
      next = announce(next, occurrence.delayed());
    }
    return occurrence == null || occurrence.flood() == null || !next.sounds()
        ? next
        : next.withCause(occurrence.flood())
            .withRank(TodoItem.Rank.DUE)
            .withSeverity(Severity.MAJOR);
  }

  /** Returns whether an alert has an item. A silent one leaves the list when it ends. */
  static boolean isListed(
      AlertState state, @Nullable DangerOccurrence occurrence, @Nullable ContactLoss loss) {
    return state != AlertState.PAST || loss != null || occurrence == null || occurrence.sounds();
  }

  /** Makes an item sound for what passed while its sound was delayed, and names those aircraft. */
  private static TodoItem announce(TodoItem item, List<String> departed) {
    TodoItem sounding = item.withState(TodoItem.State.UNACCEPTED).withRaised(null);
    if (departed.isEmpty()) {
      return sounding;
    }
    return sounding.withTitle(Sentence.of("todo.delayed", item.title(), names(departed)));
  }

  /** Identifies an outage of a feed, or of the positions that a party reports. */
  static String causeOf(String source, Instant since) {
    return "outage-" + source + "-" + since.getEpochSecond();
  }
}
