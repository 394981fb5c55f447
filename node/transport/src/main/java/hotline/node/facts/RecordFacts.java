package hotline.node.facts;

import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.line.watch.Watch;
import hotline.line.watch.WatchEffect;
import hotline.record.statement.Mode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * What alarms need to know about the record, as an immutable value. The record publishes a new one
 * with each entry, so its readers wait for no lock and no file, and can go on with the last one
 * while the record hangs or is closed.
 *
 * @param watches the watch at each post, in each mode
 * @param lastReceivedAt when this node received the newest entry, if that is known
 * @param publishedSize returns, without waiting, the size of the latest published checkpoint
 */
public record RecordFacts(
    RecordedKeys keys,
    RecordedMessages messages,
    List<Watch> watches,
    Optional<Instant> lastReceivedAt,
    LongSupplier publishedSize) {

  /** Copies the facts of a state whose entries are all published, without their receive times. */
  public static RecordFacts of(LineState state) {
    return of(state, _ -> Optional.empty(), () -> Long.MAX_VALUE);
  }

  public static RecordFacts of(
      LineState state, LongFunction<Optional<Instant>> receiveTimes, LongSupplier publishedSize) {
    return new RecordFacts(
        new RecordedKeys(state),
        RecordedMessages.of(state.messages(), each -> receiveTimes.apply(each.index())),
        copyWatches(state),
        receiveTimes.apply(state.appliedEntryCount() - 1),
        publishedSize);
  }

  /** Returns the facts after one more entry, which was received at the given time. */
  public RecordFacts after(Outcome outcome, LineState state, Optional<Instant> receivedAt) {
    boolean hasSameKeys = keys.isCurrentAfter(outcome, state);
    boolean hasSameWatches = outcome.effects().stream().noneMatch(WatchEffect.class::isInstance);
    return new RecordFacts(
        hasSameKeys ? keys : new RecordedKeys(state),
        messages.after(outcome, state.messages(), receivedAt),
        hasSameKeys && hasSameWatches ? watches : copyWatches(state),
        receivedAt,
        publishedSize);
  }

  private static List<Watch> copyWatches(LineState state) {
    List<Watch> all = new ArrayList<>();
    for (PartyTerms party : state.terms().map(Terms::parties).orElse(List.of())) {
      for (String post : party.posts()) {
        for (Mode mode : Mode.values()) {
          state.watches().watchAt(party.party(), post, mode).ifPresent(all::add);
        }
      }
    }
    return List.copyOf(all);
  }

  /** Returns the watch at a post, or empty if nobody has taken it in that mode. */
  public Optional<Watch> watchAt(String party, String post, Mode mode) {
    return watches.stream()
        .filter(each -> each.party().equals(party) && each.post().equals(post))
        .filter(each -> each.mode() == mode)
        .findFirst();
  }
}
