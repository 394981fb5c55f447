package hotline.line.body;

import hotline.line.base.Coded;

/** The status that a party declares for the line, or for a part of it: open or suspended. */
public enum ChannelState implements Coded {
  /** The party declares the line open. */
  IN_FORCE(0),
  /**
   * The party has suspended the line. This stops the planning of flights, but never blocks urgent
   * messages.
   */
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
