/**
 * Binds a party to the exact volumes of a notice with a single hash, and lets it disclose
 * individual volumes with a proof. Disclosing one volume must never reveal another.
 */
@NullMarked
package hotline.line.commitment;

import org.jspecify.annotations.NullMarked;
