package hotline.line.disclosure;

import hotline.airspace.CellSets;
import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import hotline.line.base.ExtentCodec;
import hotline.line.terms.Granularity;
import hotline.line.terms.Limits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Divides airspace into enquiries that stay within the limits of the terms. */
public final class Enquiries {
  /** The maximum number of enquiry-sized parts into which one extent may be split. */
  static final int PARTS_PER_EXTENT_MAX = 512;

  private Enquiries() {}

  /**
   * Returns enquiries that together cover the extents. Extents that are too large are split, and
   * consecutive small ones share an enquiry.
   *
   * @return empty if the terms allow no such enquiries, or if one extent would need more than
   *     {@value #PARTS_PER_EXTENT_MAX}
   */
  public static Optional<List<Extents>> planEnquiriesCovering(
      Collection<Extent> extents, Granularity granularity, Limits limits) {
    List<Extents> enquiries = new ArrayList<>();
    for (Extent extent : extents) {
      Optional<List<Extent>> parts =
          splitToFitLimits(Rounding.roundOutward(extent, granularity), granularity, limits);
      if (parts.isEmpty()) {
        return Optional.empty();
      }
      parts.get().forEach(part -> appendToLastOrNewEnquiry(enquiries, part, granularity, limits));
    }
    return Optional.of(enquiries);
  }

  private static void appendToLastOrNewEnquiry(
      List<Extents> enquiries, Extent part, Granularity granularity, Limits limits) {
    if (!enquiries.isEmpty()
        && enquiries.getLast().list().size() < ExtentCodec.EXTENTS_PER_NOTICE_MAX) {
      List<Extent> extendedEnquiry = new ArrayList<>(enquiries.getLast().list());
      extendedEnquiry.add(part);
      if (DisclosurePolicy.checkEnquiryLimits(new Extents(extendedEnquiry), granularity, limits)
          .isEmpty()) {
        enquiries.set(enquiries.size() - 1, new Extents(extendedEnquiry));
        return;
      }
    }
    enquiries.add(new Extents(List.of(part)));
  }

  private static Optional<List<Extent>> splitToFitLimits(
      Extent extent, Granularity granularity, Limits limits) {
    long durationMaxUs = Rounding.roundDown(limits.enquiryDurationUs(), granularity.timeUs());
    List<Extent> parts = new ArrayList<>();
    Deque<Extent> pending = new ArrayDeque<>(List.of(extent));
    while (!pending.isEmpty()) {
      if (durationMaxUs == 0 || parts.size() + pending.size() > PARTS_PER_EXTENT_MAX) {
        return Optional.empty();
      }
      Extent next = pending.pop();
      TimeInterval times = next.times();
      if (times.endUs() - times.startUs() > durationMaxUs) {
        long splitAtUs = times.startUs() + durationMaxUs;
        pending.push(
            new Extent(next.cells(), next.heights(), new TimeInterval(splitAtUs, times.endUs())));
        pending.push(
            new Extent(next.cells(), next.heights(), new TimeInterval(times.startUs(), splitAtUs)));
      } else if (new Extents(List.of(next)).cellCountAtLevel(granularity.cellLevelMax())
          > limits.enquiryCells()) {
        CellSets.halves(next.cells())
            .forEach(half -> pending.push(new Extent(half, next.heights(), times)));
      } else {
        parts.add(next);
      }
    }
    return Optional.of(parts);
  }
}
