/**
 * Proofs that a third party can verify without a node or a network: C2SP tlog-proof files, and the
 * policy that defines whose signatures are sufficient.
 *
 * <p>A proof shows that a log contains an entry at an index, and who has witnessed that log. It
 * does not show that what the entry claims is true.
 */
@NullMarked
package hotline.record.proof;

import org.jspecify.annotations.NullMarked;
