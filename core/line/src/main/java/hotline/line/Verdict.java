package hotline.line;

import hotline.line.base.Coded;

/** Whether an entry of the record was accepted, refused or void. */
public enum Verdict implements Coded {
  /** The entry was accepted and takes effect. */
  ACCEPTED(0),
  /**
   * A rule refused the entry. It stays in the record and uses up its sequence number, but does not
   * take effect.
   */
  REFUSED(1),
  /**
   * The host should not have ordered the entry. It changes nothing and is evidence against the
   * host.
   */
  VOID(2);

  private final int code;

  Verdict(int code) {
    this.code = code;
  }

  @Override
  public int code() {
    return code;
  }
}
