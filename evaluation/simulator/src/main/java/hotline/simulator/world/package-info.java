/**
 * The simulated environment in which real nodes run: time, randomness, disks, clocks and network
 * links. Everything runs in one thread and is determined by one seed. Faults are injected here, and
 * invariants are checked elsewhere. Nothing in this package may depend on anything but the seed.
 */
@NullMarked
package hotline.simulator.world;

import org.jspecify.annotations.NullMarked;
