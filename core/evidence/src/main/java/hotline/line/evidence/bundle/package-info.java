/**
 * Writes and verifies the bundle of an incident (docs/reference/bundle.md). The input is a map of
 * files by name, and the output is the completed bundle or the result of the check. The checker
 * regenerates the derived files and compares their bytes, so their English text is part of the
 * format.
 *
 * <p>Code in this package must never read a clock or a disk, trust a key that does not derive from
 * the root keys, or leave a file unchecked.
 */
@NullMarked
package hotline.line.evidence.bundle;

import org.jspecify.annotations.NullMarked;
