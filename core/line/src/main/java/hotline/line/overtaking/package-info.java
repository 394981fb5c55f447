/**
 * Detects overtaken statements: those that are recorded after a statement of the same party, on the
 * same subject, that their signer did not know. A host that holds a statement back could otherwise
 * undo a suspension with it. The test uses only the record's order, and no clock.
 *
 * <p>Signing times and expiry would fail when a clock is set back, and a counter for each party
 * would fail after a restore. A BEGIN that closed earlier chains could itself be held back, and
 * would then close the live one.
 */
@NullMarked
package hotline.line.overtaking;

import org.jspecify.annotations.NullMarked;
