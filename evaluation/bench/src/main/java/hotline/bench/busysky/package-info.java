/**
 * Measures a busy day on two real nodes, from the first declaration until both planners have
 * finished. The nodes are driven only through their launchers and {@code /line/v1}, so that any
 * release from 0.3.0 on can be measured.
 */
@NullMarked
package hotline.bench.busysky;

import org.jspecify.annotations.NullMarked;
