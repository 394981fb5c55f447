/**
 * Predicts losses of separation in closed form. Given the relative motion of two aircraft and a
 * protected volume, it computes when one is inside the other's volume.
 *
 * <p>It uses metres and seconds as doubles, a flat frame and constant velocities. The caller must
 * account for the Earth's curvature, turns and level-offs. Invalid states and volumes are rejected
 * by their constructors.
 */
@NullMarked
package hotline.traffic.separation;

import org.jspecify.annotations.NullMarked;
