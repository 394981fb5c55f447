package hotline.console;

import hotline.api.RefusedException;
import hotline.api.page.Pages;
import hotline.api.request.Acting;
import hotline.api.request.InForm;
import hotline.api.request.Operations;
import hotline.api.request.Request;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.Views;
import hotline.console.page.ConditionFields;
import hotline.console.page.FieldFeedback;
import hotline.console.page.TypedText;
import hotline.text.Sentence;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a form to its {@link Request}. Each record component is read from the path variable or
 * the field of the same name. White space around a text is ignored.
 */
final class FormReader {
  private final Pages.Request form;
  private final Map<String, String> pathVariables;

  private final FieldFeedback notes;
  private @Nullable RefusedException firstError;

  private FormReader(Pages.Request form, Map<String, String> pathVariables, FieldFeedback notes) {
    this.form = form;
    this.pathVariables = pathVariables;
    this.notes = notes;
  }

  /**
   * Returns the request that the form describes.
   *
   * @throws RefusedException if a field is invalid; {@code notes} then contains every error
   */
  static Request read(Operations.Match match, Pages.Request form, FieldFeedback notes) {
    FormReader reader = new FormReader(form, match.parts(), notes);
    RecordComponent[] components = match.way().type().getRecordComponents();
    Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class[]::new);
    Object[] values = Arrays.stream(components).map(reader::readValueOrRecordError).toArray();
    if (reader.firstError != null) {
      throw reader.firstError;
    }
    try {
      return match.way().type().getDeclaredConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot construct the request by reflection", e);
    }
  }

  private @Nullable Object readValueOrRecordError(RecordComponent component) {
    try {
      return readValue(component);
    } catch (RefusedException e) {
      notes.addError(component.getName(), e.reply().sentence());
      firstError = firstError == null ? e : firstError;
      return null;
    }
  }

  private @Nullable Object readValue(RecordComponent component) {
    Class<?> type = component.getType();
    if (type == Views.Condition.class) {
      return ConditionFields.readCondition(form);
    }
    if (type == Views.Scope.class) {
      return ConditionFields.readScope(form);
    }
    if (type == byte[].class) {
      return readUploadedFile(component);
    }
    if (type == List.class) {
      return readList(component);
    }
    String rawValue = readRawValue(component.getName());
    if (component.isAnnotationPresent(Acting.class)) {
      return form.visitor().actingName(rawValue);
    }
    if (type == boolean.class || type == Boolean.class) {
      return rawValue.equals("yes");
    }
    if (rawValue.isEmpty() && component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
      return null;
    }
    return type == String.class
        ? normaliseText(component, rawValue)
        : parseNumberOrEnum(component, type, rawValue);
  }

  /**
   * Returns the raw text of a request component. It is taken from the path variable of that name
   * or, if there is none or it is still a placeholder in braces, from the form field.
   */
  private String readRawValue(String name) {
    String part = pathVariables.getOrDefault(name, "{" + name + "}");
    return part.equals("{" + name + "}") ? form.formField(name).strip() : part;
  }

  private byte[] readUploadedFile(RecordComponent component) {
    byte[] content = form.upload();
    if (content == null) {
      throw createRefusal(component, "file-missing", Sentence.of("field.file"));
    }
    return content;
  }

  private List<?> readList(RecordComponent component) {
    InForm annotation = component.getAnnotation(InForm.class);
    boolean lines = annotation != null && annotation.lines();
    Stream<String> values =
        form.form().getOrDefault(component.getName(), List.of()).stream()
            .flatMap(each ->
                (lines ? TypedText.nonBlankLines(each) : TypedText.splitWords(each)).stream());
    boolean numbers =
        ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0] == Long.class;
    return numbers ? values.map(each -> parseNumber(component, each)).toList() : values.toList();
  }

  private static String normaliseText(RecordComponent component, String rawValue) {
    InForm annotation = component.getAnnotation(InForm.class);
    return annotation != null && annotation.as() == InForm.Quantity.SHA256
        ? rawValue.replaceAll("\\s", "")
        : rawValue;
  }

  /** Parses an integer or an enum constant. */
  private static Object parseNumberOrEnum(
      RecordComponent component, Class<?> type, String rawValue) {
    if (!type.isEnum()) {
      long number = parseNumber(component, rawValue);
      return type == long.class || type == Long.class ? (Object) number : Math.toIntExact(number);
    }
    try {
      return RequestEnumParser.parse(type, rawValue);
    } catch (RefusedException unknown) {
      throw createRefusal(component, "choice-missing", Sentence.of("field.choose"));
    }
  }

  private static long parseNumber(RecordComponent component, String rawValue) {
    InForm annotation = component.getAnnotation(InForm.class);
    boolean isInt = component.getType() == int.class || component.getType() == Integer.class;
    long max = isInt ? Integer.MAX_VALUE : annotation == null ? Long.MAX_VALUE : annotation.max();
    String sign = annotation != null && annotation.signed() ? "-?" : "";
    if (!rawValue.matches(sign + "[0-9]{1,18}") || Long.parseLong(rawValue) > max) {
      throw createRefusal(component, "number-malformed", Sentence.of("field.number"));
    }
    return Long.parseLong(rawValue);
  }

  private static RefusedException createRefusal(
      RecordComponent component, String code, Sentence sentence) {
    InForm annotation = component.getAnnotation(InForm.class);
    return new RefusedException(
        annotation == null || annotation.code().isEmpty() ? code : annotation.code(), sentence);
  }
}
