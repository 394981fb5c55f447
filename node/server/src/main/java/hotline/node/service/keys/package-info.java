/**
 * Lists the parties' keys, and warns when this party has nearly used up a quota of keys, node
 * starts or stored text.
 */
@NullMarked
package hotline.node.service.keys;

import org.jspecify.annotations.NullMarked;
