/**
 * An independent model of what each party's to-do list must show, and its comparison with the list
 * that the console computes.
 *
 * <p>The model's inputs are the officers' requests, the replies and outcomes that the acting
 * officer received, and the state of the simulated machines and links. It calls none of the node's
 * rules. For each fact and each node it decides one of three things: the list must show the fact,
 * must not show it, or may do either because the statement can still be in transit. {@link
 * PropagationModel} defines the grace periods that bound the third case.
 *
 * <p>The actions and the list of a dishonest party are not modelled. Items that the model does not
 * know about are ignored.
 *
 * <p>The model covers open messages, conflicts, flights that are off their plan or withdrawn, a
 * node that lacks a recorded flight, a dead peer, a silent receiver and a stopped sequencer. The
 * grace period is 6 s of a working link for an urgent statement, and 12 s for a recorded one; after
 * that, a missing item is a violation, whatever faults have been injected. A message counts as
 * listed if the officer can open it from the row that summarises a flood.
 */
@NullMarked
package hotline.simulator.duty;

import org.jspecify.annotations.NullMarked;
