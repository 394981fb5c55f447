package hotline.console.page;

import hotline.api.view.CallViews;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;

/**
 * What all screens of a party share, beyond the node's state: the conflicts that each recently
 * rendered card has counted, and the parties whose nodes have proved too old for calls.
 *
 * <p>This class is thread-safe.
 */
public final class ScreenState {
  private static final int BATCHES_MAX = 64;

  private final Set<String> partiesWithoutCalls = new HashSet<>();
  private final SequencedMap<String, List<String>> batches = new LinkedHashMap<>();

  /** Remembers what a call reveals about the other party's support for calls. */
  public synchronized void observe(CallViews.VoiceCall call) {
    if (call.fallback() == CallViews.Fallback.OLDER_NODE) {
      partiesWithoutCalls.add(call.otherParty());
    } else if (!call.own() || call.state() == CallViews.CallState.CONNECTED) {
      partiesWithoutCalls.remove(call.otherParty());
    }
  }

  /** Returns whether the latest evidence is that the party's node does not support calls. */
  public synchronized boolean lacksCallSupport(String party) {
    return partiesWithoutCalls.contains(party);
  }

  /** Remembers the keys of items that are displayed as one, and returns a key for that item. */
  public synchronized String registerBatch(List<String> itemKeys) {
    byte[] joined = String.join(" ", itemKeys).getBytes(StandardCharsets.UTF_8);
    String key = "conflicts:" + UUID.nameUUIDFromBytes(joined);
    batches.putLast(key, itemKeys);
    if (batches.size() > BATCHES_MAX) {
      batches.pollFirstEntry();
    }
    return key;
  }

  /** Returns the keys that an item stands for: those of its batch, or else only its own. */
  public synchronized Set<String> keysRepresentedBy(String key) {
    return Set.copyOf(batches.getOrDefault(key, List.of(key)));
  }
}
