package hotline.node.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** How a component of a {@link Request} is typed in a form, where its type does not say it. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface InForm {
  /** The quantity of a text; the form reads it back beside its field. */
  Quantity as() default Quantity.TEXT;

  /**
   * The meanings of a text. A floor is read with the field {@code ceiling}; an end follows its
   * time.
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

  /** For a list: whether each line is a value; else each word is. */
  boolean lines() default false;

  /** For a whole number: the greatest value. */
  long max() default Long.MAX_VALUE;

  /** The stable code of the refusal, if it has one of its own. */
  String code() default "";
}
