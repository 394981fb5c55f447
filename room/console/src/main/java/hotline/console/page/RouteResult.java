package hotline.console.page;

import hotline.api.view.Content;
import java.util.List;
import java.util.function.UnaryOperator;

/** The result of routing a request: a page, a download, or a refused download. */
public sealed interface RouteResult {
  /**
   * A page to be rendered inside the frame.
   *
   * @param menuPath the path of the menu entry that it belongs to; empty for none
   * @param frameSettings applies the page's settings to the frame
   * @param displayedMessageIds the ids of the messages that it displays for the first time
   */
  record Page(
      String title,
      String menuPath,
      Html main,
      UnaryOperator<Frame> frameSettings,
      List<String> displayedMessageIds)
      implements RouteResult {
    public Page(Object title, String menuPath, Html main) {
      this(Html.of(title).toPlainText(), menuPath, main, frameSettings -> frameSettings, List.of());
    }

    public Page withFrameSettings(UnaryOperator<Frame> settings) {
      return new Page(title, menuPath, main, settings, displayedMessageIds);
    }

    public Page withDisplayedMessages(List<String> messages) {
      return new Page(title, menuPath, main, frameSettings, messages);
    }
  }

  /** A file, or data for a script. */
  record Download(String mediaType, Content content) implements RouteResult {
    public Download(String mediaType, byte[] bytes) {
      this(mediaType, Content.of(bytes));
    }
  }

  /** A download that was refused. The page at {@code page} is shown instead, with the reason. */
  record RefusedDownload(String page, FormResult result) implements RouteResult {}
}
