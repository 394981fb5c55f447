/**
 * Finds messages and builds their views, and holds the list of open urgent messages ({@link
 * hotline.node.message.OpenUrgentMessages}), from which every alarm, card and page is made.
 *
 * <p>The list reads only memory. The services apply the same classes to older messages, for which
 * they supply a {@link hotline.node.message.MessageArchive} that reads the record.
 */
@NullMarked
package hotline.node.message;

import org.jspecify.annotations.NullMarked;
