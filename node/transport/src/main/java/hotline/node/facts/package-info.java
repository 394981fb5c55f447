/**
 * What the record publishes for the code that must not wait for it: the terms, the keys, the recent
 * messages and the confirmations. The record writes these facts, and the list of open messages
 * reads them. Nothing in this package reads a file or takes the record's lock.
 */
@NullMarked
package hotline.node.facts;

import org.jspecify.annotations.NullMarked;
