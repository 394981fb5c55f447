package hotline.node.scenario.soak;

import com.sun.management.HotSpotDiagnosticMXBean;
import hotline.node.base.BoundedMap;
import hotline.node.store.NodeDatabase;
import hotline.testkit.LiveFolder;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Counts what nodes hold, without a list of the places where they hold it. Each method returns its
 * counts by name.
 */
final class Census {
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final Set<Class<?>> WRAPPERS =
      Set.of(
          Collections.synchronizedMap(new HashMap<>()).getClass(),
          Collections.newSetFromMap(new HashMap<>()).getClass());

  /** An object, and the name of the field through which it was found. */
  private record Found(Object object, String field) {}

  private Census() {}

  /** Counts the rows of every table of every database in a data folder. */
  static SortedMap<String, Long> rows(Path data) throws IOException, SQLException {
    SortedMap<String, Long> counts = new TreeMap<>();
    for (Path file : LiveFolder.files(data)) {
      if (file.toString().endsWith(".db")) {
        try (Connection connection = NodeDatabase.Opener.FILE_OPENER.open(file)) {
          for (String table :
              query(connection, "SELECT name FROM sqlite_schema WHERE type = 'table'")) {
            String count = query(connection, "SELECT COUNT(*) FROM " + table).getFirst();
            counts.put(data.relativize(file) + "/" + table, Long.valueOf(count));
          }
        }
      }
    }
    return counts;
  }

  private static List<String> query(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  /**
   * Counts the platform and virtual threads of this JVM. Numbers in their names are ignored. The
   * workers of fork-join pools are omitted, because the JDK runs virtual threads on them, and their
   * number varies with the load. A virtual thread that blocks such a worker is still counted.
   */
  static SortedMap<String, Long> threads(Path scratchFolder) throws IOException {
    Path dump = scratchFolder.resolve("threads.json").toAbsolutePath();
    Files.deleteIfExists(dump);
    ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
        .dumpThreads(dump.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.JSON);
    SortedMap<String, Long> counts = new TreeMap<>();
    for (JsonNode container : JsonMapper.shared().readTree(dump).findValues("threads")) {
      for (JsonNode thread : container) {
        counts.merge(NUMBER.matcher(thread.path("name").asString()).replaceAll("N"), 1L, Long::sum);
      }
    }
    counts.remove("ForkJoinPool-N-worker-N");
    return counts;
  }

  /**
   * Counts the objects that each field holds, directly or in collections, summed over all instances
   * that can be reached from the root. The search follows the instance and static fields of
   * Hotline's classes and the JDK's containers. No other thread may change them meanwhile.
   *
   * @param isSkipped selects fields, named as {@code Class.field}, that are not followed. A {@link
   *     BoundedMap} is never followed, because it may take years to fill.
   */
  static SortedMap<String, Long> objects(Object root, Predicate<String> isSkipped)
      throws IllegalAccessException, IOException {
    SortedMap<String, Long> counts = new TreeMap<>();
    Map<Class<?>, Map<Field, String>> fieldsByClass = new HashMap<>();
    Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Found> pending = new ArrayDeque<>(List.of(new Found(root, "root")));
    while (!pending.isEmpty()) {
      Found next = pending.remove();
      Object object = next.object();
      counts.merge(next.field(), 1L, Long::sum);
      if (!visited.add(object)) {
        continue;
      }
      boolean isFirstInstance = !fieldsByClass.containsKey(object.getClass());
      for (var field :
          fieldsByClass.computeIfAbsent(object.getClass(), Census::fieldsOf).entrySet()) {
        Object value = field.getKey().get(object);
        if (value != null
            && (isFirstInstance || !Modifier.isStatic(field.getKey().getModifiers()))
            && !isSkipped.test(field.getValue())) {
          pending.add(new Found(value, field.getValue()));
        }
      }
      for (Object element : elementsOf(object)) {
        if (element != null) {
          pending.add(new Found(element, next.field()));
        }
      }
    }
    return counts;
  }

  private static Collection<?> elementsOf(Object object) throws IOException {
    return switch (unwrapped(object)) {
      case BoundedMap<?, ?> _ -> List.of();
      case Map<?, ?> map -> Stream.concat(map.keySet().stream(), map.values().stream()).toList();
      case Map.Entry<?, ?> entry -> Arrays.asList(entry.getKey(), entry.getValue());
      case Collection<?> collection -> collection;
      case Object[] array -> Arrays.asList(array);
      case long[] array -> Collections.nCopies(array.length, 0L);
      case int[] array -> Collections.nCopies(array.length, 0);
      case Optional<?> optional -> optional.stream().toList();
      case AtomicReference<?> reference -> Collections.singleton(reference.get());
      default -> List.of();
    };
  }

  /**
   * Returns the map behind {@link Collections#synchronizedMap} or {@link
   * Collections#newSetFromMap}, or else the object itself. Serialization is the only public way to
   * reach that map.
   */
  private static Object unwrapped(Object object) throws IOException {
    if (!WRAPPERS.contains(object.getClass())) {
      return object;
    }
    List<Object> parts = new ArrayList<>();
    try (var out =
        new ObjectOutputStream(OutputStream.nullOutputStream()) {
          {
            enableReplaceObject(true);
          }

          @Override
          protected Object replaceObject(Object part) {
            parts.add(part);
            return parts.size() == 1 ? part : "";
          }
        }) {
      out.writeObject(object);
    }
    return parts.get(1);
  }

  /** Returns the reference fields of a class of the product, with their names. */
  private static Map<Field, String> fieldsOf(Class<?> type) {
    Map<Field, String> fields = new LinkedHashMap<>();
    for (Class<?> each = type;
        each.getName().startsWith("hotline.")
            && !each.getPackage().equals(Census.class.getPackage());
        each = each.getSuperclass()) {
      // The name of a lambda's class ends in an address.
      String owner = each.getName().replaceAll("^[a-z.]*\\.|/.*", "");
      for (Field field : each.getDeclaredFields()) {
        if (!field.getType().isPrimitive()) {
          field.setAccessible(true);
          fields.put(field, owner + "." + field.getName());
        }
      }
    }
    return fields;
  }
}
