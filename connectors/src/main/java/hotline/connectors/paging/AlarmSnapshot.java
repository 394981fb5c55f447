package hotline.connectors.paging;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The alarms that sound at one instant.
 *
 * @param sounding the alarms, with one entry for each flood that the node has already collapsed
 * @param incompleteKinds the kinds that could not all be read, so that the absence of such an alarm
 *     does not mean that it has ended
 * @param outcomes finds out why an alarm that is not listed has ended; empty if the node has no
 *     evidence that it has
 */
record AlarmSnapshot(
    List<PagedAlarm> sounding,
    Set<PagedKind> incompleteKinds,
    Function<PagedAlarm, Optional<AlarmOutcome>> outcomes) {}
