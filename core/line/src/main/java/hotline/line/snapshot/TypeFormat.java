package hotline.line.snapshot;

import java.util.function.BiConsumer;
import java.util.function.Function;

/** Defines how the objects of one type are written to a snapshot and read from it. */
record TypeFormat(
    Class<?> type,
    Sharing sharing,
    BiConsumer<StateWriter, Object> writer,
    Function<StateReader, Object> reader) {

  /**
   * The condition under which an object is written as a reference to one that was written earlier.
   */
  enum Sharing {
    /**
     * The object is always written in full, never as a reference to an earlier one. The snapshot
     * therefore does not depend on whether two equal values are the same instance.
     */
    NONE,
    /**
     * An object is written as a reference if the same instance was written earlier. This is used
     * for all mutable objects.
     */
    IDENTITY,
    /**
     * An object is written as a reference if an equal object was written earlier. This is used for
     * large or frequent values.
     */
    EQUALITY
  }

  static <T> TypeFormat of(
      Class<T> type,
      Sharing sharing,
      BiConsumer<StateWriter, T> writer,
      Function<StateReader, Object> reader) {
    return new TypeFormat(
        type, sharing, (out, value) -> writer.accept(out, type.cast(value)), reader);
  }
}
