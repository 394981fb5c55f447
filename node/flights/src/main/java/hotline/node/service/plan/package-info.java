/**
 * Runs the planner in the node: obtains the other parties' volumes by enquiry, presents the plan,
 * and applies the moves that the officer chooses.
 *
 * <p>No flight changes without a request to move it. If another party's volumes cannot be obtained,
 * the airspace concerned is not treated as free. Nor is the failure reported as meaning that no
 * move exists.
 *
 * <p><b>UNABLE requires that all relevant volumes were disclosed.</b> To find a conflict-free
 * shift, a node sends a signed request for all volumes that any permitted shift could overlap.
 * Asking about one shift after another would reveal more to the other party, and might not
 * terminate. If any volume is withheld or a party does not respond, the result is an error, and not
 * a finding that no shift exists.
 *
 * <p><b>A keep-out restricts only the moves of flights that are clear of it.</b> Any party can send
 * a keep-out of any size without the others' consent. If the planner treated it like a flight, one
 * keep-out over the whole area would rule out every move, and leave real conflicts unresolved. The
 * planner therefore only refuses to bring a clear flight into one. Leaving a keep-out usually takes
 * more than the limits of a move, so the officer is shown what clears it and amends the flight.
 *
 * <p><b>An airborne flight's change of level is declared as extra blocks.</b> A move shifts all
 * volumes of a flight at once, but the aircraft takes minutes to follow. The amendment therefore
 * adds blocks for the levels that it crosses. Blocks need no change of the protocol, so a node of
 * any release protects them. A climbing path would claim to know when the crew reacts, and would
 * protect only the levels that each of its volumes spans.
 */
@NullMarked
package hotline.node.service.plan;

import org.jspecify.annotations.NullMarked;
