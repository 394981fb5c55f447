/**
 * Manages a node's secret keys, which are generated once from a secure random source and stored in
 * owner-only files. Secret keys are used for signing and must never be sent to another node.
 */
@NullMarked
package hotline.node.keys;

import org.jspecify.annotations.NullMarked;
