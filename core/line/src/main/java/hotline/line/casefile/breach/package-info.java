/**
 * Claims that a party has broken the terms, with their answers and follow-ups. The rules record
 * what each party states. They never decide whether a breach happened, and never treat silence as
 * an answer.
 */
@NullMarked
package hotline.line.casefile.breach;

import org.jspecify.annotations.NullMarked;
