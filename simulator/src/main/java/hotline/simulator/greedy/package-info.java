/**
 * A party that keeps to the rules and uses them as harmfully as it can, and checks that the other
 * parties can still work. The line is its fold alone, without nodes and networks: so the limits of
 * a line are reached within seconds.
 *
 * <p>After each kind of greed every other party has to be able to warn; to be recorded after
 * another start of its node; to accept a STOP and answer it, also if the record takes the
 * acceptance first; to declare a notice and activate it, in two tries each; and to give its node
 * another key and revoke the old one. An entry's size bounds the work of judging it. One party's
 * notices or texts fill a bounded part of every node's memory (52 MiB).
 *
 * <p>{@code RulesVersion.ONE} allows each of these harms for ever, so it is the mutant of each: a
 * check has to see the harm under it.
 */
@NullMarked
package hotline.simulator.greedy;

import org.jspecify.annotations.NullMarked;
