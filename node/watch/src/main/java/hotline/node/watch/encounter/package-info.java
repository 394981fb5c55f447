/**
 * The log of encounters, which summarises each danger and crossing in one row. It is private to the
 * party, and no check or alarm depends on it.
 */
@NullMarked
package hotline.node.watch.encounter;

import org.jspecify.annotations.NullMarked;
