package hotline.cli;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the public API of a class, with one line of text per member or supertype. */
final class PublicClass {
  /** The prefix of the lines that list the methods that an implementer must provide. */
  static final String TO_IMPLEMENT_PREFIX = "to implement: ";

  /** The prefix of the line that lists the components of a record. */
  static final String RECORD_PATTERN_PREFIX = "record pattern ";

  private static final Set<String> OBJECT_METHODS =
      Arrays.stream(Object.class.getMethods())
          .map(each -> each.getName() + executable(each))
          .collect(Collectors.toSet());

  private PublicClass() {}

  /** Prints each public class in the given folders of class files, followed by its API. */
  public static void main(String[] folders) throws IOException, ReflectiveOperationException {
    for (String folder : folders) {
      for (Class<?> type : findPublicClasses(Path.of(folder))) {
        System.out.println(type.getName());
        describeApi(type).forEach(apiLine -> System.out.println("  " + apiLine));
      }
    }
  }

  private static List<Class<?>> findPublicClasses(Path folder)
      throws IOException, ReflectiveOperationException {
    List<Class<?>> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).sorted().toList()) {
        String name = folder.relativize(file).toString().replace('/', '.');
        Class<?> type = loadClass(name.replaceFirst("\\.class$", ""));
        if (isPublic(type)) {
          found.add(type);
        }
      }
    }
    return found;
  }

  /** Loads a class without initialising it. */
  static Class<?> loadClass(String name) throws ClassNotFoundException {
    return Class.forName(name, false, PublicClass.class.getClassLoader());
  }

  private static boolean isPublic(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return Modifier.isPublic(type.getModifiers()) && (outer == null || isPublic(outer));
  }

  /**
   * Returns a class's supertypes, constructors, methods and fields, including inherited ones but
   * not those of {@code Object}. The components of a record share one line, because a record
   * pattern must list all of them in their order.
   */
  static Set<String> describeApi(Class<?> type) {
    Set<String> apiLines = new TreeSet<>();
    addSupertypes(type, apiLines);
    if (type.isRecord()) {
      apiLines.add(
          Arrays.stream(type.getRecordComponents())
              .map(each -> each.getGenericType().getTypeName() + " " + each.getName())
              .collect(Collectors.joining(", ", RECORD_PATTERN_PREFIX + "(", ")")));
    }
    for (Constructor<?> each : type.getConstructors()) {
      apiLines.add("new" + executable(each));
    }
    boolean implementable = type.isInterface() && !type.isSealed();
    for (Method each : type.getMethods()) {
      String call = each.getName() + executable(each);
      if (!each.isSynthetic() && !OBJECT_METHODS.contains(call)) {
        apiLines.add(formatTypePrefix(each, each.getGenericReturnType()) + call);
        if (implementable && Modifier.isAbstract(each.getModifiers())) {
          apiLines.add(TO_IMPLEMENT_PREFIX + call);
        }
      }
    }
    for (Field each : type.getFields()) {
      apiLines.add(formatTypePrefix(each, each.getGenericType()) + each.getName());
    }
    return apiLines;
  }

  private static void addSupertypes(Class<?> type, Set<String> apiLines) {
    for (Type each : type.getGenericInterfaces()) {
      apiLines.add("is " + each.getTypeName());
    }
    for (Class<?> each : type.getInterfaces()) {
      addSupertypes(each, apiLines);
    }
    Class<?> superclass = type.getSuperclass();
    if (superclass != null && superclass != Object.class) {
      apiLines.add("is " + type.getGenericSuperclass().getTypeName());
      addSupertypes(superclass, apiLines);
    }
  }

  private static String formatTypePrefix(Member member, Type type) {
    return (Modifier.isStatic(member.getModifiers()) ? "static " : "") + type.getTypeName() + " ";
  }

  private static String executable(Executable executable) {
    String thrown = joinTypeNames(executable.getGenericExceptionTypes());
    return "("
        + joinTypeNames(executable.getGenericParameterTypes())
        + ")"
        + (thrown.isEmpty() ? "" : " throws " + thrown);
  }

  private static String joinTypeNames(Type... types) {
    return Arrays.stream(types).map(Type::getTypeName).collect(Collectors.joining(", "));
  }
}
