package hotline.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;

/**
 * Loads the project's classes a second time, with a deliberate fault in one method. This allows
 * mutation testing without any switch in the production code. All other classes come from the
 * parent loader.
 */
public final class MutantLoader extends ClassLoader {
  private static final String RETURN_MUTATION_PREFIX = "return ";

  private final String targetClassName;
  private final String targetMethodName;
  private final String mutationSpec;
  private final ClassDesc replacementClass;
  private volatile boolean mutationApplied;

  /**
   * Creates a loader for one mutant.
   *
   * @param targetMethod the class and method, such as {@code
   *     hotline.node.store.FramedFile#writeAndSync}
   * @param mutationSpec either {@code return X}, which replaces the method's body and returns
   *     {@code nothing}, {@code true}, {@code false}, {@code 0}, {@code max} or {@code empty}; or
   *     {@code Owner.method > name}, which redirects the method's calls of {@code Owner.method}
   * @param replacementClass the public class whose static method {@code name} receives redirected
   *     calls, with the receiver as its first argument
   */
  public MutantLoader(String targetMethod, String mutationSpec, Class<?> replacementClass) {
    super(MutantLoader.class.getClassLoader());
    this.targetClassName = targetMethod.substring(0, targetMethod.indexOf('#'));
    this.targetMethodName = targetMethod.substring(targetMethod.indexOf('#') + 1);
    this.mutationSpec = mutationSpec;
    this.replacementClass = ClassDesc.of(replacementClass.getName());
  }

  /** Returns whether the target method has been loaded and mutated. */
  public boolean isMutationApplied() {
    return mutationApplied;
  }

  /**
   * Runs a test without parameters or lifecycle methods on the mutated classes, and returns whether
   * one of its assertions fails.
   *
   * @param test the class and method, in the same form as the target method
   */
  public boolean isDetectedBy(String test) throws ReflectiveOperationException {
    Class<?> testClass = loadClass(test.substring(0, test.indexOf('#')));
    Constructor<?> constructor = testClass.getDeclaredConstructor();
    Method method = testClass.getDeclaredMethod(test.substring(test.indexOf('#') + 1));
    constructor.setAccessible(true);
    method.setAccessible(true);
    try {
      method.invoke(constructor.newInstance());
      return false;
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof AssertionError) {
        return mutationApplied;
      }
      throw e;
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> loadedClass = findLoadedClass(name);
      if (loadedClass != null) {
        return loadedClass;
      }
      // Each copy of FreePort would reserve one of the few ranges of ports.
      return name.startsWith("hotline.") && !name.equals(FreePort.class.getName())
          ? defineProjectClass(name)
          : super.loadClass(name, resolve);
    }
  }

  private Class<?> defineProjectClass(String name) throws ClassNotFoundException {
    String file = name.replace('.', '/') + ".class";
    try (InputStream in = getParent().getResourceAsStream(file)) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = in.readAllBytes();
      byte[] loaded = name.equals(targetClassName) ? mutateClassBytes(bytes) : bytes;
      return defineClass(name, loaded, 0, loaded.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private byte[] mutateClassBytes(byte[] bytes) {
    ClassFile file =
        ClassFile.of(
            ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(Objects.requireNonNull(getParent()))));
    MethodTransform transform =
        mutationSpec.startsWith(RETURN_MUTATION_PREFIX)
            ? (methodBuilder, element) -> {
              if (element instanceof java.lang.classfile.CodeModel code) {
                mutationApplied = true;
                MethodModel method = code.parent().orElseThrow();
                methodBuilder.withCode(body ->
                    emitReturn(
                        body, method, mutationSpec.substring(RETURN_MUTATION_PREFIX.length())));
              } else {
                methodBuilder.with(element);
              }
            }
            : MethodTransform.transformingCode(callRedirectingTransform());
    return file.transformClass(
        file.parse(bytes),
        ClassTransform.transformingMethods(
            method -> isMutationTarget(method.methodName().stringValue()), transform));
  }

  /**
   * Returns whether the method with the given name is to be mutated. If the mutation redirects
   * calls, the lambdas inside the target method are mutated too, because the compiler turns them
   * into separate methods.
   */
  private boolean isMutationTarget(String name) {
    return name.equals(targetMethodName)
        || (!mutationSpec.startsWith(RETURN_MUTATION_PREFIX)
            && name.startsWith("lambda$" + targetMethodName + "$"));
  }

  private static void emitReturn(CodeBuilder body, MethodModel method, String returnValueName) {
    TypeKind kind = TypeKind.from(method.methodTypeSymbol().returnType());
    switch (returnValueName) {
      case "nothing" -> {}
      case "true" -> body.iconst_1();
      case "false" -> body.iconst_0();
      case "0" -> body.lconst_0();
      case "max" -> body.loadConstant(Long.MAX_VALUE);
      case "empty" ->
          body.invokestatic(
              Optional.class.describeConstable().orElseThrow(),
              "empty",
              MethodTypeDesc.of(Optional.class.describeConstable().orElseThrow()));
      default -> throw new IllegalStateException("cannot return " + returnValueName);
    }
    body.return_(kind);
  }

  /**
   * Returns a bytecode transform for a mutation of the form {@code Owner.method > name}. It
   * replaces each call of {@code Owner.method} with a call of the static method {@code name} in the
   * replacement class.
   */
  private CodeTransform callRedirectingTransform() {
    String[] callAndReplacement = mutationSpec.split(" > ", -1);
    int dot = callAndReplacement[0].lastIndexOf('.');
    String owner = callAndReplacement[0].substring(0, dot).replace('.', '/');
    String name = callAndReplacement[0].substring(dot + 1);
    return (body, element) -> {
      if (element instanceof InvokeInstruction call
          && call.owner().asInternalName().equals(owner)
          && call.name().equalsString(name)) {
        mutationApplied = true;
        MethodTypeDesc type = call.typeSymbol();
        body.invokestatic(
            replacementClass,
            callAndReplacement[1],
            call.opcode() == Opcode.INVOKESTATIC
                ? type
                : type.insertParameterTypes(0, call.owner().asSymbol()));
      } else {
        body.with(element);
      }
    };
  }
}
