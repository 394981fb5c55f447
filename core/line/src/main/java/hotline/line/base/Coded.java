package hotline.line.base;

import hotline.record.cbor.Field;

/** A value that is encoded as a small integer in a statement's content. */
public interface Coded {
  /** Returns the number that represents this value in the encoding. */
  int code();

  /**
   * Reads a numeric code from the field and returns the element of {@code choices} that has this
   * code.
   */
  public static <E extends Coded> E read(Field field, E[] choices) {
    long code = field.integer(0, Integer.MAX_VALUE);
    for (E choice : choices) {
      if (choice.code() == code) {
        return choice;
      }
    }
    throw new IllegalArgumentException(
        "the number " + code + " is not a known code for this field");
  }
}
