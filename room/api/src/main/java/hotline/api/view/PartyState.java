package hotline.api.view;

/**
 * A party's status: open ({@code IN_FORCE}), {@code SUSPENDED}, or {@code UNKNOWN} if the party has
 * not declared one.
 */
public enum PartyState {
  IN_FORCE,
  SUSPENDED,
  UNKNOWN
}
