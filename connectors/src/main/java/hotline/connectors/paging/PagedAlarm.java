package hotline.connectors.paging;

import hotline.api.view.LineMode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An alarm that sounds in the duty room, or a flood, which is a group of alarms of the same kind
 * from the same party.
 *
 * @param id identifies the alarm or the flood to receivers
 * @param source the id of the single alarm that the other fields describe; for a flood, the newest
 * @param party the party that caused the alarm; null if this node raised it
 * @param time the time that is shown, which for a message is when its sender signed it
 * @param arrived when the alarm began by this node's clock; null if that is not known
 * @param path the path of the console page that shows the alarm
 * @param count the number of alarms, which is 1 except for a flood
 * @param details the texts, positions and call signs, which are sent only if the settings allow it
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
    List<String> details) {
  /** Rejects null components, which can come from a damaged state file. */
  PagedAlarm {
    Stream.of(id, source, kind, variant, mode, time, path).forEach(Objects::requireNonNull);
    details = List.copyOf(details);
  }

  /** A circumstance that changes the title of an alarm. */
  enum Variant {
    PLAIN,
    /** The message's signature could not be attributed to its party. */
    UNVERIFIED,
    /** The WARNING lifts a STOP or DISTRESS. */
    LIFTING,
    /** Separation has been lost, rather than being predicted to be lost. */
    LOST
  }

  /** Returns the id under which alarms of this kind and party are grouped as a flood. */
  String floodId() {
    return "flood-" + kind.word() + (party == null ? "" : "-" + party);
  }

  boolean isFlood() {
    return id.equals(floodId());
  }

  /** Returns an alarm that represents a flood of the given size, with this alarm as the newest. */
  PagedAlarm asFloodOf(long size) {
    return new PagedAlarm(
        floodId(), source, kind, variant, party, mode, time, arrived, "/todo", size, details);
  }

  PagedAlarm withoutDetails() {
    return new PagedAlarm(
        id, source, kind, variant, party, mode, time, arrived, path, count, List.of());
  }
}
