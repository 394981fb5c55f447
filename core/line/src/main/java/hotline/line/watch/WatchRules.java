package hotline.line.watch;

import hotline.line.agreement.Agreement;
import hotline.line.base.Correction;
import hotline.line.body.WatchBody;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.terms.Terms;
import hotline.line.watch.Watch.Taken;
import hotline.line.watch.WatchEffect.PostGone;
import hotline.line.watch.WatchEffect.WatchChanged;
import hotline.record.statement.Mode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules for taking and handing over the watch at a post, and the resulting state. This class is
 * not thread-safe.
 */
public final class WatchRules implements Watches {
  private record PostId(String party, String post) implements Comparable<PostId> {
    private static final Comparator<PostId> ORDER =
        Comparator.comparing(PostId::party).thenComparing(PostId::post);

    @Override
    public int compareTo(PostId other) {
      return ORDER.compare(this, other);
    }
  }

  /**
   * The latest watch at each post, in any mode. Its size is bounded by the number of posts in the
   * terms.
   */
  private final Map<PostId, Watch> latestWatchByPost = new TreeMap<>();

  /**
   * The watch at each post, tracked separately for each mode (live, exercise or test). Rules
   * version 1 does not consult this map.
   */
  private final Map<Mode, Map<PostId, Watch>> watchesByMode = new TreeMap<>();

  private final Agreement agreement;

  public WatchRules(Agreement agreement) {
    this.agreement = agreement;
  }

  /** Decides whether to accept a statement, without changing any state. */
  public Ruling decide(OrderedStatement ordered, WatchBody body, Terms terms) {
    if (!terms.hasPost(ordered.party(), body.post())) {
      return Refusals.POST_UNKNOWN.refuse(body.post());
    }
    Watch current =
        ordered.rules().has(Correction.MODES_APART)
            ? watchAt(ordered.party(), body.post(), ordered.mode()).orElse(null)
            : latestWatchByPost.get(new PostId(ordered.party(), body.post()));
    return switch (body) {
      case WatchBody.Take take ->
          Ruling.grant(new WatchChanged(watchAfterTaking(ordered, take, current)));
      case WatchBody.Handover handover ->
          current == null
              ? Refusals.NO_WATCH.refuse(body.post())
              : Ruling.grant(new WatchChanged(watchAfterHandover(ordered, handover, current)));
    };
  }

  private static Watch watchAfterTaking(
      OrderedStatement ordered, WatchBody.Take take, @Nullable Watch current) {
    return new Watch(
        ordered.party(),
        take.post(),
        take.officer(),
        ordered.signedAtUs(),
        classifyTakeover(take.officer(), current),
        null,
        current == null ? List.of() : current.open(),
        ordered.index(),
        ordered.mode());
  }

  private static Taken classifyTakeover(String officer, @Nullable Watch current) {
    if (current == null) {
      return Taken.FRESH;
    }
    if (current.handingTo() == null) {
      return Taken.UNNAMED;
    }
    return current.handingTo().equals(officer) ? Taken.AS_NAMED : Taken.OTHER_THAN_NAMED;
  }

  private static Watch watchAfterHandover(
      OrderedStatement ordered, WatchBody.Handover handover, Watch current) {
    return new Watch(
        current.party(),
        current.post(),
        current.officer(),
        current.sinceUs(),
        current.taken(),
        handover.to(),
        handover.open(),
        ordered.index(),
        ordered.mode());
  }

  /** Returns the effects that drop the watches at posts that the new terms no longer list. */
  public List<Effect> effectsOfNewTerms(Terms terms) {
    return latestWatchByPost.keySet().stream()
        .filter(postId -> !terms.hasPost(postId.party(), postId.post()))
        .<Effect>map(postId -> new PostGone(postId.party(), postId.post()))
        .toList();
  }

  /** Updates the watch at a post according to the given effect. */
  public void applyEffect(WatchEffect effect) {
    switch (effect) {
      case WatchChanged(Watch watch) -> {
        PostId postId = new PostId(watch.party(), watch.post());
        latestWatchByPost.put(postId, watch);
        watchesByMode
            .computeIfAbsent(watch.mode(), _ -> new HashMap<>())
            .compute(postId, (_, before) -> watch.mergeWithPreviousWatch(before));
      }
      case PostGone(String party, String post) -> {
        PostId postId = new PostId(party, post);
        latestWatchByPost.remove(postId);
        watchesByMode.values().forEach(each -> each.remove(postId));
      }
    }
  }

  @Override
  public Optional<Watch> watchAt(String party, String post, Mode mode) {
    return Optional.ofNullable(
        watchesByMode.getOrDefault(mode, Map.of()).get(new PostId(party, post)));
  }

  @Override
  public Optional<Watch> watchAt(String party, String post) {
    return agreement.rules().has(Correction.MODES_APART)
        ? watchAt(party, post, agreement.mode().orElseThrow())
        : Optional.ofNullable(latestWatchByPost.get(new PostId(party, post)));
  }

  @Override
  public List<Watch> allWatches() {
    return latestWatchByPost.keySet().stream()
        .flatMap(postId -> watchAt(postId.party(), postId.post()).stream())
        .toList();
  }
}
