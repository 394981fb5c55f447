/**
 * The checks of live traffic. They use no clock, files or threads, and follow four rules.
 *
 * <ol>
 *   <li><b>One picture.</b> Every check reads a {@code TrafficPicture}, with all possible states of
 *       each aircraft. Any state can raise a danger, but only a trusted one can cause a message.
 *   <li><b>A danger ends only on evidence.</b> A {@link hotline.safetynet.danger.Check} answers
 *       present, clear or unknown for each of its dangers, and an unknown one is a lost contact.
 *       {@link hotline.traffic.track.Contacts} decides whether an aircraft has been seen.
 *   <li><b>An acknowledgement covers the danger as it was seen.</b> {@code DangerLife} gives a
 *       danger a new revision for each new aspect, and the to-do list acknowledges revisions.
 *   <li><b>Nothing is forgotten.</b> A {@link hotline.safetynet.SafetyNet} outlives the settings
 *       and the record, measures elapsed time, and can continue from what it has stored.
 * </ol>
 */
@NullMarked
package hotline.safetynet;

import org.jspecify.annotations.NullMarked;
