package hotline.api.query;

import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Span;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells the day board what one of this party's flights would meet at other times and levels. It
 * uses only what the node already knows, and sends nothing. {@link NoticeRequest.Reschedule}
 * applies a choice.
 */
public interface OutlookApi {
  /**
   * Returns the outlook of a flight, or empty if it is not a live flight of this party, or if its
   * volumes are lost.
   *
   * @param chosen the move that the officer is considering. One that the flight cannot make is
   *     replaced by no move
   */
  Optional<FlightOutlook> outlook(String entity, SuggestedMove chosen);

  /**
   * Returns the outlook of a sortie as a checked change in flight would leave it if it were made at
   * once, or empty if the node no longer has that answer. It offers no moves.
   *
   * @param answer the id of the check's {@link TakeOffApi.TakeOffAnswer}
   */
  default Optional<FlightOutlook> outlookAfterChange(String entity, long answer) {
    return Optional.empty();
  }

  /** What the node knows about a flight after a move. None of these is a clearance. */
  enum Finding {
    CONFLICT,
    NO_KNOWN_CONFLICT,
    NOT_KNOWN
  }

  /**
   * A move, and what the node knows about the flight after it.
   *
   * @param conflicts the number of flights and keep-outs that it is known to meet
   * @param isComplete whether everything else that could be in its way is known
   */
  record Prospect(SuggestedMove move, int conflicts, boolean isComplete) {
    public Finding finding() {
      if (conflicts > 0) {
        return Finding.CONFLICT;
      }
      return isComplete ? Finding.NO_KNOWN_CONFLICT : Finding.NOT_KNOWN;
    }
  }

  /** What a flight can conflict with. */
  enum ObstacleKind {
    OTHER_FLIGHT,
    OWN_FLIGHT,
    KEEP_OUT
  }

  /**
   * A flight or a keep-out that the flight meets.
   *
   * @param id the id of that flight or keep-out
   * @param isArranged whether an arrangement covers the conflict, and would outlast the move
   * @param isOffTime whether they meet only because an aircraft is early or late
   * @param periods the separate periods of the conflict, earliest first, with the flight's heights
   * @param outline the heights of the obstacle while it is met
   * @param volumes the first few of its volumes that are met
   * @param latLngNanodegrees the place of the first period
   */
  record Obstacle(
      String id,
      ObstacleKind kind,
      String party,
      Sentence name,
      boolean isArranged,
      boolean isOffTime,
      List<Span> periods,
      List<Span> outline,
      List<FlightViews.Volume> volumes,
      List<Long> latLngNanodegrees) {}

  /**
   * The flight after the chosen move.
   *
   * @param changed its legs if a change in flight has replaced them; otherwise null
   * @param delaySeconds how late the aircraft is; negative if it is early
   * @param volumes the volumes of its route
   * @param route their periods and heights, at the declared and at the real time
   * @param blocks the blocks of a broad flight; otherwise empty
   * @param obstacles what it meets, earliest first
   */
  record Picture(
      @Nullable EnteredSortie changed,
      long delaySeconds,
      List<FlightViews.Volume> volumes,
      List<Span> route,
      List<Span> blocks,
      List<Obstacle> obstacles) {}

  /**
   * The outlook of a flight.
   *
   * @param main the period and heights of the flight's longest level part, before any move
   * @param times the take-off times at the chosen level, earliest first; empty once it has started
   * @param levels the levels at the chosen time, lowest first
   * @param proposals at most three moves that can be applied, with the fewest conflicts first
   * @param present the flight as it is
   * @param doubts what is not known after the chosen move
   * @param cautions what else the officer should know before applying the chosen move
   * @param objection why the conflicts that remain rule out the chosen move, or null
   * @param refusal why the chosen move cannot be applied whatever the traffic, or null
   */
  record FlightOutlook(
      int version,
      Instant takeOff,
      Span main,
      List<Prospect> times,
      List<Prospect> levels,
      List<Prospect> proposals,
      Prospect present,
      Prospect chosen,
      Picture picture,
      List<Sentence> doubts,
      List<Sentence> cautions,
      @Nullable Sentence objection,
      @Nullable Sentence refusal) {}
}
