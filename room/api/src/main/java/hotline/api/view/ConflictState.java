package hotline.api.view;

/**
 * The state of a conflict between two flights: still open, cleared, or answered UNABLE by the party
 * that was asked to move.
 */
public enum ConflictState {
  OPEN,
  CLEARED,
  UNABLE
}
