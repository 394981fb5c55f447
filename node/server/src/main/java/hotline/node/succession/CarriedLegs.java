package hotline.node.succession;

import hotline.api.input.SortieText;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The legs of the sorties that are carried over to a new line. They are kept apart from {@link
 * CarryOver}, so that releases up to 0.8.0 still declare the volumes alone.
 *
 * @param byFlight the legs, by their flight's id on the former line
 */
public record CarriedLegs(Map<String, NoticeRequest.Route> byFlight) {
  static final CarriedLegs NONE = new CarriedLegs(Map.of());

  public CarriedLegs {
    byFlight = Map.copyOf(byFlight);
  }

  /** Collects the legs of this party's open flights, in addition to those of an earlier change. */
  public static CarriedLegs of(LineApi api, CarriedLegs earlier) {
    Map<String, NoticeRequest.Route> legs = new HashMap<>(earlier.byFlight);
    for (FlightViews.Notice notice : api.notices().notices(false)) {
      Optional.of(notice)
          .filter(FlightViews.Notice::own)
          .flatMap(own -> api.notices().enteredFlight(own.entity(), own.version()))
          .filter(entered -> SortieText.isSortie(List.of(entered.where())))
          .ifPresent(entered ->
              legs.put(
                  notice.entity(),
                  new NoticeRequest.Route(
                      List.of(entered.where()),
                      null,
                      null,
                      null,
                      entered.start().toString(),
                      null,
                      null)));
    }
    return new CarriedLegs(legs);
  }

  /** Returns the legs of only those flights that are carried over. */
  CarriedLegs limitedTo(CarryOver items) {
    Map<String, NoticeRequest.Route> kept = new HashMap<>(byFlight);
    kept.keySet()
        .retainAll(
            items.flights().stream().map(CarryOver.OpenFlight::entity).collect(Collectors.toSet()));
    return new CarriedLegs(kept);
  }

  /** Returns the request that declares a flight again, with its legs if it has any. */
  NoticeRequest.Declare requestFor(CarryOver.OpenFlight flight) {
    return CarryOver.OpenFlight.withChoice(flight.declaration()).toBuilder()
        .route(byFlight.get(flight.entity()))
        .build();
  }
}
