/**
 * The kinds and contents of statements (spec/format.md §5). Each content type is a Java record with
 * a codec and a one-line summary. Decoding untrusted content returns either the record or an error
 * message. This package checks only structure, lengths and ranges, never whether a statement is
 * allowed in the current state.
 */
@NullMarked
package hotline.line.body;

import org.jspecify.annotations.NullMarked;
