package hotline.alarms;

import hotline.api.alarm.TodoSection;
import hotline.api.query.TodoItem.Milestone;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.ConflictPeriod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When a conflict has to be decided: before either flight takes off, because a flight is easiest to
 * move on the ground, and at the latest before the conflict begins.
 *
 * @param milestone whose take-off it is, or null for the start of the conflict
 * @param needsThisRoom whether the deadline is imminent, and this room has to act. It need not when
 *     only the other party's flight is about to leave, and that party has to move it.
 */
record ConflictDeadline(
    Instant at, @Nullable Milestone milestone, Urgency urgency, boolean needsThisRoom) {

  /** How close a conflict is. */
  enum Urgency {
    DISTANT,
    /** A flight is about to take off, long before the conflict. */
    TAKE_OFF,
    /**
     * The conflict begins soon, or soon after an imminent take-off. In the second case, one sound
     * announces both the take-off and the conflict.
     */
    START
  }

  /**
   * Returns the {@linkplain ConflictNews news} of this deadline, if it has any. A meeting that is
   * not yet imminent when the previous one ends has a number of its own, and so sounds again.
   */
  List<String> steps(Conflict conflict, Instant now) {
    if (!needsThisRoom || urgency == Urgency.DISTANT) {
      return List.of();
    }
    List<ConflictPeriod> meetings = conflict.meetings();
    long pauses =
        IntStream.rangeClosed(1, meetings.indexOf(conflict.nextMeeting(now)))
            .filter(
                i -> !TodoSection.isImminent(meetings.get(i).start(), meetings.get(i - 1).end()))
            .count();
    return List.of(
        (urgency == Urgency.START ? ConflictNews.START : ConflictNews.TAKE_OFF) + pauses);
  }

  /** Returns the deadline of a conflict, given the imminent take-offs by the ids of the flights. */
  static ConflictDeadline of(Conflict conflict, Map<String, Instant> takeOffs, Instant now) {
    Instant start = conflict.nextMeeting(now).start();
    boolean isSoon = TodoSection.isImminent(start, now);
    // A take-off counts only once the conflict is confirmed. After every amendment, the nodes
    // compare the two flights again, and such a possible conflict usually proves to be none.
    boolean isConfirmed = conflict.certainty() == Certainty.EXACT || conflict.messageId() != null;
    Instant ours = isConfirmed ? takeOffs.get(conflict.ownEntity()) : null;
    Instant theirs = isConfirmed ? takeOffs.get(conflict.otherEntity()) : null;
    List<Instant> takeOffsBefore =
        Stream.concat(Stream.ofNullable(ours), Stream.ofNullable(theirs))
            .filter(start::isAfter)
            .toList();
    Instant takeOff =
        takeOffsBefore.stream()
            .min(Comparator.comparing((Instant each) -> each.isAfter(now) ? each : now))
            .orElse(null);
    if (takeOff == null || conflict.arranged() || !start.isAfter(now)) {
      return new ConflictDeadline(start, null, isSoon ? Urgency.START : Urgency.DISTANT, isSoon);
    }
    Urgency urgency =
        isSoon || TodoSection.isImminent(start, takeOff) ? Urgency.START : Urgency.TAKE_OFF;
    boolean needsThisRoom = isSoon || ours != null || ConflictItems.isForThisParty(conflict);
    // The next future event is shown in preference to an overdue take-off. If the overdue flight is
    // ours, it may leave at any moment, so only the start of the conflict takes its place.
    boolean isOursLate = takeOff.equals(ours) && !takeOff.isAfter(now);
    Instant next =
        Stream.concat(
                takeOffsBefore.stream().filter(_ -> !isOursLate),
                Stream.of(start).filter(_ -> isSoon))
            .filter(now::isBefore)
            .min(Comparator.naturalOrder())
            .orElse(takeOff);
    Milestone milestone = next.equals(ours) ? Milestone.OUR_TAKE_OFF : Milestone.THEIR_TAKE_OFF;
    return new ConflictDeadline(
        next, next.equals(start) ? null : milestone, urgency, needsThisRoom);
  }
}
