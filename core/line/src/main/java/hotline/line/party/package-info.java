/**
 * The members of a line with their public keys, and the genesis that names the first parties. These
 * types validate untrusted input when they decode it, and must never accept an invalid key.
 */
@NullMarked
package hotline.line.party;

import org.jspecify.annotations.NullMarked;
