/** The terms in force, proposals, and the sheet to draft the next ones. */
@NullMarked
package hotline.console.terms;

import org.jspecify.annotations.NullMarked;
