package hotline.record.witness;

import java.io.IOException;
import java.util.Optional;

/** Durably stores a witness's state for each origin. */
public interface WitnessStore {
  /** Returns the state for the given origin, if there is one. */
  Optional<WitnessState> load(String origin) throws IOException;

  /**
   * Replaces the state with {@code next} if its current size is {@code expectedSize}. A missing
   * state has size zero. Once this method returns true, the change survives a crash.
   *
   * @return false if the stored size differs, in which case nothing has changed
   * @throws IOException if the new state may not be durable; the caller must then withhold its
   *     cosignature
   */
  boolean replace(String origin, long expectedSize, WitnessState next) throws IOException;
}
