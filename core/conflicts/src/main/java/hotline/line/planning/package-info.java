/**
 * The planning that a party does locally. This package computes the volumes of a flight, finds
 * their conflicts with other notices, and determines which of the geographical boundaries in the
 * terms they cross. Results need not be bit-identical between machines, but a possible conflict
 * must never be missed. The terms and the officers decide which flight moves.
 */
@NullMarked
package hotline.line.planning;

import org.jspecify.annotations.NullMarked;
