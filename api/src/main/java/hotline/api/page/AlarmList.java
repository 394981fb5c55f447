package hotline.api.page;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives pagers access to the audible items on the officer's to-do list that have no alarm state in
 * the node's API. Only the console knows when such an item sounds and whether it was acknowledged.
 * Incoming messages, calls, traffic alerts and proximity warnings are not included.
 *
 * <p>Implementations are thread-safe.
 */
public interface AlarmList {
  /** An empty list, for a node that runs without the console. */
  AlarmList EMPTY =
      new AlarmList() {
        @Override
        public List<Item> soundingItems(String languageCode) {
          return List.of();
        }

        @Override
        public Optional<Acknowledgement> findAcknowledgement(String key) {
          return Optional.empty();
        }
      };

  /** Returns the to-do items whose alarm is sounding. This can take as long as rendering a page. */
  List<Item> soundingItems(String languageCode);

  /** Returns the acknowledgement of the item with this key, if any. This method does not block. */
  Optional<Acknowledgement> findAcknowledgement(String key);

  /** The category of a to-do item. */
  enum Topic {
    /** A conflict between declared flights. */
    CONFLICT,
    /** Another party's flight that has left its declared volumes. */
    OFF_PLAN,
    /** Another party's suspension of the line, or of a part of it. */
    SUSPENSION,
    /** A warning of the node, or a failed health check. */
    FAULT,
    OTHER
  }

  /**
   * A to-do item whose alarm is sounding.
   *
   * @param key identifies the item; it can contain references and times of flights
   * @param party the party whose flight or suspension it is; null for the other topics
   * @param description computes one line about the item, which can contain call signs
   */
  record Item(String key, Topic topic, @Nullable String party, Supplier<String> description) {}

  /** The acknowledgement of an item; {@code officer} is null if the name is not known. */
  record Acknowledgement(@Nullable String officer, Instant at) {}
}
