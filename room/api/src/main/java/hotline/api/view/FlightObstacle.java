package hotline.api.view;

import hotline.text.Sentence;
import java.util.List;

/**
 * A keep-out, or a block of another party, that one of this party's flights crosses.
 *
 * @param id the id of the keep-out's message, or of the block's notice
 * @param name names the obstacle and its party
 * @param volumes its airspace, as far as this node knows it
 * @param choices the changes that each clear this obstacle; they are not checked against anything
 *     else
 */
public record FlightObstacle(
    String id,
    boolean keepOut,
    Sentence name,
    List<FlightViews.Volume> volumes,
    List<Choice> choices) {

  /**
   * A change of the whole flight's level or time. It is not subject to the limits of a move.
   *
   * @param verticalFeet the change of level; positive is up
   * @param seconds the delay
   * @param words the result, such as "at or above FL260"
   * @param refused whether a suspension would refuse the changed flight
   */
  public record Choice(long verticalFeet, long seconds, Sentence words, boolean refused) {
    /** Returns {@code above}, {@code below} or {@code after}, which identifies the choice. */
    public String direction() {
      return verticalFeet == 0 ? "after" : verticalFeet > 0 ? "above" : "below";
    }
  }

  /** Describes the obstacle and what clears it. */
  public Sentence describe() {
    return Sentence.of("obstacle.crosses", name)
        .followedBy(
            choices.isEmpty()
                ? Sentence.of("obstacle.no-choice")
                : Sentence.of(
                    "obstacle.choices", either(choices.stream().map(Choice::words).toList())));
  }

  /** Joins one or more alternatives, so that they cannot be read as if all were required. */
  public static Sentence either(List<Sentence> alternatives) {
    return alternatives.stream()
        .reduce((one, other) -> Sentence.of("obstacle.or", one, other))
        .orElseThrow();
  }
}
