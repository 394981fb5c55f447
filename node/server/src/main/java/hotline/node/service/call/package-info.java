/** Connects the module {@code voice} to the API, the urgent lane and the other nodes. */
@NullMarked
package hotline.node.service.call;

import org.jspecify.annotations.NullMarked;
