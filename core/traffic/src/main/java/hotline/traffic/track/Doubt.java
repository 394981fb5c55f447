package hotline.traffic.track;

/** The reason why the position of a track may be false. */
public enum Doubt {
  /** The aircraft's satellite navigation reports no integrity, although it is able to. */
  INTEGRITY_LOST,
  /** The position has jumped by more than the ordinary scatter of its source. */
  JUMP,
  /** The aircraft is too slow to be flying, or its positions are far from matching its speed. */
  IMPOSSIBLE_MOTION,
  /** A source that is at least as reliable shows the same address elsewhere. */
  CONTRADICTED,
  /** Three or more aircraft have jumped to one point, which is typical of spoofing. */
  COMMON_POINT,
  /** The only source is a feed that another feed has shown to be late. */
  LATE,
  /** The sensor itself says that the position or the address may be false. */
  SUSPECT
}
