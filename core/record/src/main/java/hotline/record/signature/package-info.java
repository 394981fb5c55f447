/**
 * Keys and signature verification that give the same verdict on every machine. Invalid keys are
 * rejected, and an engine that fails a test vector is never used. BouncyCastle is not used to
 * verify Ed25519 signatures, because its verification multiplies by the cofactor.
 *
 * <p>BouncyCastle thus accepts signatures that other providers reject, and two nodes that disagreed
 * about one signature would split the line.
 */
@NullMarked
package hotline.record.signature;

import org.jspecify.annotations.NullMarked;
