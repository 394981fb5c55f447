package hotline.cli.client;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import org.jspecify.annotations.Nullable;

/**
 * Represents the enum values that a node of a later release sends, and that this release does not
 * declare.
 *
 * <p>Such a value is an additional instance of the enum class, whose name is the text that the node
 * sent. It differs from every declared constant, so it is printed as it was received and is never
 * mistaken for a known state. Its own fields are null or zero. It is not valid in a {@code switch},
 * an {@code EnumSet} or an {@code EnumMap}, so code that uses those must call {@link #isUnknown}
 * first.
 */
public final class UnknownConstants {
  private UnknownConstants() {}

  /** Returns whether a value from a node is not among the constants that this release declares. */
  @SuppressWarnings("EnumOrdinal") // The ordinal is what distinguishes an undeclared value.
  public static boolean isUnknown(Enum<?> value) {
    return value.ordinal() >= value.getDeclaringClass().getEnumConstants().length;
  }

  /** Creates an instance of an enum class that has the given name. */
  static Object create(Class<?> type, String name) {
    Constructor<?> constructor = type.getDeclaredConstructors()[0];
    Class<?>[] parameterTypes = constructor.getParameterTypes();
    @Nullable Object[] arguments = new Object[parameterTypes.length];
    // The compiler puts the name and the ordinal before the declared parameters.
    arguments[0] = name;
    arguments[1] = type.getEnumConstants().length;
    for (int i = 2; i < arguments.length; i++) {
      arguments[i] = defaultValueOf(parameterTypes[i]);
    }
    try {
      MethodHandle handle =
          MethodHandles.privateLookupIn(type, MethodHandles.lookup())
              .unreflectConstructor(constructor);
      return handle.invokeWithArguments(arguments);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot represent an unknown value of " + type, e);
    }
  }

  private static @Nullable Object defaultValueOf(Class<?> type) {
    return Array.get(Array.newInstance(type, 1), 0);
  }
}
