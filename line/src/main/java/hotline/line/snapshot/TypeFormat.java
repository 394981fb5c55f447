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
    /** Never. Whether two equal values are one object must not show in the bytes. */
    NONE,
    /** If it is the same object: all that can change. */
    IDENTITY,
    /** If it is equal: values that are large or frequent. */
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
