package hotline.node.web.http;

import hotline.api.RefusalCodes;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.traffic.SharedPositionAccess;
import hotline.text.json.JsonMappers;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.NullSerializer;
import tools.jackson.databind.type.LogicalType;

/**
 * Reads and writes the JSON of the line's API. Reading is strict: it refuses unknown or repeated
 * fields, missing non-nullable fields, numbers given as strings, deep nesting and unpaired
 * surrogates, each with a one-sentence error.
 */
public final class Json {
  private static final StreamReadConstraints LIMITS =
      StreamReadConstraints.builder()
          .maxNestingDepth(12)
          .maxNumberLength(24)
          .maxNameLength(64)
          .maxStringLength(1 << 19)
          .build();

  /** Caches the components of records, because reflection builds them anew for each call. */
  private static final ClassValue<List<RecordComponent>> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
          return List.of(type.getRecordComponents());
        }
      };

  private static final JsonMapper MAPPER =
      JsonMappers.builder(LIMITS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .withCoercionConfig(
              LogicalType.Textual,
              text ->
                  text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
          .build();

  /** Holds the mapper for named tokens, which is built on first use to keep startup fast. */
  private static final class WithoutSharedPositions {
    static final JsonMapper MAPPER =
        Json.MAPPER
            .rebuild()
            .addModule(
                new SimpleModule()
                    .addSerializer(SharedPositionAccess.Restricted.class, NullSerializer.instance))
            .build();
  }

  private Json() {}

  /** Serialises a value, without the views that {@link SharedPositionAccess} withholds. */
  public static byte[] write(Object value) {
    return (SharedPositionAccess.isWithheld() ? WithoutSharedPositions.MAPPER : MAPPER)
        .writeValueAsBytes(value);
  }

  /** Serialises a value as a single line of JSON. */
  static String toJsonLine(Object value) {
    return MAPPER.writeValueAsString(value);
  }

  /**
   * Returns a string field of a JSON object, or an empty string if it is absent or the JSON is
   * invalid.
   */
  static String readStringField(byte[] bytes, String fieldName) {
    try {
      return MAPPER.readTree(bytes).path(fieldName).asString("");
    } catch (JacksonException malformedJsonException) {
      return "";
    }
  }

  /**
   * Adds a value from the request's URL to the JSON body as a field. The body may already contain
   * the same value, but a different one is refused.
   *
   * @param isSameIdentifier tests whether two different strings identify the same thing
   */
  static void addFieldFromUrl(
      ObjectNode jsonObject,
      String name,
      @Nullable Object value,
      BiPredicate<String, String> isSameIdentifier) {
    JsonNode inUrl = MAPPER.valueToTree(value);
    JsonNode inBody = jsonObject.get(name);
    if (inBody != null
        && !inBody.toString().equals(String.valueOf(inUrl))
        && !(inBody.isString()
            && value instanceof String text
            && isSameIdentifier.test(inBody.asString(), text))) {
      throw malformedJsonException(
          "Member " + name + " differs from its value in the URL; leave it out.");
    }
    jsonObject.set(name, inUrl);
  }

  /**
   * Parses {@code bytes} as a {@code type}, or refuses the request. An empty body is treated as an
   * empty object.
   *
   * @param addExtraFields adds the fields that are known from elsewhere, such as the URL
   */
  static <T extends Record> T read(
      byte[] bytes, Class<T> type, Consumer<ObjectNode> addExtraFields) {
    try {
      JsonNode tree = bytes.length == 0 ? MAPPER.createObjectNode() : MAPPER.readTree(bytes);
      if (!(tree instanceof ObjectNode jsonObject)) {
        throw malformedJsonException("The body must be a JSON object.");
      }
      addExtraFields.accept(jsonObject);
      for (RecordComponent each : COMPONENTS.get(type)) {
        JsonNode field = jsonObject.path(each.getName());
        if (each.getType().isEnum() && field.isString()) {
          jsonObject.put(
              each.getName(), RequestEnumParser.parse(each.getType(), field.asString()).toString());
        }
      }
      requireBooleans(type, jsonObject, "");
      T value = MAPPER.treeToValue(jsonObject, type);
      validate(value, "");
      return value;
    } catch (DatabindException e) {
      String where =
          e.getPath().stream()
              .map(each -> each.getPropertyName() == null ? "[]" : "." + each.getPropertyName())
              .collect(Collectors.joining());
      throw malformedJsonException(
          "The body does not have the expected form"
              + (where.isEmpty() ? "" : ", at " + where.substring(1))
              + "; see openapi.json.");
    } catch (StreamConstraintsException e) {
      throw malformedJsonException(
          "The body may be nested "
              + LIMITS.getMaxNestingDepth()
              + " levels deep. A name may have "
              + LIMITS.getMaxNameLength()
              + " characters, a number "
              + LIMITS.getMaxNumberLength()
              + ", and a string "
              + LIMITS.getMaxStringLength()
              + ". One of these limits is exceeded.");
    } catch (JacksonException e) {
      throw malformedJsonException(
          e.getCause() instanceof CharacterCodingException
              ? "The body is not encoded in UTF-8."
              : "The body is not JSON" + describeLocation(e) + ".");
    }
  }

  /**
   * Checks recursively that every component of the type {@code boolean} is given. Jackson would
   * read a missing one as false, which stops or withdraws something. An optional boolean is
   * declared as a nullable {@code Boolean} instead.
   */
  private static void requireBooleans(Type type, JsonNode json, String path) {
    if (type == boolean.class && (json.isMissingNode() || json.isNull())) {
      throw malformedJsonException("Member " + path + " is missing; give true or false.");
    } else if (type instanceof ParameterizedType list && json.isArray()) {
      json.forEach(each -> requireBooleans(list.getActualTypeArguments()[0], each, path + "[]"));
    } else if (type instanceof Class<?> record && record.isRecord() && json.isObject()) {
      String prefix = path.isEmpty() ? "" : path + ".";
      for (RecordComponent each : COMPONENTS.get(record)) {
        JsonNode member = json.path(each.getName());
        if (each.getType() == boolean.class || member.isContainer()) {
          requireBooleans(each.getGenericType(), member, prefix + each.getName());
        }
      }
    }
  }

  private static String describeLocation(JacksonException e) {
    return e.getLocation() == null || e.getLocation().getLineNr() < 0
        ? ""
        : " (line "
            + e.getLocation().getLineNr()
            + ", column "
            + e.getLocation().getColumnNr()
            + ")";
  }

  /**
   * Checks recursively that all non-nullable components are present and all strings are
   * well-formed.
   */
  private static void validate(Record value, String path) {
    for (RecordComponent component : COMPONENTS.get(value.getClass())) {
      validate(
          component(value, component), component.getAnnotatedType(), path + component.getName());
    }
  }

  private static @Nullable Object component(Record value, RecordComponent component) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read a record component", e);
    }
  }

  private static void validate(@Nullable Object value, AnnotatedType type, String path) {
    switch (value) {
      case null -> {
        if (!type.isAnnotationPresent(Nullable.class)) {
          throw malformedJsonException("Member " + path + " is missing.");
        }
      }
      case String text -> {
        if (!isValidText(text)) {
          throw malformedJsonException(
              "Member " + path + " contains an unpaired surrogate or a control character.");
        }
      }
      case Record inner -> validate(inner, path + ".");
      case List<?> list -> {
        AnnotatedType element =
            ((AnnotatedParameterizedType) type).getAnnotatedActualTypeArguments()[0];
        for (Object one : list) {
          validate(one, element, path + "[]");
        }
      }
      default -> {}
    }
  }

  private static boolean isValidText(String text) {
    return text.codePoints()
        .allMatch(c ->
            (c >= 0x20 || c == '\n' || c == '\r' || c == '\t')
                && c != 0x7f
                && (c < 0xd800 || c > 0xdfff));
  }

  private static Problem.ProblemException malformedJsonException(String detail) {
    return Problem.newException(400, RefusalCodes.JSON_MALFORMED, detail);
  }
}
