package hotline.console.page;

import hotline.api.alarm.LostFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Collects a page's settings for the common frame around it, which {@code frame/frame.jte} renders.
 * An instance is used for a single request.
 */
public final class Frame {
  private static final String RELOAD_DELAY_SECONDS = "5";

  /** The longer reload delay after a POST, which gives the user time to read the refusal. */
  private static final String RELOAD_DELAY_AFTER_POST_SECONDS = "20";

  private final PageContext page;
  private final Assets assets;
  private final List<String> cssClasses = new ArrayList<>(List.of("frame"));
  private final List<String> scripts = new ArrayList<>(List.of(JoinedFiles.PAGE_SCRIPTS));
  private String metaRefreshContent = "";
  private Html replayBanner = Html.empty();
  private Html alarmBanner = Html.empty();
  private String alarmTitle = "";
  private List<LostFunction> losses = List.of();

  public Frame(PageContext page, Assets assets) {
    this.page = page;
    this.assets = assets;
  }

  /**
   * Makes a browser without scripts reload the page periodically. Use it only on pages without text
   * input.
   */
  public Frame withAutoReload() {
    boolean form = page.request().method().equals("POST");
    metaRefreshContent =
        form
            ? RELOAD_DELAY_AFTER_POST_SECONDS + ";url=" + page.request().path()
            : RELOAD_DELAY_SECONDS;
    return this;
  }

  /** Adds the scripts for drawing a volume on a map. */
  public Frame withDrawing() {
    scripts.addAll(Assets.MAP_SCRIPTS);
    scripts.add("draw.js");
    return this;
  }

  /**
   * Adds the banner of an incoming STOP or DISTRESS.
   *
   * @param title the text that precedes the document's title; empty if there is no such alarm
   */
  public Frame withAlarmBanner(Html banner, String title) {
    alarmBanner = banner;
    alarmTitle = title;
    return this;
  }

  /** Adds to the top bar what the officer cannot rely on at present. */
  public Frame withLosses(List<LostFunction> current) {
    losses = current;
    return this;
  }

  /** Omits the page's heading when the page is printed. */
  public Frame withPrintLayout() {
    cssClasses.add("prints");
    return this;
  }

  /** Adds a script that only this page needs. */
  public Frame withScript(String name) {
    scripts.add(name);
    return this;
  }

  /** Adds a banner that names the replayed instant. The frame itself still shows the present. */
  public Frame withReplayBanner(Html banner) {
    cssClasses.add("past");
    replayBanner = banner;
    return this;
  }

  /** Renders the whole document, including the to-do list. */
  public String renderPage(RouteResult.Page found, Html list) {
    if (found.menuPath().equals("/")) {
      cssClasses.add(Navigation.isListView(page) ? "home list-view" : "home");
      scripts.add("side-view.js");
      scripts.addAll(Assets.MAP_SCRIPTS);
    }
    String css = String.join(" ", cssClasses);
    Html body =
        new Template(
            "frame/frame",
            Map.of(
                "page", page,
                "found", found,
                "css", css,
                "list", list,
                "alarm", alarmBanner,
                "losses", losses,
                "replay", replayBanner));
    return renderDocument(
        assets, found.title(), alarmTitle, body, metaRefreshContent, scripts, true);
  }

  /** Renders a document without the frame, for a browser without a session. */
  public static String renderWithoutFrame(
      Assets assets, String title, Html body, String... scripts) {
    return renderDocument(assets, title, "", body, "", List.of(scripts), false);
  }

  private static String renderDocument(
      Assets assets,
      String title,
      String alarmTitle,
      Html body,
      String metaRefreshContent,
      List<String> scripts,
      boolean framed) {
    return new Template(
            "frame/document",
            Map.of(
                "assets",
                assets,
                "title",
                title,
                "alarm",
                alarmTitle,
                "body",
                body,
                "refresh",
                metaRefreshContent,
                "scripts",
                scripts,
                "framed",
                framed))
        .renderDocument();
  }
}
