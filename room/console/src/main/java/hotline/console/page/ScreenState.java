package hotline.console.page;

import hotline.api.view.MessagingViews.Message;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;

/**
 * What all screens of a party share, beyond the node's state: the conflicts that each recently
 * rendered card has counted, the latest answers and the aircraft that they concern, and the alerts
 * that other parties have warned of.
 *
 * <p>This class is thread-safe.
 */
public final class ScreenState {
  private static final int BATCHES_MAX = 64;
  private static final int MESSAGES_MAX = 200;

  /** The aircraft of a question "Is this yours?", whose signed text deliberately names none. */
  public record AskedAircraft(String track, String name) {}

  /** An alert at this node about which another party has sent a WARNING. */
  public record WarnedEncounter(String party, String alert) {}

  private final SequencedMap<String, WarnedEncounter> warnedByMessage = new LinkedHashMap<>();
  private final SequencedMap<String, List<String>> batches = new LinkedHashMap<>();
  private final SequencedMap<String, Message> answeredById = new LinkedHashMap<>();
  private final SequencedMap<String, AskedAircraft> askedByText = new LinkedHashMap<>();
  private Set<String> silencedForUnconfirmed = Set.of();

  /** Replaces the alarms that do not sound on the screens of unconfirmed accounts. */
  public synchronized void silenceForUnconfirmed(Set<String> occurrences) {
    silencedForUnconfirmed = occurrences;
  }

  public synchronized boolean isSilencedForUnconfirmed(String occurrence) {
    return silencedForUnconfirmed.contains(occurrence);
  }

  /** Remembers this party's message if it has an answer, because its item soon leaves the list. */
  public synchronized void observe(Message message) {
    if (message.own() && !message.answers().isEmpty()) {
      put(answeredById, message.id(), message, MESSAGES_MAX);
    }
  }

  /** Returns this party's answered messages that the list has shown, the latest first. */
  public synchronized List<Message> answeredMessages() {
    return List.copyOf(answeredById.sequencedValues().reversed());
  }

  public synchronized void registerQuestion(String text, AskedAircraft aircraft) {
    put(askedByText, text, aircraft, MESSAGES_MAX);
  }

  public synchronized Optional<AskedAircraft> aircraftAskedAbout(Message question) {
    return Optional.ofNullable(askedByText.get(question.text()));
  }

  public synchronized void registerWarning(String message, WarnedEncounter encounter) {
    put(warnedByMessage, message, encounter, MESSAGES_MAX);
  }

  public synchronized Optional<WarnedEncounter> encounterWarnedOf(String message) {
    return Optional.ofNullable(warnedByMessage.get(message));
  }

  public synchronized boolean hasReceivedWarning(WarnedEncounter encounter) {
    return warnedByMessage.containsValue(encounter);
  }

  private static <T> void put(SequencedMap<String, T> map, String key, T value, int sizeMax) {
    map.putLast(key, value);
    if (map.size() > sizeMax) {
      map.pollFirstEntry();
    }
  }

  /** Remembers the keys of items that are displayed as one, and returns a key for that item. */
  public synchronized String registerBatch(List<String> itemKeys) {
    byte[] joined = String.join(" ", itemKeys).getBytes(StandardCharsets.UTF_8);
    String key = "conflicts:" + UUID.nameUUIDFromBytes(joined);
    put(batches, key, itemKeys, BATCHES_MAX);
    return key;
  }

  /** Returns the keys that an item stands for: those of its batch, or else only its own. */
  public synchronized Set<String> keysRepresentedBy(String key) {
    return Set.copyOf(batches.getOrDefault(key, List.of(key)));
  }
}
