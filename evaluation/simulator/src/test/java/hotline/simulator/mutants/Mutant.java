package hotline.simulator.mutants;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * A defect that mutation testing injects into the product, with the simulation that should detect
 * it.
 *
 * @param name a description of the defect
 * @param targetMethod the class and method, such as {@code
 *     hotline.node.store.FramedFile#writeAndSync}
 * @param change either {@code return X}, which makes the target method return that value at once,
 *     or {@code Owner.method > name}, which redirects the target's calls of that method to the
 *     named method of {@link FaultyMethods}
 * @param scenario the simulation scenario to run, written before the seed as in {@code FLOODS:3};
 *     see {@link hotline.simulator.Scenarios#runAndGetViolations}
 * @param seed the first seed to try
 * @param expectedViolation a part of the expected violation message
 */
record Mutant(
    String name,
    String targetMethod,
    String change,
    String scenario,
    long seed,
    String expectedViolation) {
  private static final String MUTANTS_RESOURCE = "mutants.tsv";

  /** Returns all mutants in {@code mutants.tsv}. */
  static List<Mutant> loadAll() {
    try (InputStream in = Mutant.class.getResourceAsStream(MUTANTS_RESOURCE)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#") && !line.isBlank())
          .map(Mutant::parseRow)
          .toList();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Mutant parseRow(String line) {
    String[] cells = line.split("\t", -1);
    if (cells.length != 5 || !cells[3].contains(":")) {
      throw new IllegalStateException(
          "a row of mutants.tsv must have five cells, with SCENARIO:SEED in the fourth: " + line);
    }
    int colon = cells[3].indexOf(':');
    String scenario = cells[3].substring(0, colon);
    long seed = Long.parseLong(cells[3].substring(colon + 1));
    return new Mutant(cells[0], cells[1], cells[2], scenario, seed, cells[4]);
  }

  @Override
  public String toString() {
    return name;
  }
}
