package hotline.simulator.duty;

import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems.Flood;
import hotline.simulator.world.Machine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the ids of the messages in a flood, which the to-do list summarises as a single item. */
final class FloodMessageReader {
  private static final int MESSAGES_PER_PAGE = 1_000;

  /** The message ids last read for each flood. A flood is read again only after it has changed. */
  private final Map<FloodKey, CachedIds> cachedIdsByFlood = new HashMap<>();

  private record FloodKey(Machine machine, String key) {}

  private record FloodVersion(int bootCount, long count, long through) {}

  private record CachedIds(FloodVersion version, List<String> ids) {}

  /** Returns the ids of the messages in a flood. */
  List<String> readMessageIds(Machine machine, Flood flood) {
    FloodKey floodKey = new FloodKey(machine, flood.key());
    FloodVersion version = new FloodVersion(machine.bootCount(), flood.count(), flood.through());
    CachedIds cachedIds = cachedIdsByFlood.get(floodKey);
    if (cachedIds == null || !cachedIds.version().equals(version)) {
      cachedIds = new CachedIds(version, fetchAllIds(floodKey));
      cachedIdsByFlood.put(floodKey, cachedIds);
    }
    return cachedIds.ids();
  }

  private static List<String> fetchAllIds(FloodKey floodKey) {
    List<String> ids = new ArrayList<>();
    List<MessagingViews.Message> page;
    do {
      page =
          floodKey
              .machine()
              .api()
              .messages()
              .floodMessages(floodKey.key(), ids.size(), MESSAGES_PER_PAGE);
      page.forEach(each -> ids.add(each.id()));
    } while (page.size() == MESSAGES_PER_PAGE);
    return ids;
  }
}
