/**
 * The types that all rules share. A rule takes an ordered statement and returns a ruling, which
 * holds effects or a refusal. Only effects change the state. Each effect holds the new value in
 * full, so equal outcome logs imply equal states.
 */
@NullMarked
package hotline.line.rule;

import org.jspecify.annotations.NullMarked;
