/** The validated settings of a node, read from flags, the settings file and defaults. */
@NullMarked
package hotline.node.config;

import org.jspecify.annotations.NullMarked;
