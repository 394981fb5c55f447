package hotline.console.todo;

/** How the card of a loss of separation treats its advice, which takes time to compute. */
public enum AdviceMode {
  /** The card includes the advice. */
  INCLUDED,
  /** The browser keeps the advice that it already has, until the page's next update. */
  KEPT,
  /** The card has no advice, because its alert is past. */
  OMITTED
}
