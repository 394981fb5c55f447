/**
 * The types that all rules share: a statement in its place enters, a ruling with its effects or its
 * refusal leaves. Only effects change the state. Each effect holds the new value in full, so equal
 * outcome logs mean equal states.
 */
@NullMarked
package hotline.line.rule;

import org.jspecify.annotations.NullMarked;
