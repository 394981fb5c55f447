package hotline.node.service.notice;

import hotline.airspace.Cells;
import hotline.api.view.FlightViews;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Builds the lists in views of notices so that they need little memory. Another party decides how
 * many notices there are, and every page or request that lists them has views of its own.
 */
final class CompactViews {
  /** The number of notices up to which all views are built at once, and so show one instant. */
  private static final int EAGER_VIEWS_MAX = 5_000;

  private CompactViews() {}

  /** A notice's position in a list, and the means to build its view. */
  record Listed(Instant start, String entity, Supplier<FlightViews.Notice> view) {}

  /**
   * Returns the views, soonest first. In a long list, a view is built when it is read, and is built
   * again if the memory was needed in the meantime.
   */
  static List<FlightViews.Notice> soonestFirst(List<Listed> notices) {
    List<Listed> sorted =
        notices.stream()
            .sorted(Comparator.comparing(Listed::start).thenComparing(Listed::entity))
            .toList();
    if (sorted.size() <= EAGER_VIEWS_MAX) {
      return sorted.stream().map(each -> each.view().get()).toList();
    }
    var built = new AtomicReferenceArray<SoftReference<FlightViews.Notice>>(sorted.size());
    return new AbstractList<>() {
      @Override
      public FlightViews.Notice get(int index) {
        SoftReference<FlightViews.Notice> known = built.get(index);
        FlightViews.Notice view = known == null ? null : known.get();
        if (view == null) {
          view = sorted.get(index).view().get();
          built.set(index, new SoftReference<>(view));
        }
        return view;
      }

      @Override
      public int size() {
        return sorted.size();
      }
    };
  }

  /** Returns the tokens of the distinct cells. A token is formatted when it is read. */
  static List<String> cellTokens(LongStream cellIds) {
    long[] ids = cellIds.distinct().toArray();
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        return Cells.token(ids[index]);
      }

      @Override
      public int size() {
        return ids.length;
      }
    };
  }
}
