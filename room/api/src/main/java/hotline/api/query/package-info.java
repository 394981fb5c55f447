/** The interfaces through which a node is queried, one for each feature. */
@NullMarked
package hotline.api.query;

import org.jspecify.annotations.NullMarked;
