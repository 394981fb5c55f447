package hotline.safetynet.flight;

import hotline.line.base.EntityId;
import hotline.line.message.Arrangement;
import java.util.List;
import java.util.Optional;

/**
 * The arrangements that bind the pilots of this party.
 *
 * @param isComplete false while the conflicts are being restored. The absence of an arrangement
 *     then does not show that it has ended.
 */
public record BindingArrangements(List<Binding> all, boolean isComplete) {
  public static final BindingArrangements UNKNOWN = new BindingArrangements(List.of(), false);

  /**
   * An arrangement, as it applies to one of this party's flights.
   *
   * @param id the ID of its proposal
   * @param compliesFromUs when the pilot must have begun to comply, in µs since 1970 UTC
   * @param lowestSeaFt the least height of sea level above the ellipsoid in the agreed place
   * @param highestSeaFt the greatest such height
   * @param allowanceFt the error that is allowed for in a height above sea level
   */
  public record Binding(
      String id,
      EntityId flight,
      Arrangement arrangement,
      long compliesFromUs,
      long lowestSeaFt,
      long highestSeaFt,
      long allowanceFt) {}

  public Optional<Binding> find(String id) {
    return all.stream().filter(each -> each.id().equals(id)).findFirst();
  }
}
