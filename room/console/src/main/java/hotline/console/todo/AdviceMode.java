package hotline.console.todo;

/**
 * How a card treats what takes time to compute: the advice for a loss of separation, and the
 * flights that a new keep-out affects.
 */
public enum AdviceMode {
  /** The card includes the advice. */
  INCLUDED,
  /** The browser keeps the advice that it already has, until the page's next update. */
  KEPT
}
