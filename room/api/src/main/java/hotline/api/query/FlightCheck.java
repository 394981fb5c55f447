package hotline.api.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.api.request.NoticeRequest;
import hotline.api.view.NoticePreview;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking a flight against the other parties' exact volumes before it is declared.
 *
 * @param free whether the flight, as entered, enters no keep-out or suspension, and has no
 *     conflict, with another party or with an own flight that it is not meant to meet
 * @param summary a message that gives the result and the next step
 * @param preview the notice as it would be declared; its conflicts are complete, and are exact
 *     except for those with a flight that is activated outside its time
 * @param alternative a level or time at which the flight is free; null if the flight has no
 *     conflict with another party, or if no move within the terms' limits is known to make it free
 * @param ownLevel for a flight in another party's levels, the nearest conflict-free own level for
 *     its direction within the terms' limits; otherwise null
 * @param ownFlights the references of this party's flights with which it conflicts. They alone
 *     cause no alternative
 */
public record FlightCheck(
    boolean free,
    Sentence summary,
    NoticePreview preview,
    @Nullable FreeAlternative alternative,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FreeAlternative ownLevel,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<String> ownFlights) {
  /**
   * The checked flight, moved to a level or time at which it is free. The airspace is not reserved:
   * another party may declare a flight there first.
   *
   * @param verticalFeet the change of level; positive is up
   * @param seconds the change of time; positive is later
   * @param words a description of the move and of the resulting levels and times
   * @param start the departure of a route, or the earliest start of the volumes
   * @param end the arrival of a route, or the latest end of the volumes
   * @param notice the request that declares the alternative
   */
  public record FreeAlternative(
      long verticalFeet,
      long seconds,
      Sentence words,
      Instant start,
      Instant end,
      NoticeRequest.Declare notice) {}
}
