package hotline.node.service.incident;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Micros;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists what {@link WaitingItemSearch} finds. The items are derived from the record, so they
 * survive a restart and disappear as soon as the party's answer is recorded. Only the marks "seen"
 * are stored, in {@code seen.json}.
 *
 * <p>The list is read whenever a page is updated, so a result is reused for a few seconds unless
 * the record or the marks have changed.
 *
 * <p>This class is thread-safe.
 */
final class WaitingItems {
  private static final Logger LOG = LoggerFactory.getLogger(WaitingItems.class);

  private static final long REUSE_PERIOD_US = 5_000_000;

  /** The number of marks that are retained, which keeps the file within its size limit. */
  private static final int SEEN_IDS_MAX = 10_000;

  private record Inputs(long entryCount, Set<String> seenIds, long period) {}

  private record Result(Inputs inputs, List<WaitingItem> items) {}

  private record StoredIds(List<String> seen) {
    StoredIds {
      seen = List.copyOf(seen);
    }
  }

  private final ViewContext context;
  private final ChangeCounter changeCounter;
  private final OwnerOnlyJsonFile<StoredIds> file;

  private volatile @Nullable Result latest;

  /** The marked ids, oldest first. The set is replaced, and never modified. */
  private volatile SequencedSet<String> seenIds = new LinkedHashSet<>();

  /** Loads the marks. If their file is damaged, the unanswered items merely appear as unseen. */
  WaitingItems(ViewContext context, ChangeCounter changeCounter) {
    this.context = context;
    this.changeCounter = changeCounter;
    file =
        new OwnerOnlyJsonFile<>(
            context.config().data().resolve("seen.json"),
            StoredIds.class,
            "It is replaced when the next item is marked as seen.");
    try {
      seenIds = new LinkedHashSet<>(file.read().map(StoredIds::seen).orElse(List.of()));
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read which waiting items have been seen");
    }
  }

  List<WaitingItem> list() {
    if (!context.isParty()) {
      return List.of();
    }
    long nowUs = Micros.fromInstant(context.clock().instant());
    return context.read(state -> {
      var inputs = new Inputs(state.appliedEntryCount(), seenIds, nowUs / REUSE_PERIOD_US);
      Result result = latest;
      if (result == null || !result.inputs().equals(inputs)) {
        var search =
            new WaitingItemSearch(
                state, context.party(), context.config().mode(), inputs.seenIds(), nowUs);
        result = new Result(inputs, search.run());
        latest = result;
      }
      return result.items();
    });
  }

  /** Marks an item as seen. The mark is durable when this method returns. */
  synchronized Reply markSeen(String id) {
    if (!seenIds.contains(id)) {
      if (list().stream().noneMatch(item -> item.id().equals(id))) {
        return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("waiting.unknown"));
      }
      SequencedSet<String> updated = new LinkedHashSet<>(seenIds);
      updated.add(id);
      if (updated.size() > SEEN_IDS_MAX) {
        updated.removeFirst();
      }
      try {
        file.write(new StoredIds(List.copyOf(updated)));
      } catch (IOException e) {
        return Reply.refused(
            RefusalCodes.DISK, Sentence.of("reply.disk-unwritable", e.getMessage()));
      }
      seenIds = updated;
      changeCounter.increment();
    }
    return Reply.ok(Sentence.of("waiting.marked"));
  }
}
