package hotline.node.peer;

/**
 * A value that rests only on another node's unsigned answer. It may cause a retry or a warning, and
 * may be shown as that node's claim. It must not remove a statement, clear a conflict, pass a check
 * or report a delivery. The wrapper prevents it from being used by mistake in place of a verified
 * value of the same type.
 *
 * @param unverified what the other node has claimed
 */
public record Claimed<T>(T unverified) {}
