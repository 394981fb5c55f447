package hotline.connectors.paging;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The alarms that are sounding at one instant.
 *
 * @param sounding the alarms; a flood that the node has already grouped counts as one entry
 * @param incompleteKinds the kinds that could not all be read, so that the absence of such an alarm
 *     does not mean that it has ended
 * @param outcomes looks up why an alarm that is no longer listed has ended; returns empty if the
 *     node has no evidence that the alarm has ended
 */
record AlarmSnapshot(
    List<PagedAlarm> sounding,
    Set<PagedKind> incompleteKinds,
    Function<PagedAlarm, Optional<AlarmOutcome>> outcomes) {}
