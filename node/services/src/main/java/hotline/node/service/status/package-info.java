/** Services for the parties' statuses, and for offers to restore a suspended line. */
@NullMarked
package hotline.node.service.status;

import org.jspecify.annotations.NullMarked;
