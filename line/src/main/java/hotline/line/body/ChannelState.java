package hotline.line.body;

import hotline.line.base.Coded;

/** The state that a party declares for its channel. */
public enum ChannelState implements Coded {
  /** The party's obligations apply. */
  IN_FORCE(0),
  /** The party has paused its obligations. */
  SUSPENDED(1);

  private final int code;

  ChannelState(int code) {
    this.code = code;
  }

  @Override
  public int code() {
    return code;
  }
}
