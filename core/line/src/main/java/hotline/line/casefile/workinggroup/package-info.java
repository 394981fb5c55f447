/**
 * The cases of the working group: agenda, positions, proposals and minutes. Statements in a case
 * have no effect on flights, messages or statuses, and never change the terms.
 */
@NullMarked
package hotline.line.casefile.workinggroup;

import org.jspecify.annotations.NullMarked;
