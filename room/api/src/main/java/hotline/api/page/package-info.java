/** The interface through which a node's web server calls the console. */
@NullMarked
package hotline.api.page;

import org.jspecify.annotations.NullMarked;
