/** The HTTP layer: listeners, limits, and the parsing of untrusted requests. */
@NullMarked
package hotline.node.web.http;

import org.jspecify.annotations.NullMarked;
