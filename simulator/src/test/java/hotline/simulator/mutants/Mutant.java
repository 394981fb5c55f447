package hotline.simulator.mutants;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * A wrong that the product does not do, and the seed in which a checker sees it.
 *
 * @param name what is wrong, in words
 * @param place class and method, {@code hotline.node.store.FramedFile#write}
 * @param change {@code return X}: the method does nothing and returns that; {@code Owner.method >
 *     name}: its calls of that method go to {@link Wrong}'s of that name
 * @param scenario the part of the seed to run, written as {@code FLOODS:3} before the seed; see
 *     {@link hotline.simulator.Scenarios#violations}
 * @param seed the first seed to try
 * @param said a part of what the checker says
 */
record Mutant(String name, String place, String change, String scenario, long seed, String said) {
  private static final String FILE = "mutants.tsv";

  /** All that are kept. */
  static List<Mutant> all() {
    try (InputStream in = Mutant.class.getResourceAsStream(FILE)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#") && !line.isBlank())
          .map(Mutant::of)
          .toList();
    } catch (IOException unreadable) {
      throw new IllegalStateException(unreadable);
    }
  }

  private static Mutant of(String line) {
    String[] cells = line.split("\t", -1);
    if (cells.length != 5 || !cells[3].contains(":")) {
      throw new IllegalStateException("expected five cells, with PART:SEED in the fourth: " + line);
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
