package hotline.api.request;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Publishes a {@link Request} as a POST operation under {@code /line/v1}, and names the right that
 * it requires. The server, the OpenAPI document, the client and the pages' forms are derived from
 * this annotation and from the request's components. Components named in the path template go in
 * the path, those marked {@link InQuery} go in the query string, a {@code byte[]} is the whole
 * body, and all others are members of a JSON object.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Operation {
  /**
   * The URL path templates of the operation, relative to {@code /line/v1}. If a variable in a
   * template names a field of an enum type, the operation has one path for each enum constant.
   */
  String[] path();

  /** The summary in the OpenAPI document, without a full stop. */
  String summary();

  /** The right that a signed-in user needs in order to perform the operation. */
  Right right();

  /**
   * The right that is required instead of {@link #right} if the request concerns a working group
   * case or one of its items, as identified by the first path variable. The default value, {@code
   * MACHINE}, means that {@link #right} always applies.
   */
  Right inCase() default Right.MACHINE;

  /**
   * Whether the operation is also available on an observer's node. Observers cannot make
   * statements, so this is possible only for operations that sign nothing.
   */
  boolean guests() default false;

  /** The media type of the request body, for operations that take binary data instead of JSON. */
  String media() default "application/octet-stream";

  /** The maximum size of a binary request body, in bytes. */
  int bytesMax() default 0;
}
