/**
 * Checks own aircraft against their notices. Results go to this party's officers only.
 *
 * <p>From here the node sends only a NOTICE-STATE, where the settings let it, and telemetry, where
 * the terms ask for it and only while the notice says that it is not flown as declared.
 */
@NullMarked
package hotline.node.conformance;

import org.jspecify.annotations.NullMarked;
