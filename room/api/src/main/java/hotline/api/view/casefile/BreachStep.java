package hotline.api.view.casefile;

/**
 * The kinds of follow-up to a breach claim: a comment, a reduction of the claim's scope, or its
 * withdrawal.
 */
public enum BreachStep {
  COMMENT,
  NARROWED,
  WITHDRAWN
}
