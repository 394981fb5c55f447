/** Services for the record, the outbox and offline transfer. */
@NullMarked
package hotline.node.service.record;

import org.jspecify.annotations.NullMarked;
