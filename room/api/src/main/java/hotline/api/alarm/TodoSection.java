package hotline.api.alarm;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** The sections of the to-do list, in order. The first contains cards, and the others rows. */
public enum TodoSection {
  /** Items that need a person now. */
  ACT_NOW,
  /** Take-offs that are due, and conflicts that have to be decided, within 15 minutes. */
  NEXT,

  /** Conflicts for which the officers have agreed how the flights pass. */
  ARRANGED,
  /** Casework that awaits this party's signature, vote or answer. */
  AWAITING_ANSWER,
  /** Conditions that an officer knows of and that persist, such as a suspension. */
  ONGOING,
  /** Items for which another party has to act. */
  WAITING,
  /** Items that can wait. */
  LATER,
  /** Recent events that need no action, such as an answer or the end of a call. */
  INFORMATION;

  /** How far ahead something counts as imminent. A conflict begins to sound at this time. */
  private static final Duration LEAD_TIME = Duration.ofMinutes(15);

  /** Returns whether something that begins at {@code start} is imminent. */
  public static boolean isImminent(Instant start, Instant now) {
    return !start.isAfter(now.plus(LEAD_TIME));
  }

  /** Returns the id of the section's element. */
  public String elementId() {
    return "todo-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
