/**
 * Checks that "no conflict" means separated. The oracle declares random flights at two real nodes
 * under the default terms, applies the moves that the nodes propose, and then flies the aircraft
 * with its own geometry.
 *
 * <p>Each seed has five flights at its own place on the earth, so all seeds share one line. A
 * flight is a typed circle, polygon, series of circles or route; a track with or without buffers;
 * or an imported GeoJSON, KML, OpenAir or NOTAM item. Its heights are flight levels, W84 or AMSL.
 * Most flights lie just inside, exactly at or just outside a minimum of another flight.
 *
 * <p>The following must hold after the declarations, after {@code find-shift}, and after each plan,
 * whether it is applied whole, in part or when already outdated:
 *
 * <ul>
 *   <li>If two parties' aircraft come closer than the minima, both screens show the conflict.
 *   <li>A move creates no conflict, either with the other party or among the party's own flights.
 *       It respects locks and the limits of the terms.
 *   <li>Flights in one datum that are exactly the vertical minimum apart are not in conflict.
 *       Neither are blocks that are separated in distance or in time.
 *   <li>A flight that <em>Check</em> calls free, or offers as an alternative, keeps the minima from
 *       the other party's flights.
 *   <li>After a whole plan, the screens show as many conflicts as the plan listed as remaining.
 * </ul>
 *
 * <p>{@code SeparationMutantsTest} (long suite) loads the product with each fault in {@code
 * separation-mutants.tsv}, and requires the oracle to report it.
 */
package hotline.node.oracle;
