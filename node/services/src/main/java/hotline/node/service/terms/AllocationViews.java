package hotline.node.service.terms;

import hotline.airspace.AgreedMinima;
import hotline.api.view.AllocatedLevels;
import hotline.api.view.AllocatedLevels.AllocatedBand;
import hotline.api.view.AllocatedLevels.LevelRegion;
import hotline.line.base.QuantityFormat;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelAllocation.Share;
import hotline.line.terms.Terms;
import hotline.line.terms.ZoneFields;
import hotline.node.base.BoundedMap;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the view of the allocation of levels in some terms. */
final class AllocationViews {
  private static final int CACHED_ALLOCATIONS_MAX = 16;

  private record Geometry(List<Share> shares, AgreedMinima minima) {}

  /** Many pages read the terms, and the cautions are slow to compute. */
  private static final Map<Geometry, List<Sentence>> CAUTIONS =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_ALLOCATIONS_MAX));

  private AllocationViews() {}

  /** Returns the view, or null if the terms have no allocation, not even an invalid one. */
  static @Nullable AllocatedLevels of(Terms terms) {
    LevelAllocation allocation = LevelAllocation.of(terms);
    if (allocation.isEmpty() && allocation.problems().isEmpty()) {
      return null;
    }
    Map<List<Object>, List<Share>> byRegion = new LinkedHashMap<>();
    List<String> hiddenZones = new ArrayList<>();
    for (Share share : allocation.shares()) {
      byRegion
          .computeIfAbsent(List.of(share.cells(), share.outline()), _ -> new ArrayList<>())
          .add(share);
      if (nameOfRegion(share, terms).isPresent()) {
        share.zones().forEach(zone -> hiddenZones.add(zone.zone()));
      }
    }
    return new AllocatedLevels(
        byRegion.values().stream().map(shares -> toView(shares, terms)).toList(),
        hiddenZones,
        allocation.problems(),
        CAUTIONS.computeIfAbsent(
            new Geometry(allocation.shares(), terms.minima()),
            key -> allocation.findCautions(key.minima())));
  }

  private static Optional<Sentence> nameOfRegion(Share share, Terms terms) {
    return ZoneFields.coversArea(share, terms)
        ? Optional.of(Sentence.of("levels.region.area"))
        : ZoneFields.placeOf(share, terms)
            .map(zone -> Sentence.of("levels.region.zone", zone.title()));
  }

  private static LevelRegion toView(List<Share> shares, Terms terms) {
    Share first = shares.getFirst();
    return new LevelRegion(
        nameOfRegion(first, terms)
            .orElseGet(() ->
                Sentence.of(
                    "levels.region.corners", QuantityFormat.formatPositions(first.outline()))),
        shares.stream()
            .flatMap(share ->
                share.bands().stream()
                    .map(band ->
                        new AllocatedBand(
                            share.party(), band.lowest(), band.highest(), band.toString())))
            .sorted(Comparator.comparingInt(AllocatedBand::lowestLevel).reversed())
            .toList());
  }
}
