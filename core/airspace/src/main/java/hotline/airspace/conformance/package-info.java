/**
 * Conformance monitoring: checks sightings of an aircraft against the volumes of its notice.
 * Heights in different datums are compared using only the margin from the terms, and such verdicts
 * are flagged. An aircraft is never reported as inside if the necessary data is missing. The
 * package uses no clock, I/O or randomness; the time is passed in with each call.
 */
@NullMarked
package hotline.airspace.conformance;

import org.jspecify.annotations.NullMarked;
