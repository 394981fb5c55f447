/**
 * Lists the crossings of agreed lines, and supports the question whether an aircraft is another
 * party's.
 */
@NullMarked
package hotline.node.service.boundary;

import org.jspecify.annotations.NullMarked;
