package hotline.api.view.traffic;

/** The wording by which a node recognises a WARNING about two aircraft. */
public final class TrafficWarning {
  /**
   * The question in every WARNING that a node drafts for an alert. The receiving console offers
   * answers that fit it. Released nodes send the same words, so they must not change.
   */
  public static final String QUESTION = "Is one yours? Say what it will do.";

  /** The words with which a WARNING begins to state what the sender's node has advised. */
  public static final String ADVICE_CLAIM = "Advice on our screen for our aircraft";

  private TrafficWarning() {}
}
