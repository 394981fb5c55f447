/**
 * Simulated dishonest parties, which misbehave at random. Some of their misbehaviour can be proved,
 * and some can only be suspected. This code exists only in the simulator, never in the node. Like a
 * real attacker, a dishonest party has its own keys, its own machine and whatever it has received,
 * but cannot touch another party's machine.
 *
 * <p>A dishonest party runs a real node. Its calls are altered in transit, and its keys are used to
 * sign statements that a real node would never sign. No invariant is checked at its node. If the
 * host is dishonest, statements need not be recorded. If a follower is dishonest, its cosignature
 * may be missing.
 *
 * <p>A quarter of the dishonest hosts lie only about the record, and a quarter only about outcomes.
 * A follower stops at the first lie that it detects, so other kinds of lie would otherwise go
 * untested.
 */
@NullMarked
package hotline.simulator.hostile;

import org.jspecify.annotations.NullMarked;
