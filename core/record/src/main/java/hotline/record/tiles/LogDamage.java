package hotline.record.tiles;

/** Thrown when a file of a log does not match the checkpoint. */
public final class LogDamage extends LogException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final long firstEntry;
  private final long endEntry;

  LogDamage(String file, long firstEntry, long endEntry, String sentence) {
    super("log.damaged", sentence);
    this.file = file;
    this.firstEntry = firstEntry;
    this.endEntry = endEntry;
  }

  /** Returns the path of the damaged file, relative to the log's directory. */
  public String file() {
    return file;
  }

  /** Returns the index of the first entry affected by the damage. */
  public long firstEntry() {
    return firstEntry;
  }

  /** Returns the index after the last entry affected by the damage. */
  public long endEntry() {
    return endEntry;
  }
}
