package hotline.api.page;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The items that sound on the officer's list and have no alarm state in the node's API. The pages
 * decide when such an item sounds and record its acknowledgement, so a pager must ask them.
 * Incoming messages, calls, traffic alerts and proximity warnings are not included.
 *
 * <p>Implementations are thread-safe.
 */
public interface AlarmList {
  /** The list of a node without pages, on which nothing sounds. */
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

  /** Returns the items that are sounding. This can take as long as rendering a page. */
  List<Item> soundingItems(String languageCode);

  /** Returns the acknowledgement of the item with this key, if any. This method does not block. */
  Optional<Acknowledgement> findAcknowledgement(String key);

  /** What an item is about. */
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
   * An item that is sounding.
   *
   * @param key identifies the item; it can contain references and times of flights
   * @param party the party whose flight or suspension it is; null for the other topics
   * @param description computes one line about the item, which can contain call signs
   */
  record Item(String key, Topic topic, @Nullable String party, Supplier<String> description) {}

  /** The acknowledgement of an item; {@code officer} is null if the name is not known. */
  record Acknowledgement(@Nullable String officer, Instant at) {}
}
