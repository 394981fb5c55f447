package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.FlightMoves;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.node.base.BoundedMap;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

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

  private final TrafficSurvey.Factory surveys;
  private final FlightAdvisor advisor;
  private final InstantSource clock;
  private final Map<NoticeRef, FlightMoves> results =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(RESULTS_MAX));

  MoveSearches(TrafficSurvey.Factory surveys) {
    this.surveys = surveys;
    advisor = new FlightAdvisor(surveys);
    clock = surveys.context().clock();
  }

  FlightMoves search(Notice notice) {
    List<FlightMoves.SuggestedMove> moves = List.of();
    Sentence problem = null;
    Sentence caution = null;
    FlightMoves.SuggestedMove ownLevel = null;
    try {
      List<Finding> endable = findEndable(notice);
      boolean meetsOwnFlight = endable.stream().anyMatch(each -> each.kind() == Kind.OWN_FLIGHT);
      Optional<FlightAdvisor.FoundMoves> parting =
          endable.isEmpty() ? Optional.empty() : findPartingMoves(notice);
      FlightAdvisor.FoundMoves found =
          parting.orElseGet(() -> advisor.findConflictFreeMoves(notice, MOVES_MAX));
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
      List<Sentence> cautions = new ArrayList<>(Stream.ofNullable(caution).toList());
      if (meetsOwnFlight && parting.isEmpty() && !moves.isEmpty()) {
        cautions.add(Sentence.of("meeting.remains"));
      }
      cautions.addAll(found.cautions());
      caution = cautions.stream().reduce(Sentence::followedBy).orElse(null);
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

  private List<Finding> findEndable(Notice notice) {
    FlownFlight flight = MovableFlight.load(notice, surveys).flown();
    return surveys
        .traffic()
        .around(flight, surveys.terms())
        .compare(flight, 0, MoveFindings::isEndable)
        .findingsAfter(0);
  }

  /**
   * Returns the moves that resolve the flight's recorded conflicts, and also those with this
   * party's own flights and those that arise from a delay. The result is empty if there is no such
   * move.
   */
  private Optional<FlightAdvisor.FoundMoves> findPartingMoves(Notice notice) {
    try {
      return Optional.of(
              new FlightAdvisor(surveys.endingAllFindings())
                  .findConflictFreeMoves(notice, MOVES_MAX))
          .filter(found -> !found.moves().isEmpty());
    } catch (RefusedException refused) {
      if (refused.reply().code().equals(RefusalCodes.LOCKED)) {
        return Optional.empty();
      }
      throw refused;
    }
  }

  Optional<FlightMoves> recentResult(Notice notice) {
    return Optional.ofNullable(results.get(notice.versionRef()))
        .filter(result ->
            Duration.between(result.searchedAt(), clock.instant()).abs().compareTo(RESULT_LIFETIME)
                < 0);
  }
}
