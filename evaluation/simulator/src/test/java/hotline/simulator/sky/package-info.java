/**
 * Checks the whole path from the bytes of a feed to the to-do list. {@code SkyOracleTest} generates
 * collision courses from 500 to 45,000 ft and from 40 to over 600 kt, and sends them to two
 * simulated nodes as BaseStation, Beast, {@code aircraft.json}, CAT021 and CAT062. South shares
 * positions with North, whose list is judged every second.
 *
 * <p>Each encounter has two of the conditions in {@code SkyFault}, such as a late feed, a shared
 * address, spoofing, jamming or a second track from a radar. A fault is either there from the
 * start, or begins after the first minute. One seed is a sky of 68 simultaneous encounters, and two
 * consecutive seeds cover every pair of conditions. The test requires the following:
 *
 * <ul>
 *   <li>From 40 s before the collision, the list has an alert, or a sounding item that names our
 *       aircraft. A lost contact counts as such an item.
 *   <li>If each aircraft has a timely and truthful source, it is an alert.
 *   <li>An alert has sounded by then, also with the default settings.
 *   <li>After the first minute, the encounter is never without both for more than 2 s.
 *   <li>If the only source of our aircraft jumps or loses its integrity, the aircraft is named
 *       within 15 s.
 *   <li>Clean input causes no doubt and only one alert, and no aircraft has an alert against itself
 *       for more than 15 s.
 * </ul>
 *
 * <p>An encounter is exempt from the first and third requirement only if its fault cannot be
 * detected: no source has ever shown an aircraft at its true place, South never reports it, or the
 * ground flag is stuck below 50 kt. Our own aircraft is not exempt if it merely has no position.
 *
 * <p>{@code SortieOracleTest} adds encounters of two to eight aircraft, with turns, repeated
 * passes, keep-outs, pilots who follow the advice, and separated traffic that must stay silent. The
 * officer acknowledges every sound, and the node is reloaded, restarted or has its clock set.
 * {@code SortieCheck} compares the node with the truth every second. Its only exemption is for an
 * aircraft that a fault hides: once its lost contact has been acknowledged, the danger need not be
 * listed after a restart. One seed has 49 sorties. {@code BoundaryOracleTest} does the same for 24
 * aircraft at agreed lines and at our own keep-outs. {@code DangerFloodTest} has fifty spoofed
 * aircraft, and a party that toggles its positions.
 *
 * <p>{@code StripOracleTest} adds take-offs, landings, and an officer who changes the flights at
 * any moment. One seed has 10 aircraft. The tests named {@code …ScenesTest} each play a scripted
 * {@code Scene}. Only {@code RandomCollisionTest} and the scenes that ask for it see the backstop.
 */
package hotline.simulator.sky;
