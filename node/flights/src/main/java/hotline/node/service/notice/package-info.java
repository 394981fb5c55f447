/** Finds and displays the notices in the record, and signs their changes of state. */
@NullMarked
package hotline.node.service.notice;

import org.jspecify.annotations.NullMarked;
