package hotline.api.view.traffic;

import hotline.text.Sentence;

/** Why the position of a track may be false. No reason says who or what has caused it. */
public enum TrackDoubt {
  /** The aircraft's satellite navigation reports no integrity, although it is able to. */
  INTEGRITY_LOST,
  /** The position has jumped by more than the ordinary scatter of its source. */
  JUMP,
  /** The positions do not match the reported velocity, or the aircraft is too slow to be flying. */
  IMPOSSIBLE_MOTION,
  /** Another source shows the same aircraft elsewhere. */
  CONTRADICTED,
  /** Three or more aircraft have jumped to one point. */
  COMMON_POINT,
  /** The only source is a feed that another feed has shown to be late. */
  LATE,
  /** The sensor itself says that the position or the address may be false. */
  SUSPECT;

  /** Returns the words that state the doubt and its reason. */
  public Sentence describe() {
    return Sentence.of("traffic.doubt", Sentence.displayNameOf("traffic.doubt", this));
  }

  /** Returns the text that takes the place of a manoeuvre for the named aircraft. */
  public Sentence adviceFor(Object name) {
    return Sentence.of(
        "traffic.advice.doubtful", name, Sentence.displayNameOf("traffic.doubt", this));
  }
}
