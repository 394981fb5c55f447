package hotline.api.query;

import hotline.api.RefusalCodes;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Publishes a method of a {@link LineApi} feature under {@code /line/v1}. The server, the OpenAPI
 * document and the client are derived from this annotation. Parameters go in the path or the query
 * string of a GET. A method that takes a record or a byte array becomes a POST with that body.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Query {
  /** The path template, relative to {@code /line/v1}. */
  String value();

  /** The summary in the OpenAPI document, without a full stop. */
  String summary();

  /** The media type of the response, or an empty string if the response is JSON. */
  String media() default "";

  /**
   * Whether the query still works while the node's record is unavailable and only urgent messages
   * can be sent.
   */
  boolean urgent() default false;

  /** The maximum size of a binary request body, in bytes. */
  int bytesMax() default 0;

  /** The error code that the client receives if the annotated method throws {@code BadInput}. */
  String badInput() default RefusalCodes.NOT_UNDERSTOOD;
}
