package hotline.api.query;

import hotline.api.view.FlightObstacle;
import hotline.api.view.LevelFinding;
import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Queries for what this party's flights must avoid, and for what their pilots must be told. They
 * send nothing to other parties, so they also work during a suspension and without the host.
 */
public interface GuidanceApi {
  /**
   * Returns the keep-outs and known blocks that one of this party's flights has yet to cross. The
   * list is empty for any other notice.
   */
  @Query(
      value = "/notices/{id}/obstacles",
      summary = "The keep-outs and blocks that a flight crosses, and what clears each")
  List<FlightObstacle> obstacles(String id);

  /**
   * Returns whether a flight is in levels that the terms allocate to another party than its own.
   * The list has at most one finding. It is empty for one of this party's flights if it is known
   * not to be. For another party's flight, it is empty unless the flight is proved to be in this
   * party's levels.
   */
  @Query(
      value = "/notices/{id}/levels",
      summary = "Whether a flight cruises or stays in levels that are allocated to another party")
  List<LevelFinding> levels(String id);

  /**
   * Returns the instructions that no officer has confirmed yet, those for keep-outs first, and then
   * the latest.
   */
  @Query(value = "/pilot-instructions", summary = "What the pilots have yet to be told")
  List<PilotInstruction> pilotInstructions();

  /**
   * What the pilot of a flight that is airborne or about to start has to be told.
   *
   * @param id identifies the instruction; it changes when the instruction does
   * @param name the flight's label if it has one, and otherwise its reference
   * @param words the instruction, such as "climb to FL320"
   * @param keepOut the id of the keep-out that the flight crosses; null after an amendment
   * @param planned whether the amendment is a move of a plan
   * @param phrase the instruction as it can be read out
   */
  record PilotInstruction(
      String id,
      String entity,
      String name,
      Sentence words,
      @Nullable String keepOut,
      boolean planned,
      @Nullable Sentence phrase) {}

  /** The instructions that share an item of the to-do list. */
  record InstructionGroup(List<PilotInstruction> instructions) {}
}
