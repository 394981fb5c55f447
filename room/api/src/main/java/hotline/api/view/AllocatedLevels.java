package hotline.api.view;

import hotline.text.Sentence;
import java.util.List;

/**
 * The flight levels that the terms give to the parties.
 *
 * @param regions the regions in which levels are allocated. Invalid allocations are omitted.
 * @param hiddenZones the names of the zones that only state an allocation for the area or for
 *     another zone, and so are not places of their own
 * @param problems why some allocations in the terms are not used
 * @param cautions the allocations in neighbouring zones that are used, but do not keep the minima
 */
public record AllocatedLevels(
    List<LevelRegion> regions,
    List<String> hiddenZones,
    List<Sentence> problems,
    List<Sentence> cautions) {

  /** A region with its bands, the highest first. The levels between them are shared. */
  public record LevelRegion(Sentence title, List<AllocatedBand> bands) {}

  /** The flight levels of one party, from the lowest to the highest, in hundreds of feet. */
  public record AllocatedBand(String party, int lowestLevel, int highestLevel, String text) {}
}
