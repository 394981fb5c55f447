/**
 * Parties that do wrong: every wrong that has a proof, and every one that can only be suspected, in
 * random mixtures. They live here and never in the node. A liar has its own keys, its own machine
 * and whatever it was told, like a real one; it cannot touch another party's machine.
 *
 * <p>Its node is a real one. Its calls are altered on the way, and its keys sign statements that
 * its node never would. The liar is held to nothing; with a host that lies nothing need be
 * recorded, and a liar's word may be missing from a receipt.
 *
 * <p>A quarter of the hosts that lie do so about histories alone, a quarter about outcomes alone:
 * the first lie that is seen hides whether the others would have been.
 */
@NullMarked
package hotline.simulator.hostile;

import org.jspecify.annotations.NullMarked;
