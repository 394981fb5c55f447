/**
 * A deterministic simulator that runs whole lines, each in one thread. Given a seed, it reports any
 * invariant violation, and the same seed reproduces it. It runs the real node code rather than a
 * model. The code for dishonest parties exists only here.
 *
 * <p>Each seed creates a world of two to four parties. They found a line, agree on terms, and
 * exchange statements for one to four simulated minutes while faults are injected. The faults are
 * then repaired, and the line must settle. These parts are simulated behind {@code
 * hotline.node.wiring.Environment}:
 *
 * <ul>
 *   <li>Threads are events in one queue; one iteration of a loop is one event.
 *   <li>Each machine has its own clock, which drifts (up to ±200 µs a second) and jumps (up to 5 s,
 *       and occasionally up to 15 min).
 *   <li>Disks are in-memory file systems that track which bytes and names were synced. Power is cut
 *       between two events or at any write, rename or sync. Unsynced writes then survive fully,
 *       partly or not at all, in any combination. A sync can fail, which leaves the file's unsynced
 *       data uncertain, and a disk can be full or slow.
 *   <li>Network calls go directly to the other node's handlers, and take 20 µs to 2 ms. Calls and
 *       responses are lost, delayed (up to 20 s), duplicated and reordered, and links are cut in
 *       one or both directions.
 *   <li>The traffic feed is a receiver that reports one aircraft, and can fall silent.
 *   <li>Ratis is replaced by a log file on the simulated disk, which is synced before each reply.
 *       SQLite runs in memory, and survives a power cut intact.
 * </ul>
 *
 * <p>Each world omits some kinds of fault, so that the others are also tested without them. In one
 * seed of three, an honest party changes its node's key while a thief uses the old one, and in one
 * of three it changes an officer's key. After this random world, the seed runs a line with a greedy
 * party, and half of the scenarios: short worlds that each last until certain kinds of fault have
 * occurred (see {@code FaultScenario}).
 *
 * <p>All randomness derives from the seed, with a separate named stream for each use. The same seed
 * therefore gives exactly the same trace in every process.
 */
@NullMarked
package hotline.simulator;

import org.jspecify.annotations.NullMarked;
