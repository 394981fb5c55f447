package hotline.node.service.plan;

import hotline.api.RefusedException;
import hotline.api.view.FlightMoves;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.node.base.BoundedMap;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Searches for the alternative moves of single flights, and caches the recent results. A search
 * sends enquiries and can take seconds, so the pages display the cached result instead of searching
 * whenever they are rendered.
 *
 * <p>This class is thread-safe.
 */
final class MoveSearches {
  private static final int MOVES_MAX = 3;
  private static final int RESULTS_MAX = 256;

  /** How long a result is offered. It is short, because other flights may change. */
  private static final Duration RESULT_LIFETIME = Duration.ofMinutes(2);

  private final FlightAdvisor advisor;
  private final InstantSource clock;
  private final Map<NoticeRef, FlightMoves> results =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(RESULTS_MAX));

  MoveSearches(FlightAdvisor advisor, InstantSource clock) {
    this.advisor = advisor;
    this.clock = clock;
  }

  FlightMoves search(Notice notice) {
    List<FlightMoves.SuggestedMove> moves = List.of();
    Sentence problem = null;
    Sentence caution = null;
    FlightMoves.SuggestedMove ownLevel = null;
    try {
      FlightAdvisor.FoundMoves found = advisor.findConflictFreeMoves(notice, MOVES_MAX);
      moves = found.moves().stream().map(MoveSearches::toView).toList();
      ownLevel = found.ownLevel().map(MoveSearches::toView).orElse(null);
      if (found.isLinked()) {
        problem = Sentence.of("plan.linked.alone");
      } else if (found.lastResort().isPresent()) {
        moves = List.of(toView(found.lastResort().get().move()));
        caution = found.lastResort().get().caution();
      } else if (found.moves().isEmpty() && found.restrictedByKeepOut()) {
        problem = Sentence.of("plan.keep-out");
      } else if (found.endAtOpposedLevel()) {
        caution = Sentence.of("plan.opposite-level.one");
      }
    } catch (RefusedException refused) {
      problem = refused.reply().sentence();
    }
    int version = Math.toIntExact(notice.versionRef().version());
    FlightMoves result =
        new FlightMoves(version, clock.instant(), moves, problem, caution, ownLevel);
    results.put(notice.versionRef(), result);
    return result;
  }

  private static FlightMoves.SuggestedMove toView(Displacement move) {
    return new FlightMoves.SuggestedMove(move.feet(), FlightAdvisor.timeShiftSeconds(move));
  }

  Optional<FlightMoves> recentResult(Notice notice) {
    return Optional.ofNullable(results.get(notice.versionRef()))
        .filter(result ->
            Duration.between(result.searchedAt(), clock.instant()).abs().compareTo(RESULT_LIFETIME)
                < 0);
  }
}
