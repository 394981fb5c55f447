package hotline.simulator.disk;

/**
 * Thrown when a simulated machine loses power in the middle of an operation. It is an {@link Error}
 * because no code in a node may handle it, just as none can handle a real power cut.
 */
public final class PowerCut extends Error {
  private static final long serialVersionUID = 1;

  private final String machine;

  /** Creates a power cut of the named machine. */
  public PowerCut(String machine) {
    super(machine + " lost its power", null, false, false);
    this.machine = machine;
  }

  /** Returns the name of the machine that lost power. */
  public String machine() {
    return machine;
  }
}
