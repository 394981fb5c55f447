/**
 * Whole lines in one thread from one seed. A seed enters; what must never happen, if it did,
 * leaves, with the one number that repeats it. Nodes run here as they are, never as a model of
 * themselves; liars live here, and nowhere else.
 *
 * <p>Each seed is a world of two to four parties that found a line, agree on terms, talk and warn
 * for one to four minutes of their time while things go wrong, are repaired, and come to rest. What
 * is not real stands behind {@code hotline.node.Environment}:
 *
 * <ul>
 *   <li>threads: events of one queue; one round of a loop is one event.
 *   <li>clocks: one for each machine, which drifts (±200 µs a second) and jumps (up to 5 s; now and
 *       then up to 15 min).
 *   <li>disks: a file system in memory that knows which bytes and names were forced. Power is cut
 *       between two events or at any write, rename or sync; unsynced data is lost whole, in part or
 *       not, in any order. Syncs fail, after which nothing of the file is certain; disks are full
 *       or slow.
 *   <li>the network: calls straight into the other node's handlers, 20 µs to 2 ms each; calls and
 *       answers are lost, delayed (up to 20 s), repeated and overtaken, and ways are cut, one way
 *       or both.
 *   <li>traffic feeds: a receiver that reports one aircraft, and can fall silent.
 *   <li>Ratis: a log file on the simulated disk, forced before it answers. SQLite: in memory; it
 *       survives a cut whole.
 * </ul>
 *
 * <p>This world leaves some kinds of faults out, so that the others are also seen alone. In one
 * seed of three an honest party changes its node's key while a thief uses the old one, and in one
 * of three an officer's key. After this random world, the seed runs a line with a greedy party, and
 * half of the scenarios: short worlds that each last until certain kinds of fault have occurred
 * (see {@code FaultScenario}).
 *
 * <p>All chance comes from the seed, each use with draws of its own, found by name. So the same
 * seed gives the same trace, to the bit, in every process.
 */
@NullMarked
package hotline.simulator;

import org.jspecify.annotations.NullMarked;
