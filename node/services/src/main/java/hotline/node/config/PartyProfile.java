package hotline.node.config;

/** How much of the protocol another party implements, according to this node's administrator. */
public enum PartyProfile {
  /** The party runs a full node. This is the default. */
  FULL,
  /** The party only exchanges urgent messages and signs terms. */
  URGENT
}
