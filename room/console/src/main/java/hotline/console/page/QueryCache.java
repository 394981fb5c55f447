package hotline.console.page;

import hotline.api.query.LineApi;
import hotline.api.query.LineView;
import hotline.api.query.TodoApi;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.traffic.TrafficViews.Track;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the results of the most expensive queries for the duration of one request. The to-do list,
 * the map and the side view all need these results, and with heavy traffic each query builds
 * hundreds of views. Sharing the results also makes all parts of a page show the same conflicts.
 *
 * <p>This class is not thread-safe.
 */
public final class QueryCache {
  private final LineView view;
  private @Nullable List<FlightViews.Notice> notices;
  private @Nullable List<FlightViews.Conflict> conflicts;
  private @Nullable List<FlightViews.Conflict> allConflicts;
  private @Nullable Set<String> sharedConflictNames;
  private @Nullable List<KeepOutViews.KeepOut> keepOuts;
  private TodoApi.@Nullable Listing listing;
  private @Nullable Map<String, Track> tracksById;

  QueryCache(LineView view) {
    this.view = view;
  }

  /** Returns the notices that have not been ended. */
  List<FlightViews.Notice> liveNotices() {
    if (notices == null) {
      notices = view.notices().notices(false);
    }
    return notices;
  }

  /** Returns the to-do list, which the frame and the strips must read alike. */
  public TodoApi.Listing todoListing(Supplier<TodoApi.Listing> query) {
    if (listing == null) {
      listing = query.get();
    }
    return listing;
  }

  /** Returns the tracks, in which every card of an area warning looks up its aircraft. */
  public Map<String, Track> tracksById(Supplier<Map<String, Track>> query) {
    if (tracksById == null) {
      tracksById = query.get();
    }
    return tracksById;
  }

  /**
   * Adopts the open conflicts that the to-do list has read, unless they have been queried already.
   */
  public void adoptOpenConflicts(List<FlightViews.Conflict> listed) {
    if (conflicts == null) {
      conflicts = listed;
    }
  }

  /**
   * Determines the shared names from the conflicts of the to-do list, so that rendering the list
   * never waits for a query of the conflicts.
   */
  public void adoptConflictNames(List<FlightViews.Conflict> listed) {
    sharedConflictNames = sharedNamesOf(listed);
  }

  /** Returns whether several open conflicts have this name. */
  public boolean isSharedConflictName(String name) {
    if (sharedConflictNames == null) {
      sharedConflictNames = sharedNamesOf(openConflicts());
    }
    return sharedConflictNames.contains(name);
  }

  private static Set<String> sharedNamesOf(List<FlightViews.Conflict> conflicts) {
    Set<String> seen = new HashSet<>();
    Set<String> shared = new HashSet<>();
    for (FlightViews.Conflict conflict : conflicts) {
      String name = conflict.name();
      if (!seen.add(name)) {
        shared.add(name);
      }
    }
    return shared;
  }

  /** Returns the conflicts that have not been cleared. */
  List<FlightViews.Conflict> openConflicts() {
    if (conflicts == null) {
      conflicts = view.conflicts().conflicts(false);
    }
    return conflicts;
  }

  /** Returns the keep-outs in effect. They are not kept for past instants. */
  List<KeepOutViews.KeepOut> keepOuts() {
    if (keepOuts == null) {
      keepOuts = view instanceof LineApi api ? api.keepOuts().keepOutsInEffect() : List.of();
    }
    return keepOuts;
  }

  /** Returns the open and the cleared conflicts. */
  List<FlightViews.Conflict> allConflicts() {
    if (allConflicts == null) {
      allConflicts = view.conflicts().conflicts(true);
    }
    return allConflicts;
  }
}
