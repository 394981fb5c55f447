package hotline.line.snapshot;

import static hotline.line.snapshot.TypeFormat.Sharing.EQUALITY;
import static hotline.line.snapshot.TypeFormat.Sharing.IDENTITY;
import static hotline.line.snapshot.TypeFormat.Sharing.NONE;

import hotline.airspace.Cells;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Uses reflection to derive the snapshot formats of arrays, and of this project's enums, records
 * and classes.
 */
final class ReflectiveFormats {
  private ReflectiveFormats() {}

  static TypeFormat of(Class<?> type) {
    if (type.isArray()) {
      return arrayFormat(type);
    }
    if (!type.getName().startsWith("hotline.") || type.isHidden()) {
      throw new IllegalArgumentException(
          "a snapshot cannot store an instance of " + type.getName());
    }
    if (Enum.class.isAssignableFrom(type)) {
      Object[] constants = (type.isEnum() ? type : type.getSuperclass()).getEnumConstants();
      List<Object> all = List.of(constants);
      return new TypeFormat(
          type,
          NONE,
          (out, value) -> out.writeVarint(all.indexOf(value)),
          in -> all.get((int) in.readVarint()));
    }
    try {
      return type.isRecord() ? recordFormat(type) : objectFormat(type);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          "a snapshot cannot store an instance of " + type.getName(), e);
    }
  }

  private static TypeFormat arrayFormat(Class<?> type) {
    return new TypeFormat(
        type,
        NONE,
        (out, array) -> {
          int length = Array.getLength(array);
          out.writeVarint(length);
          for (int i = 0; i < length; i++) {
            out.writeValue(Array.get(array, i));
          }
        },
        in -> {
          int length = in.readElementCount();
          Object array = Array.newInstance(type.componentType(), length);
          for (int i = 0; i < length; i++) {
            Array.set(array, i, in.readValue());
          }
          return array;
        });
  }

  private static TypeFormat recordFormat(Class<?> type) throws ReflectiveOperationException {
    Field[] fields = encodedFields(type).toArray(Field[]::new);
    Constructor<?> canonical =
        type.getDeclaredConstructor(Stream.of(fields).map(Field::getType).toArray(Class<?>[]::new));
    canonical.setAccessible(true);
    return new TypeFormat(
        type,
        NONE,
        fieldWriter(fields),
        in -> {
          @Nullable Object[] values = new Object[fields.length];
          for (int i = 0; i < values.length; i++) {
            values[i] = in.readValue();
          }
          try {
            return canonical.newInstance(values);
          } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                "cannot restore an instance of " + type.getName(), e);
          }
        });
  }

  /** Returns the snapshot format of a class that is not a record, an enum or an array. */
  private static TypeFormat objectFormat(Class<?> type) throws ReflectiveOperationException {
    Field[] fields = encodedFields(type).toArray(Field[]::new);
    boolean isValue = isValueClass(type);
    Constructor<?> bareConstructor = serializationConstructor(type);
    TypeFormat.Sharing sharing = isValue ? NONE : IDENTITY;
    return new TypeFormat(
        type,
        type == Cells.class ? EQUALITY : sharing,
        fieldWriter(fields),
        in -> {
          try {
            Object object =
                isValue
                    ? bareConstructor.newInstance()
                    : in.registerSharedObject(bareConstructor.newInstance());
            for (Field field : fields) {
              field.set(object, in.readValue());
            }
            return object;
          } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                "cannot restore an instance of " + type.getName(), e);
          }
        });
  }

  /**
   * Returns whether a class has only final fields and overrides {@code equals}. A snapshot stores
   * instances of such a class by value, like records.
   */
  static boolean isValueClass(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class
          && encodedFields(type).allMatch(field -> Modifier.isFinal(field.getModifiers()));
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(type.getName() + " is not a class", e);
    }
  }

  /**
   * Returns the fields of a class in the order in which a snapshot stores them. A record's fields
   * are in the order of its components. The fields of any other class, including inherited ones,
   * are sorted by name. Static and transient fields are omitted.
   */
  static Stream<Field> encodedFields(Class<?> type) {
    List<String> components =
        type.isRecord()
            ? Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList()
            : List.of();
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
        .sorted(
            Comparator.comparingInt((Field field) -> components.indexOf(field.getName()))
                .thenComparing(Field::getName));
  }

  private static BiConsumer<StateWriter, Object> fieldWriter(Field[] fields) {
    Stream.of(fields).forEach(field -> field.setAccessible(true));
    return (out, object) -> {
      for (Field field : fields) {
        try {
          out.writeValue(field.get(object));
        } catch (IllegalAccessException | IllegalArgumentException e) {
          throw new IllegalArgumentException(field.getName() + ": " + e.getMessage(), e);
        }
      }
    };
  }

  /**
   * Returns a constructor that creates an instance without running the class's own constructors.
   * The JDK exports the factory for serialisers (JEP 260); it is called by reflection because the
   * compiler warns about every direct use.
   */
  private static Constructor<?> serializationConstructor(Class<?> type)
      throws ReflectiveOperationException {
    Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
    return (Constructor<?>)
        factory
            .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
            .invoke(
                factory.getMethod("getReflectionFactory").invoke(null),
                type,
                Object.class.getConstructor());
  }
}
