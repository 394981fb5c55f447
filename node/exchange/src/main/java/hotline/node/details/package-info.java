/**
 * Exchanges the data that stays out of the record: this party's declared volumes, those disclosed
 * by others, and the disclosure log. Volumes leave the node only through {@code
 * hotline.line.disclosure.DisclosurePolicy}, signed and logged. An unknown volume is always treated
 * as a possible conflict.
 */
@NullMarked
package hotline.node.details;

import org.jspecify.annotations.NullMarked;
