package hotline.line.party;

import static hotline.record.cbor.Codec.NAME;

import hotline.line.base.Codecs;
import hotline.line.base.Require;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Key;
import hotline.record.cbor.RecordCodec;
import hotline.record.signature.Algorithm;
import hotline.record.signature.PublicKey;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One party's section of the terms: its keys and the posts at which it can be reached.
 *
 * @param rootKey the key that signs terms that change keys; it is stored away from the nodes
 * @param nodes the party's nodes, sorted by name
 * @param logKey the Ed25519 key that signs the record's checkpoints while this party is the host
 * @param outcomeKey the Ed25519 key that signs the outcome log's checkpoints
 * @param cosignerKey the Ed25519 key that cosigns the record and the outcome log
 * @param posts the party's duty posts, in display order
 */
public record PartyTerms(
    String party,
    PublicKey rootKey,
    List<NodeKey> nodes,
    PublicKey logKey,
    PublicKey outcomeKey,
    PublicKey cosignerKey,
    List<String> posts) {
  /** The maximum number of nodes per party. */
  public static final int NODES_MAX = 15;

  /** The maximum number of posts per party. */
  public static final int POSTS_MAX = 32;

  /**
   * The reserved node name that a statement carries if it is signed by the party's root key instead
   * of a node's key.
   */
  public static final String ROOT_NODE = "root";

  public static final Codec<PartyTerms> CODEC =
      RecordCodec.of(
              Key.key(0, "party", NAME, PartyTerms::party),
              Key.key(1, "rootKey", Codecs.PUBLIC_KEY, PartyTerms::rootKey),
              Key.key(2, "nodes", NodeKey.CODEC.list(1, NODES_MAX), PartyTerms::nodes),
              Key.key(3, "logKey", Codecs.PUBLIC_KEY, PartyTerms::logKey),
              Key.key(4, "outcomeKey", Codecs.PUBLIC_KEY, PartyTerms::outcomeKey),
              Key.key(5, "cosignerKey", Codecs.PUBLIC_KEY, PartyTerms::cosignerKey),
              Key.key(6, "posts", NAME.list(1, POSTS_MAX), PartyTerms::posts),
              PartyTerms::new)
          .inArray();

  /**
   * Checks the number and names of the nodes and posts, and that the keys for checkpoints are
   * Ed25519 keys.
   */
  public PartyTerms {
    nodes = List.copyOf(nodes);
    posts = List.copyOf(posts);
    List<String> names = nodes.stream().map(NodeKey::node).toList();
    Require.sizeBetween(names, 1, NODES_MAX, Sentence.of("clause.nodes", party));
    Require.sortedAndDistinct(names);
    Require.that(!names.contains(ROOT_NODE), "clause.error.root-node");
    Require.that(
        Stream.of(logKey, outcomeKey, cosignerKey)
            .allMatch(key -> key.algorithm() == Algorithm.ED25519),
        "clause.error.ed25519",
        party);
    Require.sizeBetween(posts, 1, POSTS_MAX, Sentence.of("clause.label.posts", party));
    Require.distinctNames(posts);
  }

  /** A node and the key that it signs with. */
  public record NodeKey(String node, PublicKey key) {
    private static final Codec<NodeKey> CODEC =
        RecordCodec.of(
                Key.key(0, "node", NAME, NodeKey::node),
                Key.key(1, "key", Codecs.PUBLIC_KEY, NodeKey::key),
                NodeKey::new)
            .inArray();
  }

  /** Returns the signing key of a node, or the root key for {@link #ROOT_NODE}. */
  public Optional<PublicKey> key(String node) {
    if (node.equals(ROOT_NODE)) {
      return Optional.of(rootKey);
    }
    // This method runs for every statement, so it uses a loop, which is faster than a stream.
    for (NodeKey each : nodes) {
      if (each.node().equals(node)) {
        return Optional.of(each.key());
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the party's root, log and outcome keys. They cannot be revoked, and can be replaced
   * only by new terms.
   */
  public Stream<PublicKey> irrevocableKeys() {
    return Stream.of(rootKey, logKey, outcomeKey);
  }

  /** Returns all keys that the terms list for the party. */
  public Stream<PublicKey> keys() {
    return Stream.concat(
        Stream.of(rootKey, logKey, outcomeKey, cosignerKey), nodes.stream().map(NodeKey::key));
  }
}
