package hotline.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the test classes that may ask {@link Suite} for seeds, sizes or a sequencer. It follows
 * every name of a project's class that occurs in a class file, including those in annotations and
 * strings. It may therefore include a class that never asks.
 *
 * <p>This class is not thread-safe.
 */
final class SuiteUsers {
  private static final Pattern NAME_PATTERN = Pattern.compile("hotline(?:[./][\\w$]+)+");
  private static final String SUITE_NAME = Suite.class.getName().replace('.', '/');

  private final ClassLoader loader;
  private final Map<String, List<String>> referencesByName = new HashMap<>();

  SuiteUsers(ClassLoader loader) {
    this.loader = loader;
  }

  boolean includes(Class<?> testClass) {
    Set<String> reached = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(testClass.getName().replace('.', '/')));
    while (!open.isEmpty() && !reached.contains(SUITE_NAME)) {
      String name = open.pop();
      if (reached.add(name)) {
        open.addAll(referencesByName.computeIfAbsent(name, this::readReferences));
      }
    }
    return reached.contains(SUITE_NAME);
  }

  private List<String> readReferences(String name) {
    try (InputStream in = loader.getResourceAsStream(name + ".class")) {
      return NAME_PATTERN
          .matcher(in == null ? "" : new String(in.readAllBytes(), ISO_8859_1))
          .results()
          .map(each -> each.group().replace('.', '/'))
          .distinct()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
