package hotline.api.query;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter of a {@link Query} method that is sent in the URL's query string. For a numeric
 * parameter, the annotation also gives the valid range and the default value.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface QueryParameter {
  /** The description of the parameter in the OpenAPI document. */
  String value();

  /** The smallest value that a numeric parameter accepts. */
  long min() default 1;

  /** The largest value that a numeric parameter accepts. */
  long max() default 1_000;

  /** The value that is used if the client omits a numeric parameter. */
  long defaultValue() default 100;
}
