/**
 * The HTTP layer: listeners, limits, and the parsing of untrusted requests. This is the only
 * package that uses Jetty.
 */
@NullMarked
package hotline.node.web.http;

import org.jspecify.annotations.NullMarked;
