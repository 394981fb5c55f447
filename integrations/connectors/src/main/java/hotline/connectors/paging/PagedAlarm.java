package hotline.connectors.paging;

import com.fasterxml.jackson.annotation.JsonIgnore;
import hotline.api.view.LineMode;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An alarm that can be paged, or a summary of a group of alarms that have the same kind and party.
 * The manual calls such a group a flood.
 *
 * @param id identifies the alarm or the group to receivers
 * @param source the id of the single alarm that the other fields describe; for a summary, the
 *     group's newest alarm
 * @param party the party that caused the alarm; null if this node raised it
 * @param time the time that is shown, which for a message is when its sender signed it
 * @param arrived when the alarm began by this node's clock; null if that is not known
 * @param path the path of the console page that shows the alarm
 * @param count the number of alarms, which is 1 except for a summary
 * @param details the texts, positions and call signs, which are sent only if the settings allow it
 * @param headline a title that is more specific than that of the kind, or null. It contains no free
 *     text, and is not stored.
 */
record PagedAlarm(
    String id,
    String source,
    PagedKind kind,
    Variant variant,
    @Nullable String party,
    LineMode mode,
    Instant time,
    @Nullable Instant arrived,
    String path,
    long count,
    List<String> details,
    @JsonIgnore @Nullable Sentence headline) {

  /** Ends the path of a keep-out, which is paged as a STOP but grouped apart. */
  static final String KEEP_OUT_FRAGMENT = "#keep-out";

  /** Rejects null components, which can come from a damaged state file. */
  PagedAlarm {
    Stream.of(id, source, kind, variant, mode, time, path).forEach(Objects::requireNonNull);
    details = List.copyOf(details);
  }

  /**
   * A special case of an alarm, such as an unverified sender, that changes the title of its page.
   */
  enum Variant {
    PLAIN,
    /** The alarm is for a message whose signature could not be verified as that of its sender. */
    UNVERIFIED,
    /** The alarm is for a WARNING message that lifts (cancels) an earlier STOP or DISTRESS. */
    LIFTING,
    /** Two aircraft have already lost separation. Other traffic alarms are only predictions. */
    LOST
  }

  /** Returns the id of the group of all alarms that have this alarm's kind and party. */
  String groupId() {
    return "flood-"
        + (isKeepOut() ? "keep-out" : kind.externalName())
        + (party == null ? "" : "-" + party);
  }

  private boolean isKeepOut() {
    return path.endsWith(KEEP_OUT_FRAGMENT);
  }

  /** Returns whether this is an alert that rests on a position that {@link #party} reported. */
  boolean isReported() {
    return party != null && kind.isAlert();
  }

  boolean isGroupSummary() {
    return id.equals(groupId());
  }

  /** Returns one alarm that summarises a group of alarms, of which this alarm is the newest. */
  PagedAlarm toGroupSummary(long alarmCount) {
    return new PagedAlarm(
        groupId(),
        source,
        kind,
        variant,
        party,
        mode,
        time,
        arrived,
        isKeepOut() ? "/todo" + KEEP_OUT_FRAGMENT : "/todo",
        alarmCount,
        details,
        null);
  }

  PagedAlarm withoutDetails() {
    return new PagedAlarm(
        id, source, kind, variant, party, mode, time, arrived, path, count, List.of(), headline);
  }
}
