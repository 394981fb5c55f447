package hotline.node.keys;

import java.util.List;

/** The names by which the other parties know a node. The node's settings provide them. */
public interface NodeIdentity {
  /** Returns the party that owns the node. */
  String party();

  /** Returns the node's name within its party. */
  String node();

  /** Returns the desks at which the party's officers take the watch. */
  List<String> posts();
}
