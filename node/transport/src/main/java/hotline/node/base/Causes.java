package hotline.node.base;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks for an exception by its type in a chain of causes. */
public final class Causes {
  /**
   * The maximum number of causes to examine. The limit is needed because a chain of causes can be
   * circular.
   */
  private static final int CAUSE_DEPTH_MAX = 16;

  private Causes() {}

  /** Returns the first exception of the given type among {@code thrown} and its causes. */
  public static <T extends Throwable> Optional<T> find(Throwable thrown, Class<T> type) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(CAUSE_DEPTH_MAX)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }
}
