/**
 * Runs the connectors that a node's settings file configures. A connector sends to one of the
 * party's own systems, such as a pager.
 *
 * <p>Connectors read the node through its API on threads of their own. The node never waits for
 * one, so a slow or unreachable destination cannot delay a STOP.
 */
@NullMarked
package hotline.connectors;

import org.jspecify.annotations.NullMarked;
