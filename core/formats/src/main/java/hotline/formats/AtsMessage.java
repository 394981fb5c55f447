package hotline.formats;

import hotline.text.Sentence;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An air traffic services message of ICAO Doc 4444, such as a flight plan. It has no component for
 * remarks or for the supplementary information of field 19, which describe persons.
 *
 * @param type the three letters of field 3, such as {@code FPL}, or {@code TEXT} for a part of the
 *     file that is not a message
 * @param departure the location indicator of field 13, which may be {@code ZZZZ}
 * @param offBlocks the off-block time since midnight UTC; null if a CNL gives none
 * @param day the date of flight; null if the message gives none
 * @param plan the route of an FPL; null for any other type
 * @param mentionsBroad whether a remark may ask for a broad flight
 * @param error the reason why the message cannot be used, in which case only its line, its type and
 *     possibly its call sign are set
 * @param concerns the call signs of the other messages that an unusable one may contradict
 */
public record AtsMessage(
    int line,
    String type,
    String callSign,
    String departure,
    @Nullable Duration offBlocks,
    String destination,
    @Nullable LocalDate day,
    @Nullable FiledPlan plan,
    boolean mentionsBroad,
    @Nullable Sentence error,
    Set<String> concerns) {}
