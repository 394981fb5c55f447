/** Maps the paths of the API, the console and the peer protocol to their handlers. */
@NullMarked
package hotline.node.web.routes;

import org.jspecify.annotations.NullMarked;
