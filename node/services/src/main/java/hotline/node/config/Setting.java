package hotline.node.config;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes a component of {@link Settings}. The setting's key is the component's name in kebab
 * case.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Setting {
  /**
   * The description of the setting. It appears as a comment in the settings file and as the help
   * text of the command-line flag.
   */
  String help();

  /** The setting's default value in TOML syntax, or an empty string if it has none. */
  String defaultValue() default "";

  /**
   * An example value in TOML syntax, which the generated settings file shows instead of the
   * default.
   */
  String example() default "";

  /**
   * The setting's command-line flag and the label of its value, such as {@code --party NAME}, or an
   * empty string if it has no flag.
   */
  String flag() default "";
}
