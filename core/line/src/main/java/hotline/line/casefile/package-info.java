/**
 * The features that incidents and working group cases (together called files) have in common:
 * motions, vetoes, tasks, closing and reopening. A motion is agreed only when every required party
 * has signed it. No party can change another party's text, and vetoed or retracted motions stay
 * visible.
 */
@NullMarked
package hotline.line.casefile;

import org.jspecify.annotations.NullMarked;
