/**
 * Creates data folders from existing ones. Nothing is fetched over the network, and no key is
 * trusted on first use.
 */
@NullMarked
package hotline.node.setup;

import org.jspecify.annotations.NullMarked;
