/**
 * The breach ledger: claims, with their answers and follow-ups. The rules turn statements into
 * effects. They never decide whether a breach happened, and never treat silence as an answer.
 */
@NullMarked
package hotline.line.casefile.breach;

import org.jspecify.annotations.NullMarked;
