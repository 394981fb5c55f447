package hotline.node.succession;

import hotline.api.alarm.WarningKind;
import hotline.api.input.FieldReader;
import hotline.api.query.PrivateStateApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.ConformanceViews;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the STOPs, flights and statuses that were still open on a line when this party left it for
 * its successor.
 *
 * @param links the texts that name the former line and its last confirmed checkpoint
 * @param statuses this party's statuses, in the order in which they must be declared
 * @param unrecorded a description of each of this party's statements that the former line never
 *     recorded
 */
public record CarryOver(
    List<String> links,
    List<StopInEffect> stops,
    List<OpenFlight> flights,
    List<OwnStatus> statuses,
    List<DepartedFlights> departedFlights,
    List<String> unrecorded) {
  /** The words with which every text in {@link #links} begins. */
  public static final String LINK_PREFIX = "This line continues the line ";

  // Each code names both a warning and the step whose completion clears that warning.

  public CarryOver {
    links = List.copyOf(links);
    stops = List.copyOf(stops);
    flights = List.copyOf(flights);
    statuses = List.copyOf(statuses);
    departedFlights = List.copyOf(departedFlights);
    unrecorded = List.copyOf(unrecorded);
  }

  /**
   * A STOP or DISTRESS that this party sent or received, and that had not been lifted.
   *
   * @param toEveryone whether it was addressed to all other parties
   * @param acknowledged whether this party sent it, or one of its officers had acknowledged it
   */
  public record StopInEffect(
      String id,
      MessageKind kind,
      String from,
      List<String> to,
      boolean toEveryone,
      Instant signed,
      @Nullable String text,
      @Nullable String language,
      @Nullable String position,
      @Nullable String floor,
      @Nullable String ceiling,
      boolean acknowledged) {
    String code() {
      return "former-stop-" + id.substring(0, 16);
    }
  }

  /**
   * One of this party's flights that had not been ended.
   *
   * @param entity the notice's id on the former line
   * @param name its label or, if it has none, its reference on the former line
   */
  public record OpenFlight(
      String entity,
      String name,
      NoticeStatus state,
      Instant end,
      NoticeRequest.Declare declaration,
      ConformanceViews.@Nullable FlownBy flownBy) {
    String code() {
      return "flight-" + entity;
    }

    /** Returns the request that would declare exactly this notice. */
    public static NoticeRequest.Declare declarationOf(FlightViews.Notice notice) {
      var request =
          NoticeRequest.Declare.builder(notice.category())
              .label(notice.label())
              .volumes(toRequests(notice.volumes()))
              .release(notice.release())
              .build();
      if (notice.broad() == null) {
        return request;
      }
      // A route that follows an early aircraft can begin before its blocks. That part is past.
      return request.asBlocksAround(
          toRequests(
              notice.broad().privateVolumes().stream()
                  .filter(each -> !each.start().isBefore(notice.volumes().getFirst().start()))
                  .toList()));
    }

    /**
     * Returns the copies that have been amended, by their former ids. The node amends a flying copy
     * by itself, so such a copy cannot be recognised by its declaration.
     */
    public static Map<String, FlightViews.Notice> findAmendedCopies(
        List<FlightViews.Notice> notices, PrivateStateApi states) {
      Map<String, FlightViews.Notice> copies = new HashMap<>();
      for (FlightViews.Notice notice : notices) {
        if (notice.own() && notice.version() > 1) {
          states
              .privateState(notice.entity())
              .map(PrivateStateApi.PrivateState::former)
              .ifPresent(former -> copies.put(former, notice));
        }
      }
      return copies;
    }

    /**
     * Returns the request that declares a saved flight again, with its legs if it has any. It
     * chooses exact or broad explicitly, so that the party's default does not apply.
     */
    public static NoticeRequest.Declare requestFor(
        NoticeRequest.Declare saved, NoticeRequest.@Nullable Route legs) {
      return saved.toBuilder()
          .broad(Boolean.TRUE.equals(saved.broad()))
          .route(legs == null ? saved.route() : legs)
          .build();
    }

    private static List<NoticeRequest.Volume> toRequests(List<FlightViews.Volume> volumes) {
      return volumes.stream().map(FieldReader::toExactRequestVolume).toList();
    }
  }

  /** A status of this party that was in effect, or had been announced for a later time. */
  public record OwnStatus(
      PartyState state,
      Instant effective,
      Views.@Nullable Condition condition,
      String words,
      Views.Scope scope) {}

  /** The number of a departed party's open flights, and the time at which the last one ends. */
  public record DepartedFlights(String party, int count, Instant end) {}

  /** Returns the codes of the warnings that an administrator may dismiss. */
  public List<String> dismissibleCodes() {
    return Stream.concat(
            Stream.of(
                WarningKind.FORMER_FLIGHTS.code(),
                WarningKind.FORMER_PROPOSAL.code(),
                WarningKind.FORMER_LINK.code(),
                WarningKind.FORMER_STATUS.code(),
                WarningKind.FORMER_TRAFFIC.code(),
                WarningKind.FORMER_PRIVATE.code(),
                WarningKind.FORMER_UNRECORDED.code()),
            stops.stream().map(StopInEffect::code))
        .toList();
  }

  /**
   * Returns these items, preceded by those of an earlier change of line that are not done yet. A
   * second change therefore loses nothing from the first.
   */
  public CarryOver withUnfinishedItemsOf(CarryOver earlier, Set<String> done) {
    return new CarryOver(
        concat(done.contains(WarningKind.FORMER_LINK.code()) ? List.of() : earlier.links, links),
        concat(earlier.stops.stream().filter(each -> !done.contains(each.code())).toList(), stops),
        concat(
            earlier.flights.stream()
                .filter(each ->
                    !done.contains(WarningKind.FORMER_FLIGHTS.code())
                        && !done.contains(each.code()))
                .toList(),
            flights),
        done.contains(WarningKind.FORMER_STATUS.code())
            ? statuses
            : concat(
                earlier.statuses.stream()
                    .filter(each -> statuses.isEmpty() || each.state() == PartyState.SUSPENDED)
                    .toList(),
                statuses),
        concat(
            done.contains(WarningKind.FORMER_TRAFFIC.code()) ? List.of() : earlier.departedFlights,
            departedFlights),
        concat(
            done.contains(WarningKind.FORMER_UNRECORDED.code()) ? List.of() : earlier.unrecorded,
            unrecorded));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    List<T> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
