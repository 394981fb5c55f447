package hotline.console.page;

import java.util.regex.Pattern;

/** Lists the pages that serve no purpose in a trial, which has no other party. */
public final class TrialPages {
  private static final Pattern EXCLUDED_PATHS =
      Pattern.compile(
          "/(?:flights|plan|notices|keep-out|keepouts|messages|calls|third|paper|phrases|status|watch|ask|event"
              + "|incidents|breaches|group|terms|record|keys|stick|start|report)(?:/.*)?");

  private TrialPages() {}

  /** Returns whether the node runs a trial, and the page with this path needs another party. */
  public static boolean excludes(PageContext page, String path) {
    return page.isTrial() && EXCLUDED_PATHS.matcher(path).matches();
  }
}
