package hotline.line.terms;

import hotline.record.merkle.Hash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A mutable builder of {@link Terms}. A clause that is not set gets its default value. This class
 * is not thread-safe.
 */
public final class TermsDraft {
  private final Map<Clause<?>, Object> valuesByClause;
  private long number = 1;
  private Optional<Hash> previous = Optional.empty();

  TermsDraft(Map<Clause<?>, Object> valuesByClause) {
    this.valuesByClause = new HashMap<>(valuesByClause);
  }

  public TermsDraft setSerialNumber(long newNumber) {
    number = newNumber;
    return this;
  }

  public TermsDraft setPreviousTermsHash(Optional<Hash> previousHash) {
    previous = previousHash;
    return this;
  }

  public <T> TermsDraft set(Clause<T> clause, T value) {
    if (!Terms.CLAUSES.contains(clause)) {
      throw new IllegalStateException("add " + clause.name() + " to Terms.CLAUSES");
    }
    valuesByClause.put(clause, value instanceof List<?> list ? List.copyOf(list) : value);
    return this;
  }

  /**
   * Builds and validates the terms.
   *
   * @throws IllegalArgumentException if they are inconsistent; the message gives the reason
   */
  public Terms build() {
    Terms.CLAUSES.forEach(clause -> valuesByClause.computeIfAbsent(clause, Clause::initialValue));
    return new Terms(number, previous, valuesByClause);
  }
}
