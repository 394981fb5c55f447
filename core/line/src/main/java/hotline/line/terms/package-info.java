/**
 * The terms and their clauses. Each {@link hotline.line.terms.Clause} is defined once, and {@link
 * hotline.line.terms.Terms#CLAUSES} lists them. Decoding untrusted bytes returns either consistent
 * terms or an error message. The encoding of signed terms must never change. The package {@code
 * agreement} decides which terms are in force.
 */
@NullMarked
package hotline.line.terms;

import org.jspecify.annotations.NullMarked;
