package hotline.api.request;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An optional text field of {@link MessageRequest.Send} whose user interface is generated
 * automatically. The command line offers it as the option {@code --NAME}, and the web form as a
 * field whose label has the key {@code message.form.NAME}.
 */
public record MessageField(String name, Offered offered) {
  private static final List<RecordComponent> SEND_REQUEST_COMPONENTS =
      List.of(MessageRequest.Send.class.getRecordComponents());

  public static final List<MessageField> ALL =
      SEND_REQUEST_COMPONENTS.stream()
          .filter(each -> each.isAnnotationPresent(Offered.class))
          .map(each -> new MessageField(each.getName(), each.getAnnotation(Offered.class)))
          .toList();

  /** Marks a component of {@link MessageRequest.Send} as a {@link MessageField}. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  public @interface Offered {
    /**
     * The placeholder that represents the option's value in the command-line help, such as {@code
     * TIME}.
     */
    String label();

    String help();

    /** The maximum length of the form field, in characters. */
    int max() default 40;
  }

  /**
   * Returns a copy of {@code request} with its optional fields filled in. The value of each field
   * is obtained by passing the field's name to {@code values}.
   */
  public static MessageRequest.Send withOptionalFields(
      MessageRequest.Send request, Function<String, @Nullable String> values) {
    Class<?>[] types =
        SEND_REQUEST_COMPONENTS.stream().map(RecordComponent::getType).toArray(Class[]::new);
    List<@Nullable Object> arguments = new ArrayList<>();
    try {
      for (RecordComponent each : SEND_REQUEST_COMPONENTS) {
        arguments.add(
            each.isAnnotationPresent(Offered.class)
                ? values.apply(each.getName())
                : each.getAccessor().invoke(request));
      }
      return MessageRequest.Send.class.getConstructor(types).newInstance(arguments.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot copy MessageRequest.Send by reflection", e);
    }
  }
}
