package hotline.line.snapshot;

import java.util.function.BiConsumer;
import java.util.function.Function;

/** How the objects of one type are written and read. */
record TypeFormat(
    Class<?> type,
    Sharing sharing,
    BiConsumer<StateWriter, Object> writer,
    Function<StateReader, Object> reader) {

  /** When an object is written as a reference to an earlier one. */
  enum Sharing {
    /**
     * Objects are never shared, so the bytes do not depend on whether two equal values are the same
     * object.
     */
    NONE,
    /** An object is shared if it is the same instance. This is used for all mutable objects. */
    IDENTITY,
    /**
     * An object is shared if it equals an earlier one. This is used for large or frequent values.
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
