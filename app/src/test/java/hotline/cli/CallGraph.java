package hotline.cli;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Follows the calls from some methods through Hotline's own code. A call of an interface leads to
 * every class that implements it, and a lambda counts as part of the method that contains it.
 */
final class CallGraph {
  private CallGraph() {}

  /**
   * Returns a chain of calls for each forbidden target that the roots can reach.
   *
   * @param isIgnored selects the implementations that the roots are never given
   * @param threadClass the class that runs lambdas on a thread of its own, where they may wait
   */
  static List<String> findPaths(
      List<? extends JavaCodeUnit> roots,
      Predicate<CodeUnitAccessTarget> isForbidden,
      Predicate<JavaClass> isIgnored,
      Class<?> threadClass) {
    Map<JavaCodeUnit, String> pathsByMethod = new HashMap<>();
    roots.forEach(root -> pathsByMethod.put(root, nameOf(root)));
    var pending = new ArrayDeque<JavaCodeUnit>(roots);
    List<String> found = new ArrayList<>();
    while (!pending.isEmpty()) {
      JavaCodeUnit caller = pending.pop();
      String path = pathsByMethod.get(caller);
      boolean handsOver =
          caller.getMethodCallsFromSelf().stream()
              .anyMatch(call -> call.getTargetOwner().isEquivalentTo(threadClass));
      for (JavaCodeUnitAccess<?> call : callsOf(caller)) {
        if (handsOver && call.isDeclaredInLambda()) {
          continue;
        }
        if (isForbidden.test(call.getTarget())) {
          found.add(path + " > " + call.getTarget().getFullName());
          continue;
        }
        for (JavaCodeUnit callee : implementationsOf(call.getTarget())) {
          if (!isIgnored.test(callee.getOwner())
              && pathsByMethod.putIfAbsent(callee, path + " > " + nameOf(callee)) == null) {
            pending.add(callee);
          }
        }
      }
    }
    return found;
  }

  private static List<JavaCodeUnitAccess<?>> callsOf(JavaCodeUnit method) {
    List<JavaCodeUnitAccess<?>> calls = new ArrayList<>(method.getCallsFromSelf());
    calls.addAll(method.getCodeUnitReferencesFromSelf());
    return calls;
  }

  private static List<JavaCodeUnit> implementationsOf(CodeUnitAccessTarget target) {
    List<JavaCodeUnit> all = new ArrayList<>();
    if (target.getOwner().getName().startsWith("hotline.")) {
      target.resolveMember().ifPresent(all::add);
      List<String> parameters =
          target.getRawParameterTypes().stream().map(JavaClass::getName).toList();
      for (JavaClass subclass : target.getOwner().getAllSubclasses()) {
        subclass
            .tryGetMethod(target.getName(), parameters.toArray(String[]::new))
            .ifPresent(all::add);
      }
    }
    return all;
  }

  private static String nameOf(JavaCodeUnit method) {
    return method.getOwner().getSimpleName() + "." + method.getName();
  }
}
