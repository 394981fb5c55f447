/**
 * Runs the connectors that a node's settings file configures. A connector sends to one of the
 * party's own systems, such as a pager.
 *
 * <p>Connectors read the node through its API on their own threads. The node never waits for a
 * connector, so a slow or unreachable destination cannot delay a STOP.
 */
@NullMarked
package hotline.connectors;

import org.jspecify.annotations.NullMarked;
