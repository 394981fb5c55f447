/** Code that all services share, for signing statements, parsing input and formatting positions. */
@NullMarked
package hotline.node.service.common;

import org.jspecify.annotations.NullMarked;
