package hotline.api.query;

import hotline.api.RecordUnavailableException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs an optional query, and returns an empty result if the node's record is unavailable. Code
 * that sends or displays urgent messages uses this class, because it must work without the record.
 * An example is looking up the name of a notice that a STOP mentions.
 *
 * <p>Checking {@link LineApi#urgentOnly} first is not enough, because the record can close between
 * the check and the query.
 */
public final class IfRecordOpen {
  private IfRecordOpen() {}

  /** Returns the query's result, or an empty list if the node's record is unavailable. */
  public static <T> List<T> queryOrEmptyList(Supplier<List<T>> query) {
    return queryOrEmpty(() -> Optional.of(query.get())).orElse(List.of());
  }

  /** Returns the query's result, or empty if the node's record is unavailable. */
  public static <T> Optional<T> queryOrEmpty(Supplier<Optional<T>> query) {
    try {
      return query.get();
    } catch (RecordUnavailableException e) {
      return Optional.empty();
    }
  }
}
