/**
 * Services for live traffic, its alerts, and the conformance of this party's aircraft to their
 * notices.
 */
@NullMarked
package hotline.node.service.traffic;

import org.jspecify.annotations.NullMarked;
