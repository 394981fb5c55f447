package hotline.line.snapshot;

import static java.util.stream.Collectors.joining;

import hotline.airspace.Extent;
import hotline.airspace.VolumeIndex;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Describes the declarations that determine how {@link StateCodec} encodes a state: the names of
 * the classes, the names, types and order of their fields, and the constants of enums. Methods,
 * static fields and transient fields are not part of the layout.
 *
 * <p>The description follows declared types, so it does not depend on the content of any state. It
 * includes the permitted subtypes of a sealed type. An implementation of any other interface is
 * included only if some field is declared with its class.
 */
public final class StateLayout {
  private final Set<Type> visited = new HashSet<>();
  private final SortedSet<String> classDescriptions = new TreeSet<>();

  private StateLayout() {}

  /**
   * Returns one line of text for each class that can occur in a state of the given type, sorted by
   * class name.
   */
  public static List<String> describe(Class<?> root) {
    StateLayout layout = new StateLayout();
    layout.visit(root);
    return List.copyOf(layout.classDescriptions);
  }

  private void visit(Type declared) {
    if (!visited.add(declared)) {
      return;
    }
    switch (declared) {
      case Class<?> type -> visitClass(type);
      case ParameterizedType generic -> {
        visit(generic.getRawType());
        visitAll(generic.getActualTypeArguments());
      }
      case GenericArrayType array -> visit(array.getGenericComponentType());
      case WildcardType wildcard -> visitAll(wildcard.getUpperBounds());
      case TypeVariable<?> variable -> visitAll(variable.getBounds());
      default -> throw new IllegalArgumentException("unsupported kind of type: " + declared);
    }
  }

  private void visitAll(Type[] types) {
    Stream.of(types).forEach(this::visit);
  }

  private void visitClass(Class<?> type) {
    if (type.isArray()) {
      visit(type.componentType());
    } else if (type == VolumeIndex.class) {
      // A VolumeIndex is encoded as its keys and their extents, not as its fields.
      visit(Extent.class);
    } else if (type.isEnum()) {
      addDescription(
          type, "enum", Stream.of(type.getEnumConstants()).map(StateLayout::describeConstant));
    } else if (type.getName().startsWith("hotline.") && !TypeFormats.hasExplicitFormat(type)) {
      if (type.isSealed()) {
        visitAll(type.getPermittedSubclasses());
      }
      if (!type.isInterface()) {
        visitFields(type);
      }
    }
  }

  private void visitFields(Class<?> type) {
    List<Field> fields = ReflectiveFormats.encodedFields(type).toList();
    String kind = ReflectiveFormats.isValueClass(type) ? "value" : "object";
    addDescription(
        type,
        type.isRecord() ? "record" : kind,
        fields.stream().map(each -> each.getGenericType().getTypeName() + " " + each.getName()));
    fields.forEach(each -> visit(each.getGenericType()));
    // Visit the generic superclass too, because its type arguments determine the types of inherited
    // fields.
    Type parent = type.getGenericSuperclass();
    if (parent != null) {
      visit(parent);
    }
  }

  /**
   * Returns the name of an enum constant. If the constant has its own class body, the name of that
   * class is included, because it appears in the snapshot.
   */
  private static String describeConstant(Object constant) {
    String name = ((Enum<?>) constant).name();
    return constant.getClass().isEnum() ? name : constant.getClass().getName() + " " + name;
  }

  private void addDescription(Class<?> type, String kind, Stream<String> members) {
    classDescriptions.add(type.getName() + " " + kind + members.collect(joining(", ", "(", ")")));
  }
}
