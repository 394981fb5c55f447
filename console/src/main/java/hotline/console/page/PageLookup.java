package hotline.console.page;

import java.util.List;
import java.util.function.UnaryOperator;

/** The page or file at an address. */
public sealed interface PageLookup {
  /**
   * A page.
   *
   * @param here the entry of the menu that it belongs to; empty for none
   * @param frame the page's settings for its frame
   * @param shown the messages that it puts on the screen for the first time
   */
  record Page(String title, String here, Html main, UnaryOperator<Frame> frame, List<String> shown)
      implements PageLookup {
    public Page(Object title, String here, Html main) {
      this(Html.of(title).plain(), here, main, frame -> frame, List.of());
    }

    public Page framed(UnaryOperator<Frame> how) {
      return new Page(title, here, main, how, shown);
    }

    public Page showing(List<String> messages) {
      return new Page(title, here, main, frame, messages);
    }
  }

  /** A file, or data for a script. */
  @SuppressWarnings("ArrayRecordComponent") // carried once, never compared
  record Download(String mediaType, byte[] bytes) implements PageLookup {}

  /** A file that cannot be made; the page at {@code page} says why. */
  record No(String page, FormResult result) implements PageLookup {}
}
