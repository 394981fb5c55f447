/**
 * An RFC 6962 Merkle tree over SHA-256: hashes, frontiers, and inclusion and consistency proofs.
 *
 * <p>This package uses no files and no clock. Proofs are untrusted: verification never throws, and
 * accepts only a proof that is exactly right.
 */
@NullMarked
package hotline.record.merkle;

import org.jspecify.annotations.NullMarked;
