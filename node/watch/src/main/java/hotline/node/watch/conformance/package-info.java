/**
 * Connects the conformance check of {@code hotline.safetynet} to the record. The results are shown
 * only to this party's officers.
 *
 * <p>This package sends only two things to other parties: a NOTICE-STATE statement, if the
 * configuration allows it, and telemetry, if the terms require it and the notice reports a
 * deviation.
 */
@NullMarked
package hotline.node.watch.conformance;

import org.jspecify.annotations.NullMarked;
