/**
 * Provides the node's basic utilities: clocks, threads, loops, warnings and rate limits. This
 * package depends only on the API.
 */
@NullMarked
package hotline.node.base;

import org.jspecify.annotations.NullMarked;
