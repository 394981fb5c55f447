package hotline.bench;

import hotline.airspace.Minima;
import hotline.traffic.search.ConflictSearch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares Hotline's all-pairs conflict search with the compiled conflict detector of the BlueSky
 * air traffic simulator, on the same sets of aircraft. Both start from latitudes and longitudes in
 * memory. Requires Python 3 with pip; the first run installs BlueSky into {@code target/bluesky}.
 */
public final class BesideBlueSky {
  private static final Path INSTALL_FOLDER = Path.of("target", "bluesky");
  private static final Minima MINIMA = new Minima(9_260_000, 1_000);
  private static final int LOOK_AHEAD_S = 300;
  private static final int ROUNDS = 2;
  private static final int SEARCHES_PER_ROUND = 31;
  private static final ConflictSearch CONFLICT_SEARCH = new ConflictSearch(MINIMA, LOOK_AHEAD_S);

  /**
   * The largest distance error that BlueSky's flat-earth approximation can cause for a pair of
   * aircraft, with a look-ahead time of 300 s.
   */
  private static final long FLAT_EARTH_ERROR_MM = 1_500_000;

  private BesideBlueSky() {}

  /**
   * Prints the search times of Hotline and BlueSky. Fails if they disagree about a pair of aircraft
   * whose closest approach is not near the separation minima.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    installBlueSky();
    for (int i = 0; i < 10; i++) {
      double _ = medianSearchMs(RandomAircraft.generateScene(10_000), IntStream::sequential);
    }
    System.out.println(
        "aircraft  BlueSky ms  one core ms  ratio  all cores ms  ratio   pairs: both  only ours "
            + " only BlueSky");
    for (int count : new int[] {1_000, 5_000, 10_000, 20_000}) {
      compareWithBlueSky(RandomAircraft.generateScene(count));
    }
    List<RandomAircraft> large = RandomAircraft.generateScene(100_000);
    System.out.printf(
        Locale.ROOT,
        "%8d %24.2f %20.2f%n",
        large.size(),
        medianSearchMs(large, IntStream::sequential),
        medianSearchMs(large, IntStream::parallel));
    System.out.println(
        "Every pair that only one of the two detectors reports has a closest approach within 1.5 km"
            + " of the horizontal minimum.");
  }

  private static void installBlueSky() throws IOException, InterruptedException {
    if (!Files.isDirectory(INSTALL_FOLDER.resolve("bluesky"))) {
      List<String> _ =
          runPython(
              "-m",
              "pip",
              "install",
              "--quiet",
              "--no-deps",
              "--no-compile",
              "--target",
              INSTALL_FOLDER.toString(),
              "bluesky-simulator==1.1.1",
              "numpy>=2,<3");
    }
    try (InputStream script =
        Objects.requireNonNull(BesideBlueSky.class.getResourceAsStream("detect.py"))) {
      Files.write(INSTALL_FOLDER.resolve("detect.py"), script.readAllBytes());
    }
  }

  private static void compareWithBlueSky(List<RandomAircraft> scene)
      throws IOException, InterruptedException {
    Path file =
        Files.write(
            INSTALL_FOLDER.resolve("scene.txt"),
            scene.stream()
                .map(each ->
                    "%s %s %s %s %s %s"
                        .formatted(
                            each.position().latNanodegrees(),
                            each.position().lngNanodegrees(),
                            each.heightFt(),
                            each.eastMps(),
                            each.northMps(),
                            each.climbFps()))
                .toList());
    double blueSkyMs = Double.MAX_VALUE;
    double singleCoreMs = Double.MAX_VALUE;
    double allCoresMs = Double.MAX_VALUE;
    Set<String> blueSkyPairs = Set.of();
    for (int round = 0; round < ROUNDS; round++) {
      List<String> answer =
          runPython(INSTALL_FOLDER.resolve("detect.py").toString(), file.toString());
      blueSkyPairs = new HashSet<>(answer.subList(1, answer.size()));
      blueSkyMs = Math.min(blueSkyMs, Double.parseDouble(answer.getFirst()));
      singleCoreMs = Math.min(singleCoreMs, medianSearchMs(scene, IntStream::sequential));
      allCoresMs = Math.min(allCoresMs, medianSearchMs(scene, IntStream::parallel));
    }
    Set<String> hotlinePairs = conflictingPairs(scene, 0);
    long both = hotlinePairs.stream().filter(blueSkyPairs::contains).count();
    System.out.printf(
        Locale.ROOT,
        "%8d %11.0f %12.2f %6.0f %13.2f %6.0f %13d %10d %13d%n",
        scene.size(),
        blueSkyMs,
        singleCoreMs,
        blueSkyMs / singleCoreMs,
        allCoresMs,
        blueSkyMs / allCoresMs,
        both,
        hotlinePairs.size() - both,
        blueSkyPairs.size() - both);
    if (!blueSkyPairs.containsAll(conflictingPairs(scene, -FLAT_EARTH_ERROR_MM))
        || !conflictingPairs(scene, FLAT_EARTH_ERROR_MM).containsAll(blueSkyPairs)) {
      throw new IllegalStateException(
          "The two detectors' results differ by more than BlueSky's flat-earth approximation can"
              + " explain.");
    }
  }

  private static Set<String> conflictingPairs(List<RandomAircraft> scene, long extraHorizontalMm) {
    return new ConflictSearch(
            new Minima(MINIMA.horizontalMm() + extraHorizontalMm, MINIMA.verticalFeet()),
            LOOK_AHEAD_S)
        .search(RandomAircraft.toMovers(scene)).stream()
            .map(each -> each.first() + " " + each.second())
            .collect(Collectors.toSet());
  }

  /**
   * Returns the median duration of Hotline's conflict search on the given aircraft, in
   * milliseconds.
   */
  private static double medianSearchMs(
      List<RandomAircraft> scene, UnaryOperator<IntStream> threads) {
    long[] times = new long[SEARCHES_PER_ROUND];
    for (int i = 0; i < times.length; i++) {
      long startNs = System.nanoTime();
      if (CONFLICT_SEARCH
          .search(RandomAircraft.toMovers(scene), Long.MAX_VALUE, threads)
          .found()
          .isEmpty()) {
        throw new IllegalStateException(
            "The conflict search found no conflicting aircraft in the generated traffic.");
      }
      times[i] = System.nanoTime() - startNs;
    }
    Arrays.sort(times);
    return times[SEARCHES_PER_ROUND / 2] / 1e6;
  }

  private static List<String> runPython(String... arguments)
      throws IOException, InterruptedException {
    List<String> command = Stream.concat(Stream.of("python3"), Stream.of(arguments)).toList();
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    List<String> lines =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .toList();
    if (process.waitFor() != 0) {
      throw new IOException("The command failed: " + String.join(" ", command));
    }
    return lines;
  }
}
