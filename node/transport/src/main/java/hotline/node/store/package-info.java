/**
 * A node's private storage. An acknowledged write is durable, and after a crash an unacknowledged
 * one is either complete or absent. Damage is never repaired silently.
 */
@NullMarked
package hotline.node.store;

import org.jspecify.annotations.NullMarked;
