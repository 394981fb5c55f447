package hotline.api.request;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes how a field of a {@link Request} is entered and validated in a web form. It is needed
 * only where the field's Java type does not give enough information.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface InForm {
  /**
   * The kind of value that the field's text represents, such as a position or a time. The form
   * shows the parsed value beside the field.
   */
  Quantity as() default Quantity.TEXT;

  /**
   * The kinds of value that a text field can represent. A {@code FLOOR} is parsed together with the
   * field {@code ceiling}. An {@code END} is an end time, which is parsed relative to the time in
   * the preceding field.
   */
  enum Quantity {
    TEXT,
    /** A text that must not be empty. */
    WORDS,
    PLACE,
    FLOOR,
    TIME,
    EVENT_TIME,
    START_TIME,
    END,
    NEXT_TIME,
    FUTURE_TIME,
    PAST_TIME,
    SHA256
  }

  /**
   * Whether the values of a list field are separated by line breaks only, rather than by any white
   * space.
   */
  boolean lines() default false;

  /** Whether an integer field accepts a negative value. */
  boolean signed() default false;

  /** The largest value that an integer field accepts. */
  long max() default Long.MAX_VALUE;

  /**
   * The error code to report if the field's input is invalid, or an empty string to use the default
   * code.
   */
  String code() default "";
}
