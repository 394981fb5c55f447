/**
 * Decodes Mode S frames and the Beast stream in which receivers deliver them.
 *
 * <p>{@link hotline.traffic.modes.BeastStream} splits a stream into frames, {@link
 * hotline.traffic.modes.ModeS} decodes one frame, and {@link hotline.traffic.modes.CompactPosition}
 * decodes the positions of one aircraft. Decoding is strict and never throws: invalid input,
 * including any frame that fails the parity check, is rejected.
 *
 * <p>Sources: ICAO Annex 10 vol. III 5.2 and vol. IV 3.1.2, ICAO Doc 9871, RTCA DO-260B.
 */
@NullMarked
package hotline.traffic.modes;

import org.jspecify.annotations.NullMarked;
