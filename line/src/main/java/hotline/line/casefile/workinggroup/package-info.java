/**
 * The cases of the working group: agenda, positions, proposals and minutes. The rules turn
 * statements into effects. These statements have no effect on the safety line and never change the
 * terms.
 */
@NullMarked
package hotline.line.casefile.workinggroup;

import org.jspecify.annotations.NullMarked;
