package hotline.api.query;

import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.PrivateItem;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The query for what only this node knows about a flight, in a form that can be taken to another
 * line. {@link NoticeRequest.RestorePrivateState} attaches it to the flight's copy there.
 */
public interface PrivateStateApi {
  /** Returns the private state of one of this party's flights that has not ended. */
  @Query(value = "/notices/{id}/private-state", summary = "What only this node knows of a flight")
  Optional<PrivateState> privateState(String id);

  /**
   * The private state of a flight.
   *
   * @param entity the flight's id on this line
   * @param legs the route with which a sortie is declared again; null for any other flight
   * @param lost the kinds of data that stayed behind when this flight was copied from another line
   * @param former the id that the flight had on that line; null if it is not a copy
   */
  record PrivateState(
      String entity,
      NoticeRequest.@Nullable Route legs,
      List<PrivateItem> items,
      List<String> lost,
      @Nullable String former) {}
}
