package hotline.node.peer;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whom a node can call, according to its settings. */
public interface PeerDirectory {
  /** Returns the party that owns this node. */
  String party();

  /** Returns the addresses of the other parties' nodes, by party. */
  Map<String, List<URI>> peers();

  /** Returns the third-party witnesses that the host asks to cosign. */
  List<ExternalWitness> witnesses();

  /** Returns the party that has only the urgent profile, or null if there is none. */
  @Nullable String urgentParty();

  /** Returns whether a party answers all peer calls, as opposed to urgent ones only. */
  boolean runsFullNode(String name);

  /**
   * Returns the names of all who may cosign checkpoints: the other parties with full nodes, and
   * every other peer that has a configured address. Such peers are included because the terms may
   * name them as witnesses.
   */
  default List<String> possibleCosigners(List<String> parties) {
    return Stream.concat(parties.stream(), peers().keySet().stream().sorted())
        .filter(name -> !name.equals(party()) && runsFullNode(name))
        .distinct()
        .toList();
  }

  /**
   * Returns those of the given parties that run a full node with a configured address. This node's
   * own party is never among them.
   */
  default List<String> partiesWithAddress(List<String> parties) {
    return parties.stream().filter(peers()::containsKey).filter(this::runsFullNode).toList();
  }
}
