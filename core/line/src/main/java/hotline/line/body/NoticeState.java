package hotline.line.body;

import hotline.line.base.Coded;
import java.util.EnumSet;
import java.util.Set;

/** The life-cycle state of a notice. */
public enum NoticeState implements Coded {
  /** The flight has been declared to all parties and is not yet active. */
  ACCEPTED(0),
  /** The flight is active, and the aircraft is flying within its declared volumes. */
  ACTIVATED(1),
  /** The aircraft has left its declared volumes, and intends to return to them. */
  NONCONFORMING(2),
  /**
   * The aircraft has left its declared volumes and will not return to them. Other aircraft must
   * keep clear of it.
   */
  CONTINGENT(3),
  /** The flight is over and its airspace is free. */
  ENDED(4);

  private final int code;

  NoticeState(int code) {
    this.code = code;
  }

  @Override
  public int code() {
    return code;
  }

  /** Returns whether the aircraft is deviating from its notice. */
  public boolean isDeviating() {
    return this == NONCONFORMING || this == CONTINGENT;
  }

  /**
   * Returns the states that may follow this one. The transitions are those of ASTM F3548-21, except
   * that there is no return to {@code ACCEPTED}.
   */
  public Set<NoticeState> allowedNextStates() {
    return switch (this) {
      case ACCEPTED -> EnumSet.of(ACTIVATED, NONCONFORMING, CONTINGENT, ENDED);
      case ACTIVATED -> EnumSet.of(NONCONFORMING, CONTINGENT, ENDED);
      case NONCONFORMING -> EnumSet.of(ACTIVATED, CONTINGENT, ENDED);
      case CONTINGENT -> EnumSet.of(ENDED);
      case ENDED -> EnumSet.noneOf(NoticeState.class);
    };
  }
}
