/**
 * Predicted loss of separation in closed form: how two aircraft move as seen from each other and a
 * volume enter; the times at which one is inside the volume of the other leave.
 *
 * <p>This is geometry: metres and seconds as doubles, in a flat frame, straight motion at a
 * constant speed. The caller that sets up the frame accounts for a curved earth, turns and
 * level-offs. Numbers that are not finite are refused at the door.
 */
@NullMarked
package hotline.traffic.separation;

import org.jspecify.annotations.NullMarked;
