/**
 * C2SP signed notes, checkpoints and cosignatures.
 *
 * <p>Parsing untrusted bytes returns a value or a {@link hotline.record.note.Parsed.Refused
 * refusal}, and never throws. An accepted note has exactly one encoding, so no two parties can read
 * it differently. A note is rejected if a known key's line is invalid or repeated.
 */
@NullMarked
package hotline.record.note;

import org.jspecify.annotations.NullMarked;
