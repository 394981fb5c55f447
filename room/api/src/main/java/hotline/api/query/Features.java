package hotline.api.query;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;

/**
 * Finds, by reflection, the methods of {@link LineApi} that return a query interface (a "feature"),
 * such as {@code notices()}. The HTTP server derives its routes from these methods, and the HTTP
 * client derives its calls.
 */
public final class Features {
  private Features() {}

  /**
   * Returns whether the method is a feature accessor, such as {@code notices()}. These are the
   * abstract methods that {@link LineApi} or {@link LineView} declares directly.
   */
  public static boolean isFeatureAccessor(Method method) {
    return !method.isDefault()
        && (method.getDeclaringClass() == LineApi.class
            || method.getDeclaringClass() == LineView.class);
  }

  /**
   * Returns the methods of {@code api} that return its query interfaces. If a method is overridden
   * with a narrower return type, only the override is included.
   */
  public static List<Method> findFeatureAccessors(Class<? extends LineView> api) {
    List<Method> all = Arrays.stream(api.getMethods()).filter(Features::isFeatureAccessor).toList();
    return all.stream()
        .filter(each -> all.stream().noneMatch(other -> hasNarrowerReturnType(other, each)))
        .toList();
  }

  private static boolean hasNarrowerReturnType(Method one, Method other) {
    return one.getName().equals(other.getName())
        && one.getReturnType() != other.getReturnType()
        && other.getReturnType().isAssignableFrom(one.getReturnType());
  }
}
