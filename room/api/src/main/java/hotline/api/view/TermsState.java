package hotline.api.view;

/**
 * The state of proposed or current terms. {@code AGREED} means that all parties have signed them,
 * but they are not yet in force. {@code OVERTAKEN} means that other terms came into force while the
 * proposal was pending.
 */
public enum TermsState {
  IN_FORCE,
  PROPOSED,
  AGREED,
  REFUSED,
  WITHDRAWN,
  REPLACED,
  LAPSED,
  OVERTAKEN
}
