package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Released;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks that the public API of {@code airspace}, {@code record} and {@code traffic} in the latest
 * release still exists, apart from the intended removals.
 */
class ReleasedClassesTest {
  @Test
  void releasedPublicApiIsStillAvailable() throws IOException {
    Map<String, Set<String>> released = new LinkedHashMap<>();
    Set<String> apiLines = new TreeSet<>();
    for (String line : Released.latest().readLines("classes.txt")) {
      if (line.startsWith("  ")) {
        apiLines.add(line.strip());
      } else {
        apiLines = new TreeSet<>();
        released.put(line, apiLines);
      }
    }
    assertThat(released).hasSize(326);
    List<String> broken = new ArrayList<>();
    released.forEach((name, before) -> broken.addAll(findIncompatibilities(name, before)));
    assertThat(broken).hasSameElementsAs(Released.intendedRemovals("class"));
  }

  @Test
  void incompatibleChangesAreReported() {
    assertThat(findIncompatibilities("hotline.airspace.Gone", Set.of()))
        .containsExactly("hotline.airspace.Gone is gone");
    assertThat(
            findIncompatibilities(
                ExtendedInterface.class.getName(),
                Set.of("void run()", "void rest()", "to implement: run()")))
        .containsExactly(
            ExtendedInterface.class.getName() + ": void rest() is gone",
            ExtendedInterface.class.getName() + ": newly to implement: halt()");
  }

  @Test
  void latestReleaseListsTheComponentsOfEveryRecord() throws IOException {
    List<String> lines = Released.latest().readLines("classes.txt");
    assertThat(lines)
        .filteredOn(each -> each.strip().startsWith(PublicClass.RECORD_PATTERN_PREFIX))
        .isNotEmpty()
        .hasSize(Collections.frequency(lines, "  is java.lang.Record"));
  }

  @Test
  void changedComponentsOfARecordAreReported() {
    assertThat(findIncompatibilities(Band.class.getName(), PublicClass.describeApi(Band.class)))
        .isEmpty();
    for (Class<?> changed : List.of(ExtendedBand.class, ReorderedBand.class)) {
      assertThat(findIncompatibilities(changed.getName(), PublicClass.describeApi(Band.class)))
          .containsExactly(changed.getName() + ": record pattern (int floor, int ceiling) is gone");
    }
  }

  /** A record as it was released. */
  public record Band(int floor, int ceiling) {}

  /** The record with another component. It has retained its released constructor. */
  public record ExtendedBand(int floor, int ceiling, boolean isKnown) {
    public ExtendedBand(int floor, int ceiling) {
      this(floor, ceiling, true);
    }
  }

  /** The record with the same constructor and methods, but its components in another order. */
  public record ReorderedBand(int ceiling, int floor) {}

  /** An interface that has gained a method, which existing implementations lack. */
  interface ExtendedInterface {
    void run();

    void halt();
  }

  private static List<String> findIncompatibilities(String name, Set<String> released) {
    Set<String> currentApi;
    try {
      currentApi = PublicClass.describeApi(PublicClass.loadClass(name));
    } catch (ClassNotFoundException e) {
      return List.of(name + " is gone");
    }
    List<String> broken = new ArrayList<>();
    for (String apiLine : released) {
      if (!currentApi.contains(apiLine) && !apiLine.startsWith(PublicClass.TO_IMPLEMENT_PREFIX)) {
        broken.add(name + ": " + apiLine + " is gone");
      }
    }
    for (String apiLine : currentApi) {
      if (apiLine.startsWith(PublicClass.TO_IMPLEMENT_PREFIX) && !released.contains(apiLine)) {
        broken.add(name + ": newly " + apiLine);
      }
    }
    return broken;
  }
}
