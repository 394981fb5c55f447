package hotline.record.statement;

import hotline.record.cbor.Names;
import java.util.Comparator;

/**
 * Identifies a sequence of consecutively numbered statements.
 *
 * @param party the party that signs them
 * @param node the node that signs them, or {@code root} for the party's root key
 * @param incarnation a random value that the node chooses when it begins a new sequence
 * @param lane whether the statements are routine or urgent
 */
public record Chain(String party, String node, Incarnation incarnation, Lane lane)
    implements Comparable<Chain> {
  private static final Comparator<Chain> NATURAL_ORDER =
      Comparator.comparing(Chain::party)
          .thenComparing(Chain::node)
          .thenComparing(Chain::incarnation)
          .thenComparing(Chain::lane);

  public Chain {
    requireValidName("party", party);
    requireValidName("node", node);
  }

  /** Compares chains by party, node, incarnation and lane, in that order. */
  @Override
  public int compareTo(Chain other) {
    return NATURAL_ORDER.compare(this, other);
  }

  private static void requireValidName(String componentName, String name) {
    if (!Names.isName(name)) {
      throw new IllegalArgumentException(
          "“" + name + "” is not a valid " + componentName + " name");
    }
  }
}
