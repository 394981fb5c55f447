package hotline.safetynet.flight;

/** Where a member of a formation is in relation to its leader. */
public enum MemberPlace {
  /** It flies with the leader. */
  TOGETHER,
  /** It has left the leader, and has not been seen to rejoin or land. */
  SPLIT_OFF,
  /** It is away from the leader, and is identified with another active flight of this party. */
  OWN_FLIGHT,
  ON_GROUND,
  /** No single track with a recent, trusted position matches it. */
  NOT_SEEN
}
