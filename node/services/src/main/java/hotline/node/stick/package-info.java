/**
 * Defines the file format and the store for statements that are transferred offline. Only the
 * statements' signatures are trusted, not the file.
 *
 * <p><b>An offline transfer passes the same checks as a network call.</b> A stick file, which
 * carries statements on a removable medium, contains the signed bytes themselves, and the receiver
 * passes each statement through the call that the sending node would have made. The digest at the
 * end of the file detects a damaged copy, and offers no protection against tampering. Only the host
 * assigns a position in the record; otherwise two copies of the record would differ because one
 * party had imported a file.
 */
@NullMarked
package hotline.node.stick;

import org.jspecify.annotations.NullMarked;
