package hotline.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search for moves that clear one flight while all other flights stay as they are.
 *
 * @param version the version of the notice to which the moves apply
 * @param moves the alternatives, best first; each one alone resolves all of the flight's conflicts
 * @param problem why the search could not be completed, or that a keep-out has left no move, in
 *     which case a move may still exist; null otherwise
 * @param caution what the officer must know before applying the moves, or null
 * @param ownLevel the first move, if it takes the flight from another party's levels to own ones;
 *     otherwise null
 */
public record FlightMoves(
    int version,
    Instant searchedAt,
    List<SuggestedMove> moves,
    @Nullable Sentence problem,
    @Nullable Sentence caution,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SuggestedMove ownLevel) {
  /** Creates a result without a caution. */
  public FlightMoves(
      int version, Instant searchedAt, List<SuggestedMove> moves, @Nullable Sentence problem) {
    this(version, searchedAt, moves, problem, null, null);
  }

  /**
   * A change of a whole flight's level and time.
   *
   * @param feet the change of level; positive is up
   * @param seconds the change of time; positive is later
   */
  public record SuggestedMove(long feet, long seconds) {}
}
