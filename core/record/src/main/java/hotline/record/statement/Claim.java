package hotline.record.statement;

import org.jspecify.annotations.Nullable;

/**
 * A statement's position in its chain, as {@link ChainRules} checks it.
 *
 * @param id the statement's ID
 * @param header the statement's header
 * @param withdraws the statement that it replaces, if it is a WITHDRAW that names one
 */
public record Claim(StatementId id, Header header, @Nullable StatementId withdraws) {
  /** The key under which a WITHDRAW's content names the statement that it replaces. */
  public static final long WITHDRAWN_KEY = 1;

  public Claim {
    if (withdraws != null && header.kind() != Header.WITHDRAW) {
      throw new IllegalArgumentException("only a WITHDRAW can name a withdrawn statement");
    }
  }

  boolean isWithdraw() {
    return header.kind() == Header.WITHDRAW;
  }

  boolean isBegin() {
    return header.kind() == Header.BEGIN;
  }
}
