package hotline.connectors.paging;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The alarms that are sounding at one instant.
 *
 * @param sounding the alarms; a group of alarms that the node has already summarised is one entry
 * @param incompleteKinds the kinds of alarm that could not be read completely; an alarm of such a
 *     kind may still be sounding even if it is not listed
 * @param outcomes looks up why an alarm that is no longer listed has ended; returns empty if the
 *     node has no evidence that the alarm has ended
 */
record AlarmSnapshot(
    List<PagedAlarm> sounding,
    Set<PagedKind> incompleteKinds,
    Function<PagedAlarm, Optional<AlarmOutcome>> outcomes) {}
