/**
 * Encodes a state as bytes and decodes it again. The encoding is not a public format and contains
 * no version. Before decoding, the caller must authenticate the bytes and ensure that they were
 * written with the same {@link hotline.line.snapshot.StateLayout}.
 */
@NullMarked
package hotline.line.snapshot;

import org.jspecify.annotations.NullMarked;
