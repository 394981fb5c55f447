package hotline.api.view;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Query results about this party's broad flights. Such a flight declares blocks of airspace, and
 * its route is not given to any other party.
 */
public final class BroadViews {
  private BroadViews() {}

  /** The numbers of exact and of broad flights that some imported items declare or amend. */
  public record FlightCounts(int exact, int broad) {}

  /**
   * What distinguishes a broad flight from an exact one.
   *
   * @param privateVolumes the route; empty if this node has lost it
   * @param squares the GARS designators of the squares of its blocks
   * @param words what other parties can learn
   * @param tookOff the take-off that an officer has noted on this node, or null
   */
  public record BroadFlight(
      List<FlightViews.Volume> privateVolumes,
      List<String> squares,
      Sentence words,
      @Nullable Instant tookOff) {}

  /**
   * The consequences of declaring a flight broadly.
   *
   * @param brokenRules the rules of the terms that the blocks fail and the route does not, and a
   *     warning if the flight has been exact
   * @param exceptions the ways in which this node would by itself reveal more than the blocks
   * @param conflictsOfBlocks how many of the flight's conflicts the exact flight would not have, as
   *     far as this node knows
   */
  public record BroadPreview(
      List<FlightViews.Volume> blocks,
      BroadFlight flight,
      List<Sentence> brokenRules,
      List<Sentence> exceptions,
      int conflictsOfBlocks) {}

  /**
   * What would come of making a broad flight exact, as far as this node knows without asking. Each
   * list has the references of the other parties' flights with which the blocks conflict.
   *
   * @param version the version of the notice that was examined
   * @param cleared the flights of which the route is clear
   * @param remaining the flights with which the route conflicts too
   * @param unknown the flights of which too little has been disclosed to tell
   * @param outcome a description of these lists
   * @param disclosure what other parties could then learn
   */
  public record ExactPreview(
      int version,
      List<String> cleared,
      List<String> remaining,
      List<String> unknown,
      Sentence outcome,
      Sentence disclosure) {}

  /**
   * A broad flight whose blocks have begun or ended, so that it should be activated or ended.
   *
   * @param name the flight's label, or else its reference
   */
  public record StateDue(String entity, String name, int version, NoticeStatus next) {}
}
