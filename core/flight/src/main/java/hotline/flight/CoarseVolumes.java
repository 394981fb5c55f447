package hotline.flight;

import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import java.util.List;
import java.util.stream.IntStream;

/** Merges volumes, so that an amendment in flight stays within the terms' limit. */
public final class CoarseVolumes {
  private CoarseVolumes() {}

  /**
   * Returns at most {@code count} volumes that contain the given ones, by merging neighbours in the
   * list. If the count is not positive, the list is returned unchanged.
   */
  public static List<ExactVolume> atMost(
      int count, List<ExactVolume> volumes, long datumMarginFeet) {
    int size = volumes.size();
    return count < 1 || size <= count
        ? volumes
        : IntStream.range(0, count)
            .mapToObj(i -> volumes.subList(i * size / count, (i + 1) * size / count))
            .map(group -> group.size() == 1 ? group.getFirst() : merge(group, datumMarginFeet))
            .toList();
  }

  private static ExactVolume merge(List<ExactVolume> group, long datumMarginFeet) {
    Heights heights =
        group.stream()
            .map(each -> Heights.of(each.volume().heights()))
            .reduce((one, other) -> one.including(other, datumMarginFeet))
            .orElseThrow();
    return new ExactVolume(
        new Volume(
            FootprintEdges.around(group.stream().map(each -> each.volume().footprint()).toList()),
            heights.toBand(),
            GridBlocks.spanOf(group)),
        null);
  }
}
