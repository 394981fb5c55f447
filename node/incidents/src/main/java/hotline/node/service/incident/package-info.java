/** Services for breaches, incidents, the working group's cases, third parties and statistics. */
@NullMarked
package hotline.node.service.incident;

import org.jspecify.annotations.NullMarked;
