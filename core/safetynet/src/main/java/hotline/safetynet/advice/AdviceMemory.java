package hotline.safetynet.advice;

import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.AvoidingAction;
import hotline.traffic.watch.Scene;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what each aircraft has been told, whichever source its alert had, and so decides what
 * must be cancelled. It never influences which action is chosen, because a false report could
 * otherwise preselect the manoeuvre of a real alert. This class is thread-safe.
 */
public final class AdviceMemory {
  /** How long advice is remembered after it was last shown. */
  private static final long RETAINED_US = 120_000_000;

  /** The number of aircraft of a formation that share one advice. */
  private static final int MEMBERS_MAX = 8;

  /** What an aircraft was told. The advice is as it was first given. */
  private record Told(AircraftAdvice advice, Object source, long shownUs) {}

  private final Map<String, Told> byId = new HashMap<>();

  /**
   * Notes that advice is shown, and returns it with the action that it replaces. Its {@code change}
   * is null if that action was chosen from other data.
   */
  synchronized AircraftAdvice tell(AircraftAdvice advice, Object source, Scene scene, long nowUs) {
    byId.values().removeIf(each -> nowUs - each.shownUs() > RETAINED_US);
    String id = scene.mainId(advice.aircraft());
    if (!scene.mayBeAdvised(advice.aircraft())) {
      byId.computeIfPresent(id, (_, told) -> new Told(told.advice(), told.source(), nowUs));
      return dated(advice, scene.nowUs(), null, 0, null);
    }
    List<String> group =
        scene.formations().groupOf(id).stream()
            .filter(scene::isReliablyChecked)
            .limit(MEMBERS_MAX)
            .toList();
    List<String> members = group.contains(id) ? group : List.of(id);
    // An action that a member is still flying matters most, and then the absence of an action.
    Told earlier =
        members.stream()
            .flatMap(each -> Stream.ofNullable(byId.get(each)))
            .min(
                Comparator.comparing(
                        (Told each) -> Objects.equals(each.advice().action(), advice.action()))
                    .thenComparing(each -> each.advice().action() == null))
            .orElse(null);
    AircraftAdvice first = replace(earlier, advice, source, scene.nowUs());
    members.forEach(each -> byId.put(each, new Told(first, source, nowUs)));
    return dated(advice, first.sinceUs(), first.withdrawn(), first.withdrawnSize(), first.change());
  }

  private static AircraftAdvice replace(
      @Nullable Told earlier, AircraftAdvice next, Object source, long utcUs) {
    if (earlier == null) {
      return dated(next, utcUs, null, 0, null);
    }
    AircraftAdvice old = earlier.advice();
    if (Objects.equals(old.action(), next.action())) {
      return old;
    }
    boolean isSameSource = earlier.source().equals(source);
    // An advisor drops its own action without a reason only if that has been flown.
    boolean isFlown = isSameSource && next.change() == null;
    if (isFlown || (old.action() == null && Objects.equals(old.withdrawn(), next.action()))) {
      return dated(next, utcUs, null, 0, null);
    }
    return old.action() == null
        ? dated(next, utcUs, old.withdrawn(), old.withdrawnSize(), old.change())
        : dated(next, utcUs, old.action(), old.remaining(), isSameSource ? next.change() : null);
  }

  private static AircraftAdvice dated(
      AircraftAdvice advice,
      long sinceUs,
      @Nullable AvoidingAction withdrawn,
      int size,
      AircraftAdvice.@Nullable Change change) {
    return new AircraftAdvice(
        advice.aircraft(),
        advice.action(),
        advice.outcome(),
        sinceUs,
        withdrawn,
        advice.remaining(),
        size,
        advice.mayBeCancelled(),
        change,
        advice.holdsForS());
  }

  /** Keeps what an aircraft was told when its track merges into one with another ID. */
  public synchronized void followMergers(List<Track> tracks) {
    for (Track track : byId.isEmpty() ? List.<Track>of() : tracks) {
      for (String formerId : track.assessment().mergedIds()) {
        Told told = byId.remove(formerId);
        if (told != null) {
          byId.putIfAbsent(track.mainId(), new Told(told.advice(), formerId, told.shownUs()));
        }
      }
    }
  }
}
