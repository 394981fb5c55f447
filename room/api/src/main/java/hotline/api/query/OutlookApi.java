package hotline.api.query;

import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredSortie.Span;
import hotline.api.view.FlightMoves.SuggestedMove;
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

  /** What the node knows about a flight after a move. None of these is a clearance. */
  enum Finding {
    CONFLICT,
    NO_KNOWN_CONFLICT,
    NOT_KNOWN
  }

  /** A move, and what the node knows about the flight after it. */
  record Prospect(SuggestedMove move, Finding finding) {}

  /** What a {@link Nearby} stands for. */
  enum NearbyKind {
    FLIGHT,
    /** The approximate extent of a flight whose volumes are not known there. */
    UNKNOWN_FLIGHT,
    KEEP_OUT,
    /** The levels that the terms allocate to a party. */
    LEVELS
  }

  /** Airspace near the route, with the periods and heights at which it is near. */
  record Nearby(NearbyKind kind, String party, Sentence name, List<Span> spans) {}

  /**
   * The outlook of a flight.
   *
   * @param main the period and heights of the flight's longest level part, before any move
   * @param times the take-off times at the chosen level, earliest first; empty once it has started
   * @param levels the levels at the chosen time, lowest first
   * @param outline the level parts of the flight after the chosen move
   * @param conflicts the periods of the conflicts after the chosen move
   * @param reasons what is in the way after the chosen move, and what is not known
   * @param cautions what else the officer should know before applying the chosen move
   * @param improves whether the chosen move ends some conflicts, and creates or lengthens none
   * @param refusal why the chosen move cannot be applied whatever the traffic, or null
   */
  record FlightOutlook(
      int version,
      Instant takeOff,
      Span main,
      List<Prospect> times,
      List<Prospect> levels,
      Prospect chosen,
      List<Span> outline,
      List<Span> conflicts,
      List<Nearby> nearby,
      List<Sentence> reasons,
      List<Sentence> cautions,
      boolean improves,
      @Nullable Sentence refusal) {}
}
