/**
 * Simulates an abusive ("greedy") party, which obeys the rules but uses them as harmfully as it
 * can, and checks that the other parties can still work. Only the line's state machine runs,
 * without nodes or a network, so its limits are reached within seconds.
 *
 * <p>After each strategy, every other party must be able to send a STOP; to have statements
 * recorded after a restart; to acknowledge and answer a STOP, even if the acknowledgement is
 * recorded first; to declare and activate a notice, in two attempts each; and to replace and revoke
 * its node's key. The memory allocated to evaluate an entry must be bounded by the entry's size,
 * and one party's notices or texts must fill at most 52 MiB of a node's memory.
 *
 * <p>{@code RulesVersion.ONE} still allows these abuses, so it is used to test the checks
 * themselves: under that version, they must detect the harm of each strategy.
 */
@NullMarked
package hotline.simulator.greedy;

import org.jspecify.annotations.NullMarked;
