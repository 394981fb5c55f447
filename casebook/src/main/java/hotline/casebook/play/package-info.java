/**
 * The setting of a case: two real nodes in the simulator's world, their officers, and one fault. A
 * play without an audience follows from its seed alone, and never waits for the real clock to pass.
 *
 * <p>A case waits minutes for officers and time-outs, under five variations; in this world that
 * takes a fraction of a second. In a drill the world follows the real clock, and a browser's calls
 * take turns with the play.
 */
@NullMarked
package hotline.casebook.play;

import org.jspecify.annotations.NullMarked;
