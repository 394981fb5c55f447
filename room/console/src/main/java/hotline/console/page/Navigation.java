package hotline.console.page;

import hotline.api.request.Right;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The console's tabs and the pages under each. A tab leads to its first page, and every page links
 * to the others of its tab, so each page is at most two presses away.
 */
public final class Navigation {
  /**
   * A page in the navigation.
   *
   * @param labelKey the key of its label in the language files
   * @param right the right without which the page is of no use; null if everybody can use it
   */
  public record Entry(String path, String labelKey, @Nullable Right right) {
    Entry(String path, String labelKey) {
      this(path, labelKey, null);
    }
  }

  /** A tab, with the key of its label and its pages. */
  public record Tab(String labelKey, List<Entry> entries) {
    Tab(String labelKey, Entry... entries) {
      this(labelKey, List.of(entries));
    }

    public String path() {
      return entries.getFirst().path();
    }

    /** Returns whether the tab stands apart from those of the daily work. */
    public boolean isUtility() {
      return path().equals("/settings") || path().equals("/help");
    }

    /** Returns the pages that are offered to the visitor. */
    public List<Entry> entriesFor(PageContext page) {
      return entries.stream()
          .filter(entry -> entry.right() == null || page.offers(entry.right()))
          .filter(entry -> !isExcluded(page, entry.path()))
          .filter(entry -> page.hasAdminLinks() || !firstSegment(entry.path()).equals("/admin"))
          .toList();
    }
  }

  /** The tabs, in the order in which they are displayed. */
  public static final List<Tab> TABS =
      List.of(
          new Tab("frame.home", new Entry("/", "frame.home")),
          new Tab(
              "menu.flights",
              new Entry("/flights", "menu.flights"),
              new Entry("/plan", "menu.plan"),
              new Entry("/notices/new", "flights.new", Right.SPEAK),
              new Entry("/notices/import", "notices.import.title", Right.SPEAK),
              new Entry("/points", "points.title"),
              new Entry("/report", "report.title")),
          new Tab(
              "menu.messages",
              new Entry("/messages", "menu.messages"),
              new Entry("/messages/new", "messages.new.title", Right.SPEAK),
              new Entry("/keepouts", "keepouts.title"),
              new Entry("/calls", "calls.title"),
              new Entry("/third", "menu.third"),
              new Entry("/paper", "menu.paper")),
          new Tab(
              "menu.traffic",
              new Entry("/traffic", "menu.traffic"),
              new Entry("/encounters", "encounters.title")),
          new Tab(
              "menu.line",
              new Entry("/status", "menu.status"),
              new Entry("/terms", "menu.terms"),
              new Entry("/record", "menu.record"),
              new Entry("/replay", "menu.replay"),
              new Entry("/watch", "menu.watch"),
              new Entry("/todo", "todo.title")),
          new Tab(
              "menu.cases",
              new Entry("/incidents", "menu.incidents"),
              new Entry("/breaches", "menu.breaches"),
              new Entry("/group", "menu.group")),
          new Tab(
              "settings.title",
              new Entry("/settings", "settings.title"),
              new Entry("/keys", "keys.title"),
              new Entry("/layers", "layers.title"),
              new Entry("/stick", "stick.title"),
              new Entry("/connectors", "connectors.title"),
              new Entry("/phrases", "phrases.title"),
              new Entry("/admin", "admin.node.title"),
              new Entry("/admin/accounts", "admin.users.title"),
              new Entry("/admin/tokens", "admin.tokens.title")),
          new Tab(
              "help.title",
              new Entry("/help", "help.guide"),
              new Entry("/help/card", "help.card"),
              new Entry("/start", "start.title")));

  /** The pages that serve no purpose if the other party receives urgent messages only. */
  private static final Set<String> FULL_NODE_PATHS =
      Set.of("/incidents", "/breaches", "/group", "/stick");

  private Navigation() {}

  /** Returns the tabs that have a page on this line. */
  public static List<Tab> tabsFor(PageContext page) {
    return TABS.stream().filter(tab -> !isExcluded(page, tab.path())).toList();
  }

  /** Returns whether a trial or the other party's profile excludes the page with the given path. */
  public static boolean isExcluded(PageContext page, String path) {
    return TrialPages.excludes(page, path)
        || (page.hasUrgentProfile() && FULL_NODE_PATHS.contains(path));
  }

  /**
   * Returns the tab to which a page belongs, if any.
   *
   * @param menuPath the page's {@link RouteResult.Page#menuPath}
   */
  public static Optional<Tab> findTab(PageContext page, String menuPath) {
    String section = firstSegment(menuPath.isEmpty() ? page.request().path() : menuPath);
    return TABS.stream()
        .filter(tab ->
            tab.entries().stream().anyMatch(entry -> firstSegment(entry.path()).equals(section)))
        .findFirst();
  }

  private static String firstSegment(String path) {
    int end = path.indexOf('/', 1);
    return end < 0 ? path : path.substring(0, end);
  }

  /**
   * Returns whether a phone shows the watch page's list rather than its map. The map is shown if
   * the address asks for it, or names a selection, a place or a past instant.
   */
  public static boolean isListView(PageContext page) {
    String view = page.request().queryParameter("view");
    return view.isEmpty()
        ? Stream.of("select", "lat", "at")
            .map(page.request()::queryParameter)
            .allMatch(String::isEmpty)
        : !view.equals("map");
  }
}
