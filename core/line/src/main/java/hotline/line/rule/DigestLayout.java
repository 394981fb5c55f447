package hotline.line.rule;

import hotline.airspace.Extent;
import hotline.line.base.Codecs;
import hotline.line.base.Coded;
import hotline.line.base.EntityId;
import hotline.line.base.ExtentCodec;
import hotline.line.body.Body;
import hotline.line.body.Condition;
import hotline.line.body.MessageBody;
import hotline.line.body.Scope;
import hotline.line.party.Genesis;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborNull;
import hotline.record.cbor.CborValue;
import hotline.record.merkle.Hash;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link Digested} record as a CBOR array, according to the declared types of its
 * components. Instances are immutable and are cached per class.
 */
public final class DigestLayout {
  private static final Map<Class<?>, Function<Object, CborValue>> ENCODERS_BY_TYPE =
      Map.ofEntries(
          encoderEntry(String.class, CborValue::of),
          encoderEntry(StatementId.class, Codecs.STATEMENT_ID::write),
          encoderEntry(EntityId.class, Codecs.ENTITY_ID::write),
          encoderEntry(Hash.class, Codecs.HASH::write),
          encoderEntry(PublicKey.class, Codecs.PUBLIC_KEY::write),
          encoderEntry(Genesis.class, Genesis.CODEC::write),
          encoderEntry(Condition.class, Condition.CODEC::write),
          encoderEntry(Scope.class, Scope.CODEC::write),
          encoderEntry(Extent.class, ExtentCodec.CODEC::write),
          encoderEntry(Mode.class, mode -> CborValue.of(mode.code())),
          encoderEntry(Lane.class, lane -> CborValue.of(lane.code())));

  private static final ClassValue<DigestLayout> LAYOUT_CACHE =
      new ClassValue<>() {
        @Override
        protected DigestLayout computeValue(Class<?> type) {
          return new DigestLayout(type);
        }
      };

  /**
   * The encoder for one item of the CBOR array. {@code notation} describes the encoding in the
   * notation of spec/format.md.
   */
  private record Writer(Function<Object, CborValue> encoder, String notation) {
    CborValue write(@Nullable Object value) {
      return value == null ? CborNull.NULL : encoder.apply(value);
    }
  }

  private final List<Writer> itemWriters = new ArrayList<>();

  private DigestLayout(Class<?> type) {
    Digested.Tag tag = type.getAnnotation(Digested.Tag.class);
    if (tag != null) {
      CborValue text = CborValue.of(tag.value());
      itemWriters.add(new Writer(_ -> text, tag.value()));
    }
    for (RecordComponent component : type.getRecordComponents()) {
      if (!component.isAnnotationPresent(Digested.Omitted.class)) {
        addComponent(component);
      }
    }
  }

  /**
   * Returns the layout with which instances of a record class are hashed. Throws if one of its
   * components has no encoding.
   */
  public static DigestLayout of(Class<?> type) {
    return LAYOUT_CACHE.get(type);
  }

  /** Describes each item of the encoded CBOR array, in the notation of spec/format.md. */
  public List<String> itemFormatNotations() {
    return itemWriters.stream().map(Writer::notation).toList();
  }

  CborArray write(Object record) {
    return CborArray.of(itemWriters, item -> item.write(record));
  }

  private void addComponent(RecordComponent component) {
    Class<?> type = component.getType();
    Method getter = component.getAccessor();
    // Write the statement's kind before its body if the declared type of the component is shared by
    // several kinds.
    if (Body.class.isAssignableFrom(type)
        && (type.isInterface() || type == MessageBody.Message.class)) {
      itemWriters.add(
          componentWriter(
              getter, "kind", new Writer(body -> CborValue.of(((Body) body).kind().code()), "")));
    }
    boolean nullable =
        type == Optional.class || component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    String name = Body.class.isAssignableFrom(type) ? "content" : component.getName();
    itemWriters.add(
        componentWriter(
            getter, name + (nullable ? "?" : ""), writerFor(component.getGenericType())));
  }

  private static Writer componentWriter(Method getter, String name, Writer value) {
    return new Writer(
        record -> {
          try {
            return value.write(getter.invoke(record));
          } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
          }
        },
        name + value.notation());
  }

  private static Writer writerFor(Type declared) {
    return switch (declared) {
      case ParameterizedType generic when generic.getRawType() == List.class -> {
        Writer each = writerFor(generic.getActualTypeArguments()[0]);
        yield new Writer(list -> CborArray.of((List<?>) list, each::write), "…" + each.notation());
      }
      case ParameterizedType generic when generic.getRawType() == Optional.class -> {
        Writer inner = writerFor(generic.getActualTypeArguments()[0]);
        yield new Writer(
            value -> inner.write(((Optional<?>) value).orElse(null)), inner.notation());
      }
      case Class<?> type when ENCODERS_BY_TYPE.containsKey(type) ->
          new Writer(Objects.requireNonNull(ENCODERS_BY_TYPE.get(type)), "");
      case Class<?> type when type == long.class || type == int.class || type == Long.class ->
          new Writer(number -> CborValue.of(((Number) number).longValue()), "");
      case Class<?> type when Body.class.isAssignableFrom(type) ->
          new Writer(body -> ((Body) body).content(), "");
      case Class<?> type when Coded.class.isAssignableFrom(type) ->
          new Writer(coded -> CborValue.of(((Coded) coded).code()), "");
      case Class<?> type when type.isEnum() ->
          new Writer(
              constant -> CborValue.of(((Enum<?>) constant).name()),
              Stream.of(type.getEnumConstants())
                  .map(String::valueOf)
                  .collect(Collectors.joining("/", "=", "")));
      case Class<?> type when type.isRecord() ->
          new Writer(
              of(type)::write,
              ":"
                  + type.getName().substring(type.getPackageName().length() + 1).replace("$", "")
                  + of(type).itemFormatNotations());
      default -> throw new IllegalStateException("no encoding for " + declared);
    };
  }

  private static <T> Map.Entry<Class<?>, Function<Object, CborValue>> encoderEntry(
      Class<T> type, Function<T, CborValue> writer) {
    return Map.entry(type, writer.compose(type::cast));
  }
}
