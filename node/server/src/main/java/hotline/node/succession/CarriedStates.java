package hotline.node.succession;

import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.PrivateItem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The private states of the flights that are carried over to a new line, by their ids on the former
 * line. Each part has a file of its own.
 */
public record CarriedStates(Legs legs, Items items) {
  /** The legs of the sorties. Releases up to 0.8.0 did not store them. */
  public record Legs(Map<String, NoticeRequest.Route> byFlight) {
    public Legs {
      byFlight = Map.copyOf(byFlight);
    }
  }

  /** The items of each flight. Releases up to 0.9.0 did not store them. */
  public record Items(Map<String, List<PrivateItem>> byFlight) {
    public Items {
      byFlight = Map.copyOf(byFlight);
    }
  }

  /**
   * Collects the states of the flights of a change of line.
   *
   * @param earlier the states of an earlier change, whose flights may not have been declared yet
   */
  public static CarriedStates of(LineApi api, CarryOver carried, CarriedStates earlier) {
    Map<String, NoticeRequest.Route> legs = new HashMap<>();
    Map<String, List<PrivateItem>> items = new HashMap<>();
    for (CarryOver.OpenFlight flight : carried.flights()) {
      var state = api.privateStates().privateState(flight.entity()).orElse(null);
      legs.compute(
          flight.entity(), (id, _) -> state == null ? earlier.legs.byFlight.get(id) : state.legs());
      items.compute(
          flight.entity(),
          (id, _) -> state == null ? earlier.items.byFlight.get(id) : state.items());
    }
    return new CarriedStates(new Legs(legs), new Items(items));
  }
}
