package hotline.api.view.traffic;

import java.util.function.Supplier;

/**
 * Says whether the current request may see what other parties have reported of their aircraft's
 * positions, and what is derived from that. A named token may not.
 *
 * <p>A view that holds such data implements {@link Restricted}, and needs nothing else. Only a
 * query that merges such data into other values, such as totals, must call {@link #isWithheld}. It
 * must do so on the request's thread, and must not cache the result for other readers.
 */
public final class SharedPositionAccess {
  private static final ScopedValue<Boolean> WITHHELD = ScopedValue.newInstance();

  /** A view that is written as JSON {@code null} while shared positions are withheld. */
  public interface Restricted {}

  private SharedPositionAccess() {}

  /** Runs the handler of a request that may not see shared positions. */
  public static <T> T runWithheld(Supplier<T> handler) {
    return ScopedValue.where(WITHHELD, true).call(handler::get);
  }

  public static boolean isWithheld() {
    return WITHHELD.isBound();
  }
}
