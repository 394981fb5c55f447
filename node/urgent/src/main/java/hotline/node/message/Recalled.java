package hotline.node.message;

import java.util.List;
import java.util.SortedSet;

/**
 * The result of a search among the messages in memory, which says whether it is complete.
 *
 * @param floodingParties the parties that have sent more such messages than the memory is certain
 *     to hold. The result is complete for every other party
 */
public record Recalled<T>(List<T> messages, SortedSet<String> floodingParties) {}
